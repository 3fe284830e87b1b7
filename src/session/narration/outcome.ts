import { getSlotFacts } from '../../check/recordFacts';
import { formatBallot } from '../../paxos/ballot';
import { joinPhrases, type PhraseOrString, phrase, renderPhrase } from '../../paxos/phrase';
import { formatList, formatValue } from '../../paxos/ruleText';
import { NO_OP } from '../../paxos/value';
import type { Snapshot } from '../../scenario/run';
import { explainRun, type RunExplanation } from '../explanation/explainRun';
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
import { describeAnswer, findRemarks } from './describeState';
import { getProtocolLabels } from './protocolLabels';

/** A further consequence is left out if it would make the caption longer than this. */
const MAX_WORDS = 28;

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
  if (snapshot.violations.some(({ step }) => step >= explanation.firstStep)) return null;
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
  const { run } = records.getCurrentRun();
  const known = OUTCOMES.get(snapshot) ?? {
    text: describeResult({ ...explanation, trace, records, eventIndex, snapshot, run }),
  };
  OUTCOMES.set(snapshot, known);
  return known.text ?? records.narrationAt(getResultEvent(explanation) ?? 0)?.headline ?? null;
}

/** Null for a run without a fault, a race or anything else to remark on. */
function describeResult(source: OutcomeSource): PhraseOrString | null {
  const { records, snapshot, request } = source;
  const actions = describeActions(source, records, snapshot);
  if (actions !== null)
    return joinConsequences(actions, [...findConsequences(source), ...findRemarks(source)]);
  const remarks = findRemarks(source);
  if (remarks.length > 0 && request?.answer)
    return joinConsequences(describeAnswer(request), remarks);
  return describeRace(source);
}

/** @param parts the most important first */
export function joinConsequences(
  opening: PhraseOrString | null,
  parts: readonly Consequence[],
): PhraseOrString {
  const join = (some: readonly Consequence[]): PhraseOrString => {
    const sentences = some
      .toSorted((a, b) => (a.at === b.at ? 0 : a.at - b.at))
      .map(({ text }) => text);
    return phrase`${joinPhrases(opening ? [opening, ...sentences] : sentences, '. ')}.`;
  };
  const told: Consequence[] = [];
  for (const part of parts)
    if (
      told.length === 0 ||
      part.isRequired ||
      renderPhrase(join([...told, part])).split(' ').length <= MAX_WORDS
    )
      told.push(part);
  return join(told);
}

/** Says who won a slot in which several values were proposed. */
function describeRace({ snapshot, requests }: OutcomeSource): PhraseOrString | null {
  const { position } = getProtocolLabels(snapshot.protocol);
  for (const { slot, attempts } of requests) {
    const { chosen, proposed } = getSlotFacts(snapshot.facts, slot ?? -1);
    const [first] = chosen;
    const losers = [...new Set(proposed)].filter((one) => one !== first?.value && one !== NO_OP);
    if (!first || losers.length === 0 || (attempts.length > 0 && requests.length < 2)) continue;
    const [winner, lost] = [formatValue(first.value), formatList(losers.map(formatValue))];
    const won = `${winner} won ${position} ${slot}`;
    const later = requests.find(({ value, choice }) => choice && losers.includes(value));
    if (later?.choice)
      return phrase`${won}, where ${formatValue(later.value)} was proposed too. ${formatValue(later.value)} was then chosen in ${position} ${later.choice.slot}.`;
    return phrase`${won}; ${lost} lost because a majority accepted ${winner} first, at ${formatBallot(first.ballot)}.`;
  }
  return null;
}

/** The event that best says what came of a run without a fault: an answer, a new leader or a decision. */
function getResultEvent({ requests: [request], marks }: RunExplanation): number | undefined {
  if (request && Number.isFinite(request.endedAt)) return request.endedAt;
  return marks.findLast(({ kind }) => kind === 'lead')?.eventIndex;
}
