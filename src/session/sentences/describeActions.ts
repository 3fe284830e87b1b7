import { group, sum } from 'd3-array';
import { phrase, toPhrase } from '../../paxos/phrase';
import { formatList, formatServers, formatValue, pluralize } from '../../paxos/ruleText';
import type { Snapshot } from '../../scenario/run';
import { type Address, formatAddress } from '../../sim/address';
import { groupFaults } from '../facts/faults';
import { isRepair } from '../facts/recentEvents';
import type { Action } from '../history/externalEvents';
import type { LeftBehind } from '../history/whatIf';
import { describeNetworkFault, isOrAre } from '../snapshot/obstacles';
import { getLeaders } from '../snapshot/requestOutlook';
import type { Consequence, OutcomeSource } from './consequences';
import { describeFault, nameMessage } from './faultWords';

/** More changes from one kind of action to another are only summed up. */
const MAX_CLAUSES = 3;

/**
 * The user's actions, such as "S1 crashed after a=x was chosen", or else the faults that still last.
 * @param consequences no clause spans one of them, so that the caption keeps the order of events
 */
export function describeActions(
  source: OutcomeSource,
  consequences: readonly Consequence[] = [],
): readonly Consequence[] {
  const { actions, request, snapshot } = source;
  const [first, second] = actions;
  if (!first) return request ? describeEarlierFaults(snapshot) : [];
  if (!second && first.event.type === 'crash')
    return [describeCrash(source, first.event.node, first.eventIndex)];
  const countEarlier = ({ eventIndex }: Action): number =>
    consequences.filter(({ at }) => at > first.eventIndex && at < eventIndex).length;
  return [...group(actions, countEarlier).values()].flatMap(summarizeActions);
}

function describeCrash(
  { records, request }: OutcomeSource,
  server: Address,
  eventIndex: number,
): Consequence {
  const before = records.snapshotAt(eventIndex - 1);
  const role = before && getLeaders(before.world).includes(server) ? phrase`the leader ` : '';
  const brief = phrase`${role}${formatAddress(server)} crashed`;
  const crashed = { at: eventIndex, text: brief, brief, isCause: true };
  if (!request?.choice || eventIndex > request.endedAt) return crashed;
  const when = eventIndex > request.choice.eventIndex ? 'after' : 'before';
  return { ...crashed, text: phrase`${brief} ${when} ${formatValue(request.value)} was chosen` };
}

/** The sentences on what a what-if could not keep of the user's later actions. */
export function describeLeftBehind({ impossible, later }: LeftBehind): readonly string[] {
  const sentences = impossible.map(({ event, message }) =>
    message
      ? `${nameMessage(message)} no longer occurs.`
      : `Your later change${'node' in event ? ` to ${formatAddress(event.node)}` : ''} no longer applies.`,
  );
  if (later.length > 0) sentences.push(describeLater(later));
  return sentences;
}

function describeLater(actions: readonly Action[]): string {
  const requests = actions.filter(({ event }) => event.type === 'call').length;
  const others = actions.length - requests;
  if (actions.length === 1)
    return `The later ${requests > 0 ? 'request' : 'action'} stays on the old branch.`;
  const counts: string[] = [];
  if (requests > 0) counts.push(pluralize(requests, 'later request'));
  if (others > 0) counts.push(pluralize(others, requests > 0 ? 'other action' : 'later action'));
  return `${formatList(counts)} stay on the old branch.`;
}

function describeEarlierFaults({ world }: Snapshot): readonly Consequence[] {
  const describe = (status: string, word: string): readonly string[] => {
    const servers = world.nodes.flatMap((node) => (node.status === status ? node.address : []));
    return servers.length > 0
      ? [`${formatServers(servers)} ${isOrAre(servers.length)} ${word}`]
      : [];
  };
  const faults = [
    ...describe('crashed', 'down'),
    ...describe('paused', 'paused'),
    ...[describeNetworkFault(world) ?? []].flat(),
  ];
  return faults.map((fault) => ({ at: -1, text: toPhrase(fault), isCause: true }));
}

function summarizeActions(actions: readonly Action[]): readonly Consequence[] {
  const faults = groupFaults(actions);
  const about = { at: (actions[0] as Action).eventIndex, isCause: true };
  const repairs = actions.some(isRepair) ? ' and repairs' : '';
  if (sum(faults, ({ kinds }) => kinds.length) > MAX_CLAUSES)
    return [{ ...about, text: phrase`there were several faults${repairs}` }];
  return faults.map((fault) => ({ ...about, text: toPhrase(describeFault(fault, 'past')) }));
}
