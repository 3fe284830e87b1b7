import { createBranch } from '../../../history/branch.ts';
import type { Scenario } from '../../../scenario/format/index.ts';
import { createRun } from '../../../scenario/run.ts';
import { isManualExperiment } from '../../../scenario/runKinds.ts';
import { findDuel } from '../../../snapshot/duel.ts';
import { findConcurrency } from './concurrency.ts';
import type { TimelinePicture } from './pictures.ts';

/**
 * Caches the timeline view chosen for each experiment (a captioned script that plays by itself),
 * because it is read on every change of the session's state.
 */
const PICTURES = new WeakMap<Scenario, TimelinePicture>();
/**
 * The maximum number of events that are simulated to choose the timeline view for an experiment.
 * The limit is needed because a loaded file can declare any script to be an experiment.
 */
const MAX_EVENTS = 2000;

/**
 * Returns the timeline view to use throughout an experiment (a captioned script that plays by
 * itself). This is *Ballots* if the script makes ballots compete for a slot, and otherwise
 * *Messages*.
 */
export function getExperimentPicture(scenario: Scenario): TimelinePicture {
  const picture = PICTURES.get(scenario) ?? simulatePicture(scenario);
  PICTURES.set(scenario, picture);
  return picture;
}

function simulatePicture(scenario: Scenario): TimelinePicture {
  // Without clients, a script that delivers each message itself can only be about ballots.
  if (isManualExperiment(scenario) && scenario.cluster.clerks === 0) return 'ballots';
  const branch = createBranch(createRun(scenario, { lenient: true }));
  while (!branch.run.isFinished(branch.snapshot) && branch.eventIndex < MAX_EVENTS)
    if (!branch.forward()) break;
  const hasConflict = branch.trace.slotEvents.some(
    (one) => one.kind === 'decision' && one.isConflict,
  );
  const { contestedSlot } = findConcurrency(branch);
  // A duel has no winner to compare with its losers, and arrows show its pattern better.
  const hasContest = contestedSlot !== null && findDuel(branch.snapshot) === null;
  return hasConflict || hasContest ? 'ballots' : 'messages';
}
