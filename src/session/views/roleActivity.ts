import { getSlotFacts } from '../../check/recordFacts';
import { getConfigurations } from '../../cluster/members';
import { getMessageBallot, getMessageCategory, getMessageSlots } from '../../cluster/messages';
import { lastKey } from '../../lib/intMap';
import { formatBallot } from '../../paxos/ballot';
import type { Value } from '../../paxos/value';
import type { ServerRole } from '../../paxos/viewModels';
import type { RoleActivity } from '../../protocols/protocolInspector';
import { getProtocol } from '../../protocols/registry';
import type { RunTrace } from '../../run/history/runTrace';
import { getServerRoles } from '../../run/snapshot/serverRoles';
import type { Snapshot } from '../../scenario/run';
import type { Micros } from '../../sim/time';

/** Counts up to `eventIndex`. */
export function getRoleActivity(
  { messages }: RunTrace,
  snapshot: Snapshot,
  eventIndex: number,
): RoleActivity {
  const [scouts, commanders] = [new Set<string>(), new Set<string>()];
  for (const { message, sentEventIndex } of messages) {
    if (sentEventIndex > eventIndex) break;
    const category = getMessageCategory(message);
    if (category !== 'prepare' && category !== 'accept') continue;
    const ballot = formatBallot(getMessageBallot(message));
    if (category === 'prepare') scouts.add(ballot);
    else commanders.add(`${ballot} ${getMessageSlots(message)}`);
  }
  const servers = snapshot.world.nodes.map(({ address }) => address);
  const roles = servers.flatMap((server) => getServerRoles(snapshot, server));
  const count = (role: ServerRole) => roles.filter((one) => one === role).length;
  const configurations = getConfigurations(snapshot.world);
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
  };
}

/** When a server first ran for leader, up to `eventIndex`; null if none did. */
export function getFirstElectionTime({ notables }: RunTrace, eventIndex: number): Micros | null {
  return (
    notables.find((notable) => notable.kind === 'elect' && notable.eventIndex <= eventIndex)?.at ??
    null
  );
}

/** The chosen value of each slot, starting at the first; null where there is none. */
export function getChosenLog({ facts, protocol }: Snapshot): readonly (Value | null)[] {
  const { first } = getProtocol(protocol);
  return Array.from({ length: Math.max(0, lastKey(facts.instances) - first + 1) }, (_, i) => {
    return getSlotFacts(facts, first + i).chosen[0]?.value ?? null;
  });
}
