import type { Snapshot } from '#engine/scenario/run';
import { type ConfiguredChoice, listConfiguredChoices } from '#engine/snapshot/configurations';
import { getConfigurations } from '#protocols/registry/members';
import { getProposalWindow, getServerData } from '#protocols/registry/serverQueries';
import { abbreviateServers, isServerRange } from '#protocols/shared/reconfiguration';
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

/** A list of servers in which only the first has its letter: "S1,2,4". */
const listBriefly = (servers: readonly Address[]): string =>
  servers.map((server, i) => (i === 0 ? formatAddress(server) : server)).join();

/** The shortest name of a set of servers: "S3–5" for a range, and otherwise "S1,2,4". */
const abbreviateBriefly = (servers: readonly Address[]): string =>
  isServerRange(servers)
    ? `${listBriefly(servers.slice(0, 1))}–${servers.at(-1)}`
    : listBriefly(servers);

/** The line for one of a slot's two sets, in three wordings: "S2 used S3–S5", "S2: S3–S5" and "S2: S3–5". */
function describeUse(
  user: Address | undefined,
  verb: string,
  servers: readonly Address[],
): readonly string[] {
  const lead = user === undefined ? 'now' : `${formatAddress(user)} ${verb}`;
  const briefLead = user === undefined ? 'now' : `${formatAddress(user)}:`;
  const set = abbreviateServers(servers);
  return [`${lead} ${set}`, `${briefLead} ${set}`, `${briefLead} ${abbreviateBriefly(servers)}`];
}

/**
 * The wordings of a slot's heading, from the longest to the shortest: its acceptors, and also the other set
 * if one has chosen a value there. With two lines, each says who uses a set, and the set that has chosen
 * stands next to its value.
 * @param proposers the servers that propose a value there
 */
export function describeAcceptors(
  { acceptors, majorities }: SlotMembership,
  proposers: readonly Address[],
  hasTwoLines: boolean,
): readonly string[] {
  if (!acceptors) return ['?'];
  const foreign = majorities.find(({ isForeign }) => isForeign);
  if (!foreign)
    return [formatMembers(acceptors), acceptors.map(formatAddress).join(), listBriefly(acceptors)];
  const oldSet = foreign.configuration.acceptors;
  if (!hasTwoLines) {
    const both = [abbreviateServers, abbreviateBriefly].map(
      (format) => `${format(oldSet)} or ${format(acceptors)}`,
    );
    return [...both, 'two sets'];
  }
  const oldUser = foreign.choice.ballot.server;
  const newUser =
    majorities.find(({ isForeign }) => !isForeign)?.choice.ballot.server ??
    proposers.find((server) => server !== oldUser);
  const newLines = describeUse(newUser, 'uses', acceptors);
  const oldLines = describeUse(oldUser, 'used', oldSet);
  return newLines.map((line, i) => `${line}\n${oldLines[i]}`);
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
