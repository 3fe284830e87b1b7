import { getSlotFacts } from '../../check/recordFacts';
import { getConfigurations } from '../../cluster/members';
import { lastKey } from '../../lib/intMap';
import { type Ballot, formatBallot } from '../../paxos/ballot';
import type { Value } from '../../paxos/value';
import type { ServerRole } from '../../paxos/viewModels';
import { PROTOCOL_TRAITS } from '../../protocols/registry';
import type { Snapshot } from '../../scenario/run';
import type { Address } from '../../sim/address';
import type { Micros } from '../../sim/time';
import type { RunTrace } from './runTrace';
import { getServerRoles } from './serverRoles';

/**
 * Statistics on the roles in a run, following the comparison of PMMC and the lab in the CS 505
 * lecture slides.
 */
export interface RoleActivity {
  readonly serversByRole: Readonly<Record<ServerRole, number>>;
  /** A scout is counted per ballot in phase 1, a commander per ballot and slot in phase 2. */
  readonly scouts: number;
  readonly commanders: number;
  /** The number of reconfigurations; `voters` are the current acceptors. */
  readonly reconfigurations: number;
  readonly voters: readonly Address[];
  /** When a server first ran for leader; null if none did. */
  readonly firstElection: Micros | null;
}

/** Counts up to `eventIndex`. */
export function getRoleActivity(
  { messages, marks }: RunTrace,
  snapshot: Snapshot,
  eventIndex: number,
): RoleActivity {
  const [scouts, commanders] = [new Set<string>(), new Set<string>()];
  for (const { message, sentEventIndex } of messages) {
    if (sentEventIndex > eventIndex) break;
    if (message.kind === 'p1a') scouts.add(formatBallot(message.ballot));
    if (message.kind === 'p2a') commanders.add(nameOfCommander(message));
  }
  const servers = snapshot.world.nodes.map(({ address }) => address);
  const roles = servers.flatMap((server) => getServerRoles(snapshot, server));
  const count = (role: ServerRole) => roles.filter((one) => one === role).length;
  const configurations = getConfigurations(snapshot.world);
  const first = marks.find((mark) => mark.kind === 'elect' && mark.eventIndex <= eventIndex);
  return {
    serversByRole: {
      replica: count('replica'),
      leader: count('leader'),
      acceptor: count('acceptor'),
    },
    scouts: scouts.size,
    commanders: commanders.size,
    reconfigurations: Math.max(0, configurations.length - 1),
    voters: configurations.at(-1)?.acceptors ?? servers,
    firstElection: first?.at ?? null,
  };
}

const nameOfCommander = ({ ballot, slot }: { readonly ballot: Ballot; readonly slot: number }) =>
  `${formatBallot(ballot)} ${slot}`;

/** The chosen value of each slot, starting at the first; null where there is none. */
export function getChosenLog({ facts, protocol }: Snapshot): readonly (Value | null)[] {
  const { first } = PROTOCOL_TRAITS[protocol];
  return Array.from({ length: Math.max(0, lastKey(facts.instances) - first + 1) }, (_, i) => {
    return getSlotFacts(facts, first + i).chosen[0]?.value ?? null;
  });
}
