import { type PhraseOrString, phrase, renderPhrase } from '../../paxos/phrase';
import type { VocabularyName } from '../../paxos/vocabulary';
import { findHighestVote, isAdopted } from '../facts/adoptionFacts';
import { isNotableForgetting } from '../facts/minFacts';
import type { RunSource } from '../facts/recentEvents';
import { isUndecided } from '../facts/slotFacts';
import type { MilestonePart } from '../stops/milestoneParts';
import type { Milestone } from '../stops/milestones';
import { summarizeEvent } from './eventSummary';
import { describeFact } from './factWords';
import { getWording, isInMinority, type Wording } from './milestoneWords';
import { countArticles } from './nameValue';
import { describeSummaryItem } from './narrator';
import { toSentence } from './toSentence';

/** A second part is left out if it would make the sentence longer than this. A no-op counts as one word. */
const MAX_WORDS = 14;

/** The caption is read on every change of the session's state. */
const CAPTIONS = new WeakMap<Milestone, PhraseOrString>();

/** One short sentence on a milestone's most important part, and on a second one if that fits. */
export function describeMilestone(milestone: Milestone, vocabulary: VocabularyName): string {
  const caption = CAPTIONS.get(milestone) ?? describeParts(milestone.parts);
  CAPTIONS.set(milestone, caption);
  return renderPhrase(caption, vocabulary);
}

/** The caption for the start of a phase 2 whose proposer has heard of votes for different values; otherwise null. */
export function describeHighestVote(
  { eventIndex, parts }: Milestone,
  source: RunSource,
): string | null {
  const fact = parts[0]?.kind === 'accept' ? findHighestVote(source, eventIndex) : null;
  return fact && `${renderPhrase(describeFact(fact, source.snapshot.protocol))}.`;
}

const countWords = (text: PhraseOrString): number => renderPhrase(text).split(' ').length;

function describeParts(parts: readonly MilestonePart[]): PhraseOrString {
  const main = findMainPart(parts);
  const first = getWording(main, parts);
  if (!first) return describeEvent(main);
  // A routine forgetting is plain from the log.
  const others = parts.filter((part) => part !== main && part.kind !== 'min');
  const pair = others
    .flatMap((part) => join(first, getWording(part, parts), part.kind === main.kind) ?? [])
    .find((text) => countWords(text) - countArticles(text) <= MAX_WORDS);
  return toSentence(pair ?? first.full);
}

/** A hole is bigger news than the decision that leaves it, and a notable forgetting than a routine phase. */
export function findMainPart(parts: readonly MilestonePart[]): MilestonePart {
  const first = parts[0] as MilestonePart;
  const hole = parts.find(({ kind, step }) => kind === 'hole' && step === first.step);
  // Below an earlier decision, the hole has been told already.
  const isNewHole = hole && isUndecided(first.step.before, (first.slot ?? 0) + 1);
  if (first.kind === 'decided' && isNewHole) return hole;
  if (isInMinority(parts)) return first;
  const isRoutine = ({ kind, step, slot = -1 }: MilestonePart): boolean =>
    kind === 'min' || kind === 'prepare' || (kind === 'accept' && !isAdopted(step.outcome, slot));
  const isNews = ({ kind, step, slot = 0 }: MilestonePart): boolean =>
    kind === 'min' && isNotableForgetting(step, slot);
  return (parts.every(isRoutine) && parts.find(isNews)) || first;
}

/** Null if either part needs a sentence of its own. */
function join(first: Wording, second: Wording | null, areAlike: boolean): PhraseOrString | null {
  if (!first.brief || !second?.brief) return null;
  const hasSameSubject = first.subject !== undefined && first.subject === second.subject;
  const rest = (areAlike && first.object && second.object) || second.predicate;
  if (hasSameSubject && rest) return phrase`${first.brief} and ${rest}`;
  return phrase`${first.brief}, and ${second.brief}`;
}

/** The event's own sentence, for what is not a step of a round. */
function describeEvent({ step }: MilestonePart): PhraseOrString {
  const { event, outcome, before, after } = step;
  return describeSummaryItem(summarizeEvent(event, outcome, before, after).headline);
}
