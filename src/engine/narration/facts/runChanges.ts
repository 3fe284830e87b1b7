import type { Violation } from '#protocols/api/properties/property';
import type { RunTrace } from '../../history/runTrace';
import type { StatusEvent } from '../../history/slotTrace';
import { findPropertyById, propertyHasName } from '../../safety/properties/lookup';
import { type BugCard, findBug } from '../../scenario/bugCatalogue';
import type { Snapshot } from '../../scenario/run';

/** How a run has departed from what Paxos assumes. */
export interface RunChanges {
  /** The bugs that are known to break a violated property or, if there are none, all bugs. */
  readonly bugs: readonly BugCard[];
  readonly otherBugs: readonly BugCard[];
  /** Each server's first restart with an empty disk. */
  readonly lostDisks: readonly StatusEvent[];
}

/** The changes up to the last of these violations. A bug counts even if it has been disabled again. */
export function findRunChanges(
  protocol: Snapshot['protocol'],
  violations: readonly Violation[],
  { rules, slotEvents }: Pick<RunTrace, 'rules' | 'slotEvents'>,
): RunChanges {
  const until = violations.at(-1)?.step ?? 0;
  const toggles = rules.filter(({ eventIndex }) => eventIndex <= until);
  const ids = new Set(toggles.flatMap(({ broken }) => broken));
  const enabled = [...ids].flatMap((id) => findBug(protocol, id) ?? []);
  const isSuspect = ({ breaks }: BugCard): boolean =>
    breaks !== null &&
    violations.some(({ property }) => propertyHasName(findPropertyById(property), breaks));
  const suspects = enabled.filter(isSuspect);
  const bugs = suspects.length > 0 ? suspects : enabled;
  const losses = slotEvents.filter(
    (one): one is StatusEvent =>
      one.kind === 'restart' && one.hasLostDisk === true && one.eventIndex <= until,
  );
  return {
    bugs,
    otherBugs: enabled.filter((bug) => !bugs.includes(bug)),
    lostDisks: losses.filter(
      (loss) => loss === losses.find(({ server }) => server === loss.server),
    ),
  };
}
