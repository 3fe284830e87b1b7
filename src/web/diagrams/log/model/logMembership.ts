import { getSlotFacts } from '#engine/safety/recordFacts';
import type { Snapshot } from '#engine/scenario/run';
import type { MembershipConfiguration } from '#protocols/api/protocol';
import { getConfigurations } from '#protocols/registry/members';
import { getProposalWindow, getServerData } from '#protocols/registry/serverQueries';
import { type Address, formatAddress } from '#simulator/address';

/** Who votes in one slot of a log whose acceptors can change. */
export interface SlotMembership {
  /** Null beyond every replica's window, where a command that is not applied yet may change them. */
  readonly acceptors: readonly Address[] | null;
  /** The majorities that chose a value here. Empty unless one is of the wrong configuration. */
  readonly majorities: readonly Majority[];
}

interface Majority {
  readonly voters: readonly Address[];
  /** "majority of S3, S4, S5". */
  readonly label: string;
}

const formatMembers = (servers: readonly Address[]): string =>
  servers.map(formatAddress).join(', ');

export const formatAcceptors = ({ acceptors }: SlotMembership): string =>
  acceptors ? formatMembers(acceptors) : '?';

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
  const isKnown = world.nodes.some((node) => {
    const serverData = getServerData(node);
    const window = serverData && getProposalWindow(serverData);
    return window && slot <= window[1];
  });
  return {
    acceptors: isKnown ? current.acceptors : null,
    majorities: choices.some(({ of }) => of !== current) ? majorities : [],
  };
}
