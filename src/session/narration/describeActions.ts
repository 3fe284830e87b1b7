import { sum } from 'd3-array';
import { joinPhrases, type PhraseOrString, phrase, toPhrase } from '../../paxos/phrase';
import { formatList, formatServers, formatValue, pluralize } from '../../paxos/ruleText';
import type { Snapshot } from '../../scenario/run';
import { formatAddress } from '../../sim/address';
import type { LeftBehind } from '../branches/whatIf';
import type { RunExplanation } from '../explanation/explainRun';
import { groupFaults } from '../explanation/faults';
import { type Action, isRepair } from '../explanation/recentEvents';
import type { BranchRecords } from '../indexes/branchRecords';
import { describeFault, nameMessage } from './faultWords';
import { describeNetworkFault, isOrAre } from './obstacles';
import { getLeaders } from './requestOutlook';

/** More changes from one kind of action to another are only summed up. */
const MAX_CLAUSES = 3;

/** "S1 crashed after a=x was chosen", or "2 accepts were dropped and S3 crashed". Null without a fault. */
export function describeActions(
  { actions, request }: RunExplanation,
  records: BranchRecords,
  snapshot: Snapshot,
): PhraseOrString | null {
  const [first, second] = actions;
  if (!first) return request ? describeEarlierFaults(snapshot) : null;
  const { event, eventIndex } = first;
  if (second || event.type !== 'crash') return summarizeActions(actions);
  const before = records.snapshotAt(eventIndex - 1);
  const role = before && getLeaders(before.world).includes(event.node) ? phrase`the leader ` : '';
  const crashed = phrase`${role}${formatAddress(event.node)} crashed`;
  if (!request?.choice || eventIndex > request.endedAt) return crashed;
  const when = eventIndex > request.choice.eventIndex ? 'after' : 'before';
  return phrase`${crashed} ${when} ${formatValue(request.value)} was chosen`;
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

function describeEarlierFaults({ world }: Snapshot): PhraseOrString | null {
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
  return faults.length > 0 ? toPhrase(formatList(faults)) : null;
}

export function summarizeActions(actions: readonly Action[]): PhraseOrString {
  const faults = groupFaults(actions);
  if (sum(faults, ({ kinds }) => kinds.length) > MAX_CLAUSES)
    return phrase`there were several faults${actions.some(isRepair) ? ' and repairs' : ''}`;
  const clauses = faults.map((fault) => toPhrase(describeFault(fault, 'past')));
  const last = clauses.pop() ?? '';
  return clauses.length > 0 ? phrase`${joinPhrases(clauses)}, and ${last}` : last;
}
