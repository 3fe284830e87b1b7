import { sort } from 'd3-array';
import { getSlotFacts } from '../../check/recordFacts';
import { formatBallot, isSameBallot } from '../../paxos/ballot';
import { type PhraseOrString, phrase } from '../../paxos/phrase';
import { formatList, formatValue } from '../../paxos/ruleText';
import { NO_OP } from '../../paxos/value';
import { getProtocol } from '../../protocols/registry';
import type { Snapshot } from '../../scenario/run';
import { formatAddress } from '../../sim/address';
import { choosePicture } from '../explanation/choosePicture';
import { findContest, findLatestContest } from '../explanation/contest';
import { explainRun, type RunExplanation } from '../explanation/explainRun';
import type { Fact } from '../explanation/facts';
import { findIgnoredProposal } from '../explanation/openRound';
import {
  findFilledOwnHole,
  findLearningByProposing,
  findSlotResults,
  listSlotActions,
} from '../explanation/slotFacts';
import { hasPart } from '../playback/milestones';
import { isAtRest } from '../playback/rest';
import {
  findLastChange,
  hasBusyClient,
  hasMessageInFlight,
  isCollection,
  isRunning,
} from '../playback/visibleChanges';
import type { CurrentBranchReader } from '../session';
import type { SessionState } from '../state';
import { type Consequence, findConsequences, type OutcomeSource } from './consequences';
import { describeActions } from './describeActions';
import { describeAnswer, describeAnswers, describeGets } from './describeAnswers';
import { describeContest, hasRivalValues } from './describeContest';
import { describeHarm } from './describeHarm';
import { describeLateMessages } from './describeIgnored';
import { findRemarks } from './describeState';
import { describeFact } from './factWords';
import { countWords, joinClauses } from './joinClauses';
import { getProtocolLabels } from './protocolLabels';

/** A further consequence is left out if it would make the caption longer than this. */
const MAX_WORDS = 28;
/** Beside the faults, a caption makes no more points than this. A list is one point. */
const MAX_POINTS = 3;

/** The caption is read on every change of the session's state. */
const OUTCOMES = new WeakMap<Snapshot, { readonly text: PhraseOrString | null }>();
const RESTS = new WeakMap<Snapshot, boolean>();

/**
 * What came of the run, if the cursor is where a request ends or where the run rests. That depends
 * only on the run up to the cursor, however the user got there.
 */
export function findOutcome(
  state: SessionState,
  records: CurrentBranchReader,
): PhraseOrString | null {
  const { trace, eventIndex, snapshot, captionTopic } = state;
  const milestone = typeof captionTopic === 'object' ? captionTopic : null;
  // A follower's hole may open as the client gets its answer, and the outcome would not mention it.
  if (hasPart(milestone, 'answered') && hasPart(milestone, 'hole')) return null;
  const hasReturned = (index: number): boolean =>
    records.recordAt(index)?.explanations.some(({ rule }) => rule === 'clerk.return') ?? false;
  const isAtAnswer =
    hasReturned(milestone?.eventIndex ?? eventIndex) && !hasBusyClient(snapshot.world);
  const mayRest =
    !hasMessageInFlight(snapshot.world, (to) => isRunning(snapshot.world, to)) ||
    records.eventAt(eventIndex)?.type === 'fire';
  const isKnown = isAtAnswer || captionTopic === 'outcome';
  if (!isKnown && (!mayRest || eventIndex === 0)) return null;

  const explanation = explainRun({ trace, records, eventIndex, snapshot });
  const violations = snapshot.violations.filter(({ step }) => step >= explanation.firstStep);
  const harm = violations.find(({ kind }) => kind === 'outcome');
  if (violations.length > 0 && !harm) return null;
  // A run that nobody has touched is described event by event.
  if (!isKnown && trace.actions.length === 0 && explanation.requests.length === 0) return null;
  const changedAt = findLastChange(records, eventIndex);
  const [event, outcome] = [records.eventAt(changedAt), records.recordAt(changedAt)];
  // Garbage collection is played only when the user asks for it.
  if (event && outcome && isCollection(event, outcome)) return null;
  if (!isKnown) {
    // Routine events change nothing, so one look ahead serves them all.
    const changed = records.snapshotAt(changedAt) ?? snapshot;
    const rests = RESTS.get(changed) ?? isAtRest({ ...records, eventIndex, length: eventIndex });
    RESTS.set(changed, rests);
    if (!rests) return null;
  }
  // What the servers did afterwards is beside the point.
  if (harm) return describeHarm(harm, snapshot);
  const { run } = records.getCurrentRun();
  const source = { ...explanation, trace, records, eventIndex, snapshot, run };
  const ignored = findIgnoredProposal(source);
  if (ignored) return records.narrationAt(ignored.eventIndex)?.headline ?? null;
  const known = OUTCOMES.get(snapshot) ?? { text: describeResult(source) };
  OUTCOMES.set(snapshot, known);
  if (known.text) return known.text;
  const result = records.narrationAt(getResultEvent(explanation) ?? 0)?.headline ?? null;
  const reuse = describeBallotReuse(source);
  return result && reuse ? `${result} ${reuse}` : result;
}

/** What a leader saves shows only from its second slot on. */
function describeBallotReuse({ snapshot, request }: OutcomeSource): string | null {
  if (!request?.choice || !getProtocol(snapshot.protocol).hasLeader) return null;
  const { slot, ballot } = request.choice;
  const [previous] = getSlotFacts(snapshot.facts, slot - 1).chosen;
  if (!previous || !isSameBallot(previous.ballot, ballot)) return null;
  return `${formatAddress(ballot.server)} reused ballot ${formatBallot(ballot)} without another phase 1.`;
}

/** Null for a run without a fault, a race or anything else to remark on. */
function describeResult(source: OutcomeSource): PhraseOrString | null {
  const { snapshot, request } = source;
  const rivalry = findRivalry(source);
  const remarks = findRemarks(source);
  // A contest takes many faults to set up. They are drawn, and a partial list would mislead.
  if (rivalry.length > 0) return joinConsequences(rivalry);
  const slots = describeSlots(source);
  if (slots.length > 0) {
    const results = [
      ...slots,
      ...describeAnswers(source),
      ...remarks.filter(({ isRequired }) => isRequired),
    ];
    const filled = findFilledOwnHole(source);
    if (filled)
      return joinConsequences([...results, toConsequence(source, filled.fact, filled.eventIndex)]);
    // Several values were chosen, so a crash is not timed by one of them.
    const untimed = request && { ...request, choice: null };
    const faults = describeActions({
      ...source,
      actions: listSlotActions(source),
      request: untimed,
    });
    return joinConsequences(
      results,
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

function toConsequence({ snapshot }: OutcomeSource, fact: Fact, at: number): Consequence {
  const text = describeFact(fact, snapshot.protocol);
  return { at, text, isRequired: true };
}

function describeSlots(source: OutcomeSource): readonly Consequence[] {
  const learning = findLearningByProposing(source);
  if (learning) return [toConsequence(source, learning.fact, learning.eventIndex)];
  const facts = findSlotResults(source);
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
  return hasMovedOn ? [] : describeContest(contest, source);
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
function getResultEvent({ requests: [request], marks }: RunExplanation): number | undefined {
  if (request && Number.isFinite(request.endedAt)) return request.endedAt;
  return marks.findLast(({ kind }) => kind === 'lead')?.eventIndex;
}
