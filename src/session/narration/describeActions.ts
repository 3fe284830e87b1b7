import { describeMessage } from '../../cluster/presenters';
import { type PhraseOrString, phrase } from '../../paxos/phrase';
import { capitalize } from '../../paxos/protocolLabels';
import { formatList, formatServers, formatValue, pluralize } from '../../paxos/ruleText';
import { isClerk } from '../../protocol-api/clerkCalls';
import type { ClusterEvent } from '../../protocol-api/world';
import type { Snapshot } from '../../scenario/run';
import { formatAddress } from '../../sim/address';
import type { LeftBehind } from '../branches/whatIf';
import type { RunExplanation } from '../explanation/explainRun';
import { type Action, isRepair } from '../explanation/recentEvents';
import type { BranchRecords } from '../indexes/branchRecords';
import type { TracedMessage } from '../indexes/runTrace';
import { describeNetworkFault, isOrAre } from './obstacles';
import { getLeaders } from './requestOutlook';

const VERBS: Partial<Record<ClusterEvent['type'], string>> = {
  drop: 'was dropped',
  hold: 'was held',
  release: 'was released',
  duplicate: 'was duplicated',
  crash: 'crashed',
  restart: 'restarted',
  pause: 'was paused',
  resume: 'resumed',
  partition: 'was partitioned',
  heal: 'was healed',
  cut: 'was cut',
  mend: 'was mended',
  deaf: 'was made deaf',
  hear: 'could hear again',
};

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
  if (second || event.type !== 'crash') return capitalize(summarizeActions(actions));
  const before = records.snapshotAt(eventIndex - 1);
  const role = before && getLeaders(before.world).includes(event.node) ? 'The leader ' : '';
  const crashed = `${role}${formatAddress(event.node)} crashed`;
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

function describeEarlierFaults({ world }: Snapshot): string | null {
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
  return faults.length > 0 ? capitalize(formatList(faults)) : null;
}

export function summarizeActions(actions: readonly Action[]): string {
  // Only actions that follow each other share a verb, so that the sentence keeps their order.
  const kinds: (readonly [verb: string, same: Action[]])[] = [];
  for (const action of actions) {
    const { event, message } = action;
    const own = actions.filter((one) => message && one.message === message);
    const wasDelayed = own.map((one) => one.event.type).join() === 'hold,release';
    if (wasDelayed && event.type === 'release') continue;
    const verb = wasDelayed ? 'was delayed' : getVerb(event);
    if (kinds.at(-1)?.[0] !== verb) kinds.push([verb, []]);
    kinds.at(-1)?.[1].push(action);
  }
  if (kinds.length > MAX_CLAUSES)
    return `there were several faults${actions.some(isRepair) ? ' and repairs' : ''}`;
  const clauses: { readonly subject: string; readonly verbs: string[] }[] = [];
  for (const [verb, same] of kinds) {
    const subjects = getSubjects(same);
    const subject = formatList(subjects);
    if (clauses.at(-1)?.subject !== subject || /^\d/.test(subject))
      clauses.push({ subject, verbs: [] });
    const isPlural = subjects.length > 1 || /^\d/.test(subject);
    clauses.at(-1)?.verbs.push(isPlural ? verb.replace('was', 'were') : verb);
  }
  const texts = clauses.map(({ subject, verbs }) => `${subject} ${formatList(verbs)}`);
  const last = texts.pop() ?? '';
  return texts.length > 0 ? `${texts.join(', ')}, and ${last}` : last;
}

const getVerb = (event: ClusterEvent): string =>
  `${VERBS[event.type]}${'storage' in event && event.storage === 'lost' ? ' with an empty disk' : ''}`;

function getSubjects(actions: readonly Action[]): readonly string[] {
  const messages = actions.flatMap(({ message }) => message ?? []);
  const [first, second] = messages;
  if (first && !second) return [nameMessage(first)];
  if (first) {
    const isSame = messages.every((one) => getNoun(one) === getNoun(first));
    return [`${messages.length} ${isSame ? getNoun(first).replace(/y$/, 'ie') : 'message'}s`];
  }
  const links = actions.flatMap(({ event }) => ('link' in event ? event.link : []));
  const [link] = links;
  if (links.length > 1) return [`${links.length} links`];
  if (link) return [`the link from ${formatAddress(link.from)} to ${formatAddress(link.to)}`];
  const subjects = actions.flatMap(({ event }) => {
    if ('node' in event) return formatAddress(event.node);
    if ('nodes' in event) return event.nodes.map(formatAddress);
    return 'the network';
  });
  return [...new Set(subjects)].sort();
}

/** "Accepted" and "decided" are not nouns. */
function getNoun({ message }: Pick<TracedMessage, 'message'>): string {
  const { name } = describeMessage(message);
  return /(ed|^propose)$/.test(name) ? `“${name}” message` : name;
}

export function nameMessage(message: Pick<TracedMessage, 'from' | 'to' | 'message'>): string {
  const { category } = describeMessage(message.message);
  const hasOneReceiver = isClerk(message.to) || ['promise', 'accepted', 'ack'].includes(category);
  const name = `${formatAddress(message.from)}’s ${getNoun(message)}`;
  return hasOneReceiver ? name : `${name} to ${formatAddress(message.to)}`;
}
