import type { Snapshot } from '#engine/scenario/run';
import { type ConfiguredChoice, listConfiguredChoices } from '#engine/snapshot/configurations';
import { getConfigurations } from '#protocols/registry/members';
import { getProposalWindow, getServerData } from '#protocols/registry/serverQueries';
import { abbreviateServers } from '#protocols/shared/reconfiguration';
import { type Address, formatAddress } from '#simulator/address';

/** Who votes in one slot of a log whose acceptors can change. */
export interface SlotMembership {
  /** Null beyond every replica's window, where a command that is not applied yet may change them. */
  readonly acceptors: readonly Address[] | null;
  /** The majorities that chose a value here. Empty unless one is of the wrong configuration. */
  readonly majorities: readonly Majority[];
}

interface Majority extends ConfiguredChoice {
  /** "majority of S3, S4, S5". */
  readonly label: string;
}

const formatMembers = (servers: readonly Address[]): string =>
  servers.map(formatAddress).join(', ');

/**
 * The heading of a slot: its acceptors, and also the other set if one has chosen a value there. With two
 * lines, each says who uses a set, and the set that has chosen stands next to its value.
 * @param proposers the servers that propose a value there
 */
export function describeAcceptors(
  { acceptors, majorities }: SlotMembership,
  proposers: readonly Address[],
  hasTwoLines: boolean,
): readonly string[] {
  if (!acceptors) return ['?'];
  const foreign = majorities.find(({ isForeign }) => isForeign);
  if (!foreign) return [formatMembers(acceptors)];
  const oldSet = abbreviateServers(foreign.configuration.acceptors);
  const newSet = abbreviateServers(acceptors);
  if (!hasTwoLines) return [`${oldSet} or ${newSet}`];
  const oldUser = foreign.choice.ballot.server;
  const newUser =
    majorities.find(({ isForeign }) => !isForeign)?.choice.ballot.server ??
    proposers.find((server) => server !== oldUser);
  return [
    newUser === undefined ? `now ${newSet}` : `${formatAddress(newUser)} uses ${newSet}`,
    `${formatAddress(oldUser)} used ${oldSet}`,
  ];
}

/** According to the most advanced replica. Null if the protocol has no reconfiguration. */
export function getSlotMembership(snapshot: Snapshot, slot: number): SlotMembership | null {
  const { world } = snapshot;
  const current = getConfigurations(world).findLast(({ since }) => since <= slot);
  if (!current) return null;
  const majorities = listConfiguredChoices(snapshot, slot).map((one) => ({
    ...one,
    label: `majority of ${formatMembers(one.configuration.acceptors)}`,
  }));
  const isKnown = world.nodes.some((node) => {
    const serverData = getServerData(node);
    const window = serverData && getProposalWindow(serverData);
    return window && slot <= window[1];
  });
  return {
    acceptors: isKnown ? current.acceptors : null,
    majorities: majorities.some(({ isForeign }) => isForeign) ? majorities : [],
  };
}
