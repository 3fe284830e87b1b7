import { lastKey } from '#lib/intMap';
import type { RoleActivity } from '#protocols/api/protocolInspector';
import { getConfigurations } from '#protocols/registry/members';
import {
  getMessageBallot,
  getMessageCategory,
  getMessageSlots,
} from '#protocols/registry/messages';
import { getProtocol } from '#protocols/registry/protocols';
import { formatBallot } from '#protocols/shared/ballot';
import type { Value } from '#protocols/shared/value';
import type { ServerRole } from '#protocols/shared/viewModels';
import type { Micros } from '#simulator/time';
import type { RunTrace } from '../../history/runTrace';
import { getSlotFacts } from '../../safety/recordFacts';
import type { Snapshot } from '../../scenario/run';
import { getServerRoles } from '../../snapshot/serverRoles';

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
