import { getSlotFacts } from '../../check/recordFacts';
import { formatBallot } from '../../paxos/ballot';
import { formatOperation } from '../../paxos/kv';
import { type PhraseOrString, phrase } from '../../paxos/phrase';
import { formatList } from '../../paxos/ruleText';
import type { ClusterEvent } from '../../protocol-api/world';
import type { Snapshot } from '../../scenario/run';
import { getMark, isCollection } from '../playback/visibleChanges';
import type { CurrentBranchReader } from '../session';

const MAX_EVENTS_BACK = 1000;

/**
 * The event that best says what came of the latest action: a client's answer, otherwise a new leader,
 * otherwise a decision. Null if there was none of these. Garbage collection that has just been played
 * comes before them all.
 */
export function findOutcomeEvent(record: CurrentBranchReader, from: number): number | null {
  const [event, outcome] = [record.eventAt(from), record.recordAt(from)];
  if (event && outcome && isCollection(event, outcome)) return from;
  const action = record.externalEvents().at(-1);
  let elected: number | null = null;
  let decided: number | null = null;
  for (let index = from; index > Math.max(0, from - MAX_EVENTS_BACK); index--) {
    const rules = record.recordAt(index)?.explanations.map(({ rule }) => rule) ?? [];
    if (rules.includes('clerk.return')) return index;
    if (rules.some((rule) => getMark(rule) === 'lead')) elected ??= index;
    if (rules.some((rule) => getMark(rule) === 'decide')) decided ??= index;
    if (record.eventAt(index) === action) break;
  }
  return elected ?? decided;
}

/** Says who won, if the latest action proposed in an instance where a proposed value lost. */
export function describeRace(
  { facts }: Snapshot,
  actions: readonly ClusterEvent[],
): PhraseOrString | null {
  const seq = getStartCall(actions.at(-1))?.seq;
  if (seq === undefined) return null;
  const { chosen } = getSlotFacts(facts, seq);
  const [first] = chosen;
  if (!first || chosen.some(({ value }) => value !== first.value)) return null;
  const losers = actions
    .map(getStartCall)
    .flatMap((call) => (call?.seq === seq && call.value !== first.value ? [call.value] : []));
  if (losers.length === 0) return null;
  const winner = formatOperation(first.value);
  const lost = formatList([...new Set(losers)].map(formatOperation));
  return phrase`${winner} won instance ${seq}; ${lost} lost because a majority accepted ${winner} first, at ${formatBallot(first.ballot)}.`;
}

function getStartCall(event: ClusterEvent | undefined): { seq: number; value: string } | null {
  return event?.type === 'call' && event.request.type === 'start' ? event.request : null;
}
