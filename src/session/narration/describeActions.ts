import { groups } from 'd3-array';
import { describeMessage } from '../../cluster/presenters';
import { type PhraseOrString, phrase } from '../../paxos/phrase';
import { capitalize } from '../../paxos/protocolLabels';
import { formatList, formatValue } from '../../paxos/ruleText';
import { isClerk } from '../../protocol-api/clerkCalls';
import type { ClusterEvent } from '../../protocol-api/world';
import type { Snapshot } from '../../scenario/run';
import { formatAddress } from '../../sim/address';
import type { LeftBehind } from '../branches/whatIf';
import type { RunExplanation } from '../explanation/explainRun';
import type { Action } from '../explanation/recentEvents';
import type { BranchRecords } from '../indexes/branchRecords';
import type { TracedMessage } from '../indexes/runTrace';
import { formatServerList } from './describeEnvironment';
import { describeNetworkFault, isUp } from './obstacles';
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

/** More kinds of action than this are only counted. */
const MAX_CLAUSES = 3;

/** "S1 crashed after a=x was chosen", or "2 accepts were dropped and S3 crashed". Null without a fault. */
export function describeActions(
  { actions, requests }: RunExplanation,
  records: BranchRecords,
  snapshot: Snapshot,
): PhraseOrString | null {
  const [first, second] = actions;
  const [request] = requests;
  if (!first) return request ? describeEarlierFaults(snapshot) : null;
  const { event, eventIndex } = first;
  if (second || event.type !== 'crash') return summarize(actions);
  const before = records.snapshotAt(eventIndex - 1);
  const role = before && getLeaders(before.world).includes(event.node) ? 'The leader ' : '';
  const crashed = `${role}${formatAddress(event.node)} crashed`;
  if (!request?.choice || eventIndex > request.endedAt) return crashed;
  const when = eventIndex > request.choice.eventIndex ? 'after' : 'before';
  return phrase`${crashed} ${when} ${formatValue(request.value)} was chosen`;
}

/** The sentences on what a what-if could not keep of the user's later actions. */
export function describeLeftBehind({ faults, requests }: LeftBehind): readonly string[] {
  const lost = faults.map(({ event, message }) =>
    message
      ? `${nameMessage(message)} no longer occurs.`
      : `Your later change${'node' in event ? ` to ${formatAddress(event.node)}` : ''} no longer applies.`,
  );
  const later = requests > 1 ? `${requests} later requests stay` : 'The later request stays';
  return [...new Set(lost), ...(requests > 0 ? [`${later} on the old branch.`] : [])];
}

function describeEarlierFaults({ world }: Snapshot): string | null {
  const down = world.nodes.map(({ address }) => address).filter((one) => !isUp(world, one));
  const faults = [
    ...(down.length > 0
      ? [`${formatServerList(down)} ${down.length > 1 ? 'are' : 'is'} down`]
      : []),
    ...[describeNetworkFault(world) ?? []].flat(),
  ];
  return faults.length > 0 ? capitalize(formatList(faults)) : null;
}

function summarize(actions: readonly Action[]): PhraseOrString {
  // A kind of action comes where its last one did, so that the sentence ends on the present state.
  const kinds = groups(actions.toReversed(), ({ event }) => getVerb(event)).reverse();
  if (kinds.length > MAX_CLAUSES) return 'There were several faults and repairs';
  const clauses: { readonly subject: string; readonly verbs: string[] }[] = [];
  for (const [verb, same] of kinds) {
    const subjects = getSubjects(same.toReversed());
    const subject = formatList(subjects);
    if (clauses.at(-1)?.subject !== subject) clauses.push({ subject, verbs: [] });
    const isPlural = subjects.length > 1 || /^\d/.test(subject);
    clauses.at(-1)?.verbs.push(isPlural ? verb.replace('was', 'were') : verb);
  }
  const texts = clauses.map(({ subject, verbs }) => `${subject} ${formatList(verbs)}`);
  const last = texts.pop() ?? '';
  return capitalize(texts.length > 0 ? `${texts.join(', ')}, and ${last}` : last);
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
  const subjects = actions.flatMap(({ event }) => {
    if ('node' in event) return formatAddress(event.node);
    if ('nodes' in event) return event.nodes.map(formatAddress);
    return 'link' in event ? 'a link' : 'the network';
  });
  return [...new Set(subjects)].sort();
}

/** "Accepted" and "decided" are not nouns. */
function getNoun({ message }: TracedMessage): string {
  const { name } = describeMessage(message);
  return /(ed|^propose)$/.test(name) ? `“${name}” message` : name;
}

function nameMessage(message: TracedMessage): string {
  const { category } = describeMessage(message.message);
  const hasOneReceiver = isClerk(message.to) || ['promise', 'accepted', 'ack'].includes(category);
  const name = `${formatAddress(message.from)}’s ${getNoun(message)}`;
  return hasOneReceiver ? name : `${name} to ${formatAddress(message.to)}`;
}
