import { formatBallot } from '../../paxos/ballot';
import { formatList } from '../../paxos/ruleText';
import type { Snapshot } from '../../scenario/run';
import type { RoleDisc } from '../../session/views/roleDiscs';
import type { StripRole } from '../../session/views/stripRoles';
import { type Address, formatAddress } from '../../sim/address';
import { formatState } from '../inspector/roles/statechartLabels';

const nameServers = (servers: readonly Address[]): string =>
  servers.length > 2 ? `${servers.length} servers` : formatList(servers.map(formatAddress));

/** Explains the pale and the missing discs of a proposer or leader; empty if there are none. */
export function describeAbsentees(discs: readonly RoleDisc[], { world }: Snapshot): string {
  const down = world.nodes
    .filter(({ status }) => status === 'crashed')
    .map(({ address }) => address);
  const bystanders = discs.filter(({ kind }) => kind === 'bystander').map(({ server }) => server);
  const notes = [
    down.length > 0 && `${nameServers(down)} crashed`,
    bystanders.length > 0 && `${nameServers(bystanders)} did not propose`,
  ];
  return notes.filter(Boolean).join(', ');
}

/** For example, "S2 rejects 1.S1". Without a verb, it is only the server's name. */
export function describeAction(
  { machine, main, reason, ballots }: StripRole,
  server: Address,
): string {
  const namesBallot = reason?.verb !== undefined && machine.chart.role === 'acceptor';
  const ballot = namesBallot && main && ballots.get(main);
  return [formatAddress(server), reason?.verb, ballot && formatBallot(ballot)]
    .filter(Boolean)
    .join(' ');
}

/** For example, "S1 moved to “accepting”: a majority promised." */
export function describeMove({ state, note, main, reason }: StripRole, server: Address): string {
  const name = formatAddress(server);
  if (state === null) return `${name}: ${note}.`;
  const place = `“${formatState(state)}”`;
  if (!main || !reason) return `${name} is in ${place}.`;
  const verb = main.from === main.to ? 'stayed in' : 'moved to';
  return `${name} ${verb} ${place}: ${reason.text}.`;
}
