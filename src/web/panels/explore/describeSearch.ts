import { formatQuotedBugTitles } from '#engine/narration/sentences/bugLabels';
import { summarizeViolation } from '#engine/narration/sentences/violationSummaries';
import { SAFETY_PROPERTIES } from '#engine/safety/properties/all';
import { findPropertyById, propertyHasName } from '#engine/safety/properties/lookup';
import { findBug } from '#engine/scenario/bugCatalogue';
import { getProofSizeWarning, type ProofClusterSize } from '#engine/scenario/explore/proofs';
import {
  describeCaveats,
  describeUnsearchableEvent,
  formatCountOrNone,
} from '#engine/scenario/explore/scope';
import { foundNoTransitions, isSearchableEvent } from '#engine/scenario/explore/startingPoints';
import type { SearchProgress, SearchResult } from '#engine/scenario/explore/types';
import {
  type PropertyKind,
  VIOLATION_TITLES,
  type Violation,
} from '#protocols/api/properties/property';
import { getInspector } from '#protocols/registry/inspectors';
import { type PhraseOrString, phrase, renderPhrase, toPhrase } from '#protocols/shared/phrase';
import { capitalize } from '#protocols/shared/protocolLabels';
import { formatThousands } from '#protocols/shared/ruleText';
import type { VocabularyName } from '#protocols/shared/vocabulary';
import type { AlternativeSearch, SearchQuery } from './exploreController';

/** A search result as shown to the user. */
export interface SearchSummary {
  /**
   * `bad`: safety is violated. `rule`: a rule is broken. `proof`: the search was exhaustive. `open`:
   * inconclusive. `met`: the goal was reached.
   */
  readonly tone: 'bad' | 'rule' | 'proof' | 'open' | 'met';
  readonly headline: string;
  /** The evidence for the headline. */
  readonly detail: string;
}

/** The same before rendering in a vocabulary. */
type SummaryPhrases = Pick<SearchSummary, 'tone'> & {
  readonly [P in 'headline' | 'detail']: PhraseOrString;
};

/** Null while there is none yet. */
export function summarizeSearchResult(
  result: SearchResult | null,
  query: SearchQuery,
  vocabulary: VocabularyName = 'papers',
): SearchSummary | null {
  const { priorViolation, bounds } = query;
  const phrases = priorViolation
    ? alreadyBroken(priorViolation)
    : result && getSummaryPhrases(result, query);
  if (!phrases) return null;
  const caveats = result ? describeCaveats(result, bounds) : [];
  return {
    tone: phrases.tone,
    headline: renderPhrase(phrases.headline, vocabulary),
    detail: [renderPhrase(phrases.detail, vocabulary), ...caveats].join(' '),
  };
}

const TONES: Readonly<Record<PropertyKind, SearchSummary['tone']>> = {
  outcome: 'bad',
  rule: 'rule',
};

function alreadyBroken(violation: Violation): SummaryPhrases {
  const { property, kind, step } = violation;
  return {
    tone: TONES[kind],
    headline: kind === 'outcome' ? 'Safety is already violated.' : 'A rule is already broken.',
    detail: phrase`Nothing was searched. At event ${step}, ${summarizeViolation(violation)}. ${describeRequirement(property)}`,
  };
}

function summarizeViolatingRun(result: SearchResult): SummaryPhrases {
  const { violation, violated = '', earlyExpiry } = result;
  const kind = violation?.kind ?? findPropertyById(violated)?.kind ?? 'rule';
  const what = violation ? phrase`In this run, ${summarizeViolation(violation)}. ` : '';
  return {
    tone: TONES[kind],
    headline: `${VIOLATION_TITLES[kind]} in ${steps(result)}${earlyExpiry ? ', with a wrong clock' : ''}.`,
    detail: phrase`${what}${describeRequirement(violation?.property ?? violated)} ${describeRunLength(result)}`,
  };
}

function getSummaryPhrases(result: SearchResult, query: SearchQuery): SummaryPhrases {
  if (foundNoTransitions(result))
    return {
      tone: 'open',
      headline: `Nothing can happen from ${query.from}: nothing was tried.`,
      detail:
        'No message in flight there would change anything, and these limits allow nothing else. This proves nothing.',
    };
  switch (result.verdict) {
    case 'violation':
      return summarizeViolatingRun(result);
    case 'goal':
      return {
        tone: 'met',
        headline: `Found, in ${steps(result)}.`,
        detail: describeRunLength(result),
      };
    case 'exhausted':
      if (query.goal !== null) return summarizeUnreachable(result, query);
      return result.asIfRight ? summarizeNoEffect(result, query) : summarizeSafe(result, query);
    case 'bounded':
      return summarizeInconclusive(result, query);
  }
}

/** States exactly what was covered, so that the result is not overinterpreted. */
function describeStateSpace(
  { states }: SearchResult,
  { kind, size, bounds, covers, from }: SearchQuery,
): string {
  const all = states === 1 ? 'the only state' : `all ${formatCount(states)} states`;
  const { crashes = 0 } = bounds;
  const faults =
    crashes === 0
      ? 'without crashes'
      : `with at most ${formatCount(crashes)} ${crashes === 1 ? 'crash' : 'crashes'}`;
  const reach =
    kind === 'prove' && size
      ? `that can be reached with ${size.acceptors} acceptors and ${formatCountOrNone(size.proposers, 'proposer')}`
      : `that ${covers} can reach from ${from}`;
  return `${all} ${reach}, ${faults} and within the bounds and assumptions below`;
}

function describeRequirement(property: string): PhraseOrString {
  return phrase`What must hold: “${describeProperty(property)}” (${property}).`;
}

const steps = ({ run = [] }: Pick<SearchResult, 'run'>): string =>
  run.length === 1 ? '1 step' : `${run.length} steps`;

function describeRunLength({ phase }: SearchResult): string {
  return phase === 'breadth'
    ? 'No run within these bounds is shorter.'
    : 'Found by random walks and shortened; there may be a shorter run.';
}

const quoted = ({ protocol, broken }: SearchQuery): PhraseOrString =>
  formatQuotedBugTitles(protocol, broken);

/** A bug may be enabled without ever being triggered. */
function summarizeNoEffect(result: SearchResult, query: SearchQuery): SummaryPhrases {
  return {
    tone: 'open',
    headline: phrase`${quoted(query)} made no difference from ${query.from} on.`,
    detail: phrase`In ${describeStateSpace(result, query)}, every server behaved like a correct one, so this proves nothing about the bug.`,
  };
}

const noEffectNote = ({ asIfRight }: SearchResult, query: SearchQuery): PhraseOrString =>
  asIfRight ? phrase` ${quoted(query)} made no difference.` : '';

/** Triggering a bug may need more than the bounds allowed. */
function describeUntriggeredBugs(query: SearchQuery): PhraseOrString {
  const { broken, protocol } = query;
  if (broken.length === 0) return '';
  const rules = broken.length === 1 ? 'this bug is' : 'these bugs are';
  const isUnsafe = broken.some((id) => findBug(protocol, id)?.breaks !== null);
  const unsafe = query.isHarmOnly
    ? 'Another starting point or wider bounds may still lead to harm.'
    : 'A violation needs another starting point or wider bounds.';
  const why = isUnsafe
    ? unsafe
    : 'That makes the cluster slow or stuck, and breaks no safety rule.';
  return phrase` This holds although ${rules} enabled: ${quoted(query)}. ${why}`;
}

function summarizeSafe(result: SearchResult, query: SearchQuery): SummaryPhrases {
  const { property, isPruned, isHarmOnly } = query;
  const reach = describeStateSpace(result, query);
  const safe = isHarmOnly
    ? `No harm in ${reach}.`
    : `${capitalize(reach)}, ${result.states === 1 ? 'is' : 'are'} safe.`;
  const headline = property ? `${property} holds in ${reach}.` : safe;
  return {
    tone: 'proof',
    headline,
    detail: phrase`${isPruned ? 'Nothing was left out except beyond the pruned states' : 'Nothing was left out'}: a proof for this starting point, these bounds and these assumptions only.${describeUntriggeredBugs(query)}`,
  };
}

function summarizeUnreachable(result: SearchResult, query: SearchQuery): SummaryPhrases {
  return {
    tone: 'proof',
    headline: phrase`The condition never holds in ${describeStateSpace(result, query)}.`,
    detail: phrase`Another starting point or wider bounds may still lead there.${noEffectNote(result, query)}`,
  };
}

function summarizeInconclusive(result: SearchResult, query: SearchQuery): SummaryPhrases {
  const { goal, kind, isKnown, isHarmOnly } = query;
  const unseen = isHarmOnly ? 'No harm found' : 'No violation';
  const nothing = isKnown ? 'No shorter way' : unseen;
  const what = goal === null ? nothing : 'Not found';
  const by = result.boundedBy ? `Stopped by ${result.boundedBy}` : 'Stopped before the end';
  // The bug may well matter in the states that were not reached.
  const untriggered = result.asIfRight
    ? phrase` The search stopped before it triggered ${quoted(query)}.`
    : '';
  return {
    tone: 'open',
    headline: phrase`${what} in ${formatCount(result.states)} states, up to ${result.depth} steps deep.`,
    detail: phrase`${by}: no proof. ${kind === 'prove' ? 'A smaller size' : 'A search with fewer timers, rounds and faults'} may finish.${untriggered}`,
  };
}

/** "Searched from event 12: 12 345 states, 45 678 steps tried, 9 steps deep, 1.5 s." */
export function formatSearchStats(
  { states, transitions, depth, seconds }: SearchProgress,
  from: string,
): string {
  const tried = `${formatCountOrNone(states, 'state')}, ${formatCount(transitions)} steps tried`;
  return `Searched from ${from}: ${tried}, ${formatCount(depth)} steps deep, ${seconds.toFixed(1)}\u00a0s.`;
}

export function describeSearchPhase(progress: SearchProgress | null, from: string): string {
  if (progress === null) return `Starting from ${from} …`;
  return `From ${from}: ${progress.phase === 'walks' ? 'random walks …' : 'in all orders …'}`;
}

/** Describes what would be proved, and warns if the search is unlikely to finish. */
export function describeProofSize(size: ProofClusterSize): {
  readonly what: string;
  readonly warning: string;
} {
  return {
    what: `${getInspector(size.protocol).describeExhaustiveCheck(size)} Messages arrive in any order, or never.`,
    warning: getProofSizeWarning(size) ?? '',
  };
}

/** The explanation and button label offered after an uninformative search. */
export function describeAlternativeSearch(
  alternative: AlternativeSearch,
  { broken, priorViolation }: SearchQuery,
): { readonly why: string; readonly verb: string } {
  const { label } = alternative.start;
  if (alternative.kind === 'beforeBreak') {
    const caveat =
      priorViolation && !isSearchableEvent(priorViolation.event)
        ? ` ${describeUnsearchableEvent(priorViolation.step)}`
        : '';
    return {
      why: `A search from ${label} looks for the shortest run that violates ${alternative.property}.${caveat}`,
      verb: 'Search from before the break',
    };
  }
  const does = broken.length > 0 ? 'the bug makes a difference' : 'something can happen';
  return { why: `From ${label} on, ${does}.`, verb: `Search from ${label}` };
}

export function getFoundBranchName(
  { verdict, violation, violated = '' }: SearchResult,
  { goal }: SearchQuery,
): PhraseOrString {
  if (verdict === 'violation')
    return phrase`Counterexample: ${describeProperty(violation?.property ?? violated)}`;
  return phrase`Found: ${goal ?? ''}`;
}

/** The notice shown when a found run is opened. */
export function describeOpenedRun(result: SearchResult): string {
  const what = result.verdict === 'violation' ? 'A counterexample' : 'Such a run';
  return `${what} in ${steps(result)}, on a new branch: step through it.`;
}

function describeProperty(property: string): PhraseOrString {
  const known = SAFETY_PROPERTIES.find((one) => propertyHasName(one, property));
  return known ? toPhrase(known.says) : property;
}

/** Separates thousands with thin spaces. */
export const formatCount = (number: number): string => formatThousands(Math.round(number));
