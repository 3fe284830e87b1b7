import { getSlotFacts } from '../../check/recordFacts';
import { getConfigurations } from '../../cluster/members';
import type { MembershipConfiguration } from '../../protocol-api/protocol';
import type { Snapshot } from '../../scenario/run';
import { type Address, formatAddress } from '../../sim/address';

/** Who votes in one slot of a log whose acceptors can change. */
export interface SlotMembership {
  readonly acceptors: readonly Address[];
  /** The majorities that chose a value here. Empty unless one is of the wrong configuration. */
  readonly majorities: readonly Majority[];
}

interface Majority {
  readonly voters: readonly Address[];
  /** "majority of S3, S4, S5". */
  readonly label: string;
}

export const formatMembers = (servers: readonly Address[]): string =>
  servers.map(formatAddress).join(', ');

/** According to the most advanced replica. Null if the protocol has no reconfiguration. */
export function getSlotMembership({ world, facts }: Snapshot, slot: number): SlotMembership | null {
  const configurations = getConfigurations(world);
  const current = configurations.findLast(({ since }) => since <= slot);
  if (!current) return null;
  const choices = getSlotFacts(facts, slot).chosen.map(({ acceptors: voters }) => {
    const hasAll = ({ acceptors }: MembershipConfiguration) =>
      voters.every((voter) => acceptors.includes(voter));
    return { voters, of: hasAll(current) ? current : configurations.findLast(hasAll) };
  });
  const majorities = choices.flatMap(({ voters, of }) =>
    of ? { voters, label: `majority of ${formatMembers(of.acceptors)}` } : [],
  );
  return {
    acceptors: current.acceptors,
    majorities: choices.some(({ of }) => of !== current) ? majorities : [],
  };
}
