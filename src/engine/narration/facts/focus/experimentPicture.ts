import { createBranch } from '../../../history/branch.ts';
import type { Scenario } from '../../../scenario/format/index.ts';
import { createRun } from '../../../scenario/run.ts';
import { isManualExperiment } from '../../../scenario/runKinds.ts';
import { findDuel } from '../../../snapshot/duel.ts';
import { findConcurrency } from './concurrency.ts';
import type { TimelinePicture } from './pictures.ts';

/** Each experiment's picture, cached because every change of the session's state reads it. */
const PICTURES = new WeakMap<Scenario, TimelinePicture>();
/** The most events that are simulated to choose an experiment's picture. A file may call any script an experiment. */
const MAX_EVENTS = 2000;

/**
 * The timeline view used throughout an experiment (a captioned script that plays by itself):
 * *Ballots* if the script makes ballots compete for a slot, or else *Messages*, which shows the
 * messages of its rounds.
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
