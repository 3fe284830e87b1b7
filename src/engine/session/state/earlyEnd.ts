import type { Branch } from '../../history/branch.ts';
import { hasBusyClient } from '../../history/visibleChanges.ts';
import type { Scenario } from '../../scenario/format/index.ts';
import { isExperiment } from '../../scenario/runKinds.ts';

/**
 * Whether an experiment (a demonstration that plays by itself) reaches its last caption while a
 * client is still waiting, as PMMC's race does. *Play* halts at that caption, unlike *Go to end*,
 * and what follows is an ordinary run. This is false if a bug is enabled, because the wrong reply
 * has yet to arrive.
 * @param saidAt the event index of the last caption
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
