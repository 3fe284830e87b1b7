import { sort } from 'd3-array';
import { getSlotFacts } from '../../check/recordFacts';
import { formatBallot, isSameBallot } from '../../paxos/ballot';
import { type PhraseOrString, phrase } from '../../paxos/phrase';
import { formatList, formatValue } from '../../paxos/ruleText';
import { NO_OP } from '../../paxos/value';
import { getProtocol } from '../../protocols/registry';
import { formatAddress } from '../../sim/address';
import { listCatchUps } from '../facts/catchUps';
import { choosePicture } from '../facts/choosePicture';
import { findContest, findLatestContest } from '../facts/contest';
import type { RunExplanation } from '../facts/explainRun';
import type { Fact } from '../facts/facts';
import {
  findFilledOwnHole,
  findLearningByProposing,
  findSlotResults,
  listSlotActions,
} from '../facts/slotFacts';
import { getProtocolLabels } from '../snapshot/protocolLabels';
import {
  type Consequence,
  findConsequences,
  findRecoveries,
  hasCaughtUpAfterLastAction,
  type OutcomeSource,
} from './consequences';
import { describeActions } from './describeActions';
import { describeAnswer, describeAnswers, describeGets } from './describeAnswers';
import { describeContest, hasRivalValues } from './describeContest';
import { describeLateMessages } from './describeIgnored';
import { findRemarks } from './describeState';
import { describeFact } from './factWords';
import { countWords, joinClauses } from './joinClauses';

/** A further consequence is left out if it would make the caption longer than this. */
const MAX_WORDS = 28;
/** Beside the faults, a caption makes no more points than this. A list is one point. */
const MAX_POINTS = 3;

/** What a leader saves shows only from its second slot on. */
export function describeBallotReuse({ snapshot, request }: OutcomeSource): string | null {
  if (!request?.choice || !getProtocol(snapshot.protocol).hasLeader) return null;
  const { slot, ballot } = request.choice;
  const [previous] = getSlotFacts(snapshot.facts, slot - 1).chosen;
  if (!previous || !isSameBallot(previous.ballot, ballot)) return null;
  return `${formatAddress(ballot.server)} reused ballot ${formatBallot(ballot)} without another phase 1.`;
}

/** Null for a run without a fault, a race or anything else to remark on. */
export function describeResult(source: OutcomeSource): PhraseOrString | null {
  const { snapshot, request } = source;
  const rivalry = findRivalry(source);
  const remarks = findRemarks(source);
  const recoveries = findRecoveries(source).map((one) => ({ ...one, isRequired: true }));
  // A contest takes many faults to set up. They are drawn, and a partial list would mislead.
  if (rivalry.length > 0) {
    // A contest tells of one slot, so it cannot stand for a catch-up on several.
    const hasMissedSeveral = listCatchUps(source).some(({ missed }) => missed.length > 1);
    return joinConsequences(hasMissedSeveral ? [...rivalry, ...recoveries] : rivalry);
  }
  const slots = describeSlots(source);
  if (slots.length > 0) {
    const results = [
      ...slots,
      ...describeMessagesAfterAnswers(source),
      ...describeAnswers(source),
      ...remarks.filter(({ isRequired }) => isRequired),
    ];
    const filled = findFilledOwnHole(source);
    if (filled && recoveries.length === 0)
      return joinConsequences([...results, toConsequence(source, filled.fact, filled.eventIndex)]);
    // Several values were chosen, so a crash is not timed by one of them.
    const untimed = request && { ...request, choice: null };
    const faults = describeActions({
      ...source,
      actions: listSlotActions(source),
      request: untimed,
    });
    return joinConsequences(
      [...results, ...recoveries],
      faults.map((fault) => ({ ...fault, at: -1 })),
    );
  }
  if (describeActions(source).length > 0) {
    const consequences = [...addResults(source, findConsequences(source)), ...remarks];
    return joinConsequences(consequences, describeActions(source, consequences));
  }
  if (remarks.length > 0 && request?.answer)
    return joinConsequences([
      ...remarks,
      { at: 0, text: describeAnswer(snapshot, request), isRequired: true },
    ]);
  return describeRace(source);
}

/** A message that was released after the last answer has changed no slot, so the slots' results do not cover it. */
const describeMessagesAfterAnswers = (source: OutcomeSource): readonly Consequence[] =>
  describeLateMessages(source)
    .filter(({ at }) => source.requests.every(({ endedAt }) => endedAt < at))
    .map((one) => ({ ...one, at: Infinity }));

function toConsequence({ snapshot }: OutcomeSource, fact: Fact, at: number): Consequence {
  const text = describeFact(fact, snapshot.protocol);
  return { at, text, isRequired: true };
}

function describeSlots(source: OutcomeSource): readonly Consequence[] {
  const learning = findLearningByProposing(source);
  if (learning) return [toConsequence(source, learning.fact, learning.eventIndex)];
  const facts = findSlotResults(source);
  // Requests that merely overlapped a server's return would take the room of its election and its catch-up.
  const areOrdinary = facts.every(({ kind }) => kind === 'decided' || kind === 'displaced');
  if (areOrdinary && hasCaughtUpAfterLastAction(source)) return [];
  const results = facts.map((fact) => ({
    ...toConsequence(source, fact, source.eventIndex),
    isListed: true,
  }));
  const { retry, value } = source.request ?? {};
  const isDuplicated = facts.some((fact) => fact.kind === 'duplicate' && fact.value === value);
  // The faults are told first, so a retry that came before one of them would be out of order.
  const lastActionAt = source.actions.at(-1)?.eventIndex ?? 0;
  if (!retry || !isDuplicated || retry.sentEventIndex < lastActionAt) return results;
  return [...results, { at: retry.sentEventIndex, text: `${formatAddress(retry.from)} retried` }];
}

/** Who won and why, if rival values have competed for a slot and the user has not moved on since. */
export function findRivalry(source: OutcomeSource): readonly Consequence[] {
  const { picture, contestedSlot } = choosePicture(source);
  // The caption is about the slot that the picture shows.
  const contest =
    contestedSlot === null ? findLatestContest(source) : findContest(source, contestedSlot);
  if (!contest || !hasRivalValues(contest) || picture === 'instances') return [];
  const endedAt = Math.max(contest.lastEvent, ...source.requests.map((one) => one.endedAt));
  const hasMovedOn = (source.actions[0]?.eventIndex ?? 0) > endedAt;
  // Requests that keep overlapping leave one contest on the picture, long after it was settled.
  const precedesFault = source.actions.length > 0 && contest.lastEvent < source.firstStep;
  return hasMovedOn || precedesFault ? [] : describeContest(contest, source);
}

/**
 * Tells as much as fits, in the order of events. The first consequence and the result are always
 * told. The faults are told all or not at all, since the picture shows them too.
 * @param consequences the most important first
 */
export function joinConsequences(
  consequences: readonly Consequence[],
  faults: readonly Consequence[] = [],
): PhraseOrString {
  const inOrder = sort(
    [...faults, ...consequences],
    ({ at }) => at,
    ({ isCause }) => !isCause,
  );
  const required = consequences.filter(
    ({ isRequired, isFinal }, i) => i === 0 || isRequired || isFinal,
  );
  const told = [...required];
  const toldInFull: Consequence[] = [];
  const write = (): PhraseOrString =>
    joinClauses(
      inOrder
        .filter((one) => told.includes(one))
        .map((one) => (one.brief && !toldInFull.includes(one) ? { ...one, text: one.brief } : one)),
    );
  function addIfRoom(list: Consequence[], further: readonly Consequence[]): void {
    list.push(...further);
    if (countWords(write()) > MAX_WORDS) list.length -= further.length;
  }

  addIfRoom(told, faults);
  addIfRoom(toldInFull, required);
  const others = consequences.filter((one) => !required.includes(one));
  for (const one of others)
    if (countPoints([...told, one], faults) <= MAX_POINTS) addIfRoom(told, [one]);
  addIfRoom(toldInFull, others);
  addIfRoom(toldInFull, faults);
  return write();
}

function countPoints(told: readonly Consequence[], faults: readonly Consequence[]): number {
  const hasList = told.some(({ isListed }) => isListed);
  return told.filter((one) => !one.isListed && !faults.includes(one)).length + Number(hasList);
}

/** Adds what the Gets returned and which messages came too late, unless that is told already. */
function addResults(
  source: OutcomeSource,
  consequences: readonly Consequence[],
): readonly Consequence[] {
  const isNew = ({ call }: Consequence): boolean => consequences.every((one) => one.call !== call);
  return [...consequences, ...describeLateMessages(source), ...describeGets(source).filter(isNew)];
}

/** Says who won a slot in which several values were proposed, but only one ballot was active. */
function describeRace(source: OutcomeSource): PhraseOrString | null {
  const { snapshot, requests } = source;
  const { position } = getProtocolLabels(snapshot.protocol);
  for (const { slot, attempts } of requests) {
    const { chosen, proposed } = getSlotFacts(snapshot.facts, slot ?? -1);
    const [first] = chosen;
    const losers = [...new Set(proposed)].filter((one) => one !== first?.value && one !== NO_OP);
    if (!first || losers.length === 0 || (attempts.length > 0 && requests.length < 2)) continue;
    const [winner, lost] = [formatValue(first.value), formatList(losers.map(formatValue))];
    const won = `${winner} won ${position} ${slot}`;
    const later = requests.find(({ value, choice }) => choice && losers.includes(value));
    if (later?.choice) {
      const loser = formatValue(later.value);
      const texts = [
        `${won}, where ${loser} was proposed too`,
        phrase`${loser} was then chosen in ${position} ${later.choice.slot}`,
      ];
      const about = { at: 0, isRequired: true, isListed: true };
      const race = texts.map((text) => ({ ...about, text }));
      return joinConsequences([...race, ...describeAnswers(source)]);
    }
    return phrase`${won}. ${lost} lost because a majority accepted ${winner} first, at ${formatBallot(first.ballot)}.`;
  }
  return null;
}

/** The event that best says what came of a run without a fault: an answer, a new leader or a decision. */
export function getResultEvent({
  requests: [request],
  notables,
}: RunExplanation): number | undefined {
  if (request && Number.isFinite(request.endedAt)) return request.endedAt;
  return notables.findLast(({ kind }) => kind === 'lead')?.eventIndex;
}
