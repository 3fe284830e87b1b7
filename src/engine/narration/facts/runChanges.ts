import type { Violation } from '#protocols/api/properties/property';
import type { RunTrace } from '../../history/runTrace.ts';
import type { SlotEvent, StatusEvent } from '../../history/slotTrace.ts';
import { assumesClocks } from '../../safety/properties/lookup.ts';
import { type BugCard, findBug } from '../../scenario/bugCatalogue.ts';
import type { Lapse } from '../../scenario/lapse.ts';
import type { Snapshot } from '../../scenario/run.ts';

/**
 * The ways in which a run has broken the assumptions of Paxos: bugs, lost disks and suspended
 * servers.
 */
export interface RunChanges {
  /**
   * The bugs that are to blame for the safety violation. If its cause is not known, this lists all
   * bugs that were enabled.
   */
  readonly bugs: readonly BugCard[];
  readonly otherBugs: readonly BugCard[];
  /** Each server's first restart with an empty disk. */
  readonly lostDisks: readonly StatusEvent[];
  /**
   * Each server's first suspension. It is empty unless a violated property assumes accurate clocks.
   */
  readonly suspensions: readonly StatusEvent[];
}

/**
 * Returns the bugs, lost disks and suspensions that occurred up to the last of these violations. A
 * bug counts even if it has been disabled again.
 */
export function findRunChanges(
  protocol: Snapshot['protocol'],
  violations: readonly Violation[],
  { rules, slotEvents }: Pick<RunTrace, 'rules' | 'slotEvents'>,
  lapse: Lapse | null,
): RunChanges {
  const until = violations.at(-1)?.step ?? 0;
  const toggles = rules.filter(({ eventIndex }) => eventIndex <= until);
  const ids = new Set(toggles.flatMap(({ broken }) => broken));
  const enabled = [...ids].flatMap((id) => findBug(protocol, id) ?? []);
  const bugs = enabled.filter(
    ({ id }) =>
      !lapse || [...lapse.bugs, ...lapse.furtherBugs, ...lapse.hasteningBugs].includes(id),
  );
  function listFirst(matches: (event: SlotEvent) => boolean): readonly StatusEvent[] {
    const all = slotEvents.filter(
      (one) => one.eventIndex <= until && matches(one),
    ) as StatusEvent[];
    return all.filter((one) => one === all.find(({ server }) => server === one.server));
  }
  const needsClocks = violations.some(({ property }) => assumesClocks(property));
  return {
    bugs,
    otherBugs: enabled.filter((bug) => !bugs.includes(bug)),
    lostDisks: listFirst((one) => one.kind === 'restart' && one.hasLostDisk === true),
    suspensions: listFirst(({ kind }) => needsClocks && kind === 'pause'),
  };
}
