import { getSlotFacts } from '../../check/recordFacts';
import { formatBallot } from '../../paxos/ballot';
import { joinPhrases, type PhraseOrString, phrase, renderPhrase } from '../../paxos/phrase';
import { formatList, formatValue } from '../../paxos/ruleText';
import { NO_OP } from '../../paxos/value';
import { explainRun, type RunExplanation } from '../explanation/explainRun';
import type { CurrentBranchReader } from '../session';
import type { SessionState } from '../state';
import { type Consequence, findConsequences, type OutcomeSource } from './consequences';
import { describeActions } from './describeActions';
import { getProtocolLabels } from './protocolLabels';

/** A further consequence is left out if it would make the caption longer than this. */
const MAX_WORDS = 28;

/** The caption is read on every change of the session's state. */
const OUTCOMES = new WeakMap<RunExplanation, { readonly text: PhraseOrString | null }>();

/** What the user did and what came of it. Null for a run without a fault or a race, or with a new violation. */
export function describeRestingRun(
  state: SessionState,
  records: CurrentBranchReader,
): PhraseOrString | null {
  const { trace, eventIndex, snapshot } = state;
  const explanation = explainRun({ trace, records, eventIndex, snapshot });
  if (snapshot.violations.some(({ step }) => step >= explanation.firstStep)) return null;
  const known = OUTCOMES.get(explanation);
  if (known) return known.text;
  const { run } = records.getCurrentRun();
  const source = { ...explanation, trace, records, eventIndex, snapshot, run };
  const text = describeFaults(source) ?? describeRace(source);
  OUTCOMES.set(explanation, { text });
  return text;
}

function describeFaults(source: OutcomeSource): PhraseOrString | null {
  const actions = describeActions(source, source.records, source.snapshot);
  if (actions === null) return null;
  const tell = (parts: readonly Consequence[]): PhraseOrString => {
    const sentences = parts.toSorted((a, b) => a.at - b.at).map(({ text }) => text);
    return phrase`${joinPhrases([actions, ...sentences], '. ')}.`;
  };
  const told: Consequence[] = [];
  for (const part of findConsequences(source))
    if (told.length === 0 || renderPhrase(tell([...told, part])).split(' ').length <= MAX_WORDS)
      told.push(part);
  return tell(told);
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
export function getResultEvent({ requests: [request], marks }: RunExplanation): number | undefined {
  if (request && Number.isFinite(request.endedAt)) return request.endedAt;
  return marks.findLast(({ kind }) => kind === 'lead')?.eventIndex;
}
