import type { Branch } from '../../history/branch.ts';
import { hasBusyClient } from '../../history/visibleChanges.ts';
import type { Scenario } from '../../scenario/format/index.ts';
import { isExperiment } from '../../scenario/runKinds.ts';

/**
 * Whether an experiment has made its point while a client still waits, as PMMC's race has. Playing halts there,
 * unlike Go to end, and what follows is an ordinary run. A bug's run goes on, since its wrong answer has yet to arrive.
 * @param saidAt the event of the last caption
 */
export function endsEarly(
  scenario: Scenario,
  records: Pick<Branch, 'snapshotAt'>,
  saidAt: number,
): boolean {
  const snapshot = isExperiment(scenario) ? records.snapshotAt(saidAt) : undefined;
  return (
    snapshot !== undefined &&
    hasBusyClient(snapshot.world) &&
    (snapshot.world.broken ?? []).length === 0
  );
}
