import type { Snapshot } from '#engine/scenario/run';
import { type ConfiguredChoice, listConfiguredChoices } from '#engine/snapshot/configurations';
import { getConfigurations } from '#protocols/registry/members';
import { getProposalWindow, getServerData } from '#protocols/registry/serverQueries';
import { abbreviateServers, isServerRange } from '#protocols/shared/reconfiguration';
import { type Address, formatAddress } from '#simulator/address';

/** Who votes in one slot of a log whose acceptors can change. */
export interface SlotMembership {
  /**
   * The slot's acceptors. Null if the slot is beyond every replica's proposal window, because a
   * reconfiguration command that is not yet applied may still change them.
   */
  readonly acceptors: readonly Address[] | null;
  /**
   * The majorities that chose a value in this slot. Empty unless one of them belongs to the wrong
   * configuration of acceptors.
   */
  readonly majorities: readonly Majority[];
}

interface Majority extends ConfiguredChoice {
  /** The majority's label, such as "majority of S3, S4, S5". */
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

/**
 * Returns three wordings, longest first, of the line that says which server uses a set of
 * acceptors: "S2 used S3–S5", "S2: S3–S5" and "S2: S3–5". It is needed for a slot in which servers
 * disagree about the set.
 */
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
 * Returns the wordings of the heading that lists a slot's acceptors, longest first. If a different
 * set of acceptors has chosen a value in the slot, both sets are named. If the heading has two
 * lines, each names one set and the server that uses it. The set that chose the value is then on
 * the lower line, next to that value.
 * @param proposers the servers that are proposing a value in the slot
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

/**
 * Returns who votes in a slot, according to the most advanced replica. Null if the protocol has no
 * reconfiguration.
 */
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
