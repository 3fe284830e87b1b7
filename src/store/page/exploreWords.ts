import { PROPERTIES } from '../../check/properties/all';
import { goesBy } from '../../check/properties/known';
import type { Violation } from '../../check/properties/property';
import { PROTOCOLS } from '../../cluster/protocols';
import { type Said, say, saying, textOf } from '../../protocol/saying';
import { spaced } from '../../protocol/sentences';
import type { VocabularyName } from '../../protocol/vocabulary';
import { wrongRule } from '../../scenarios/bugLab';
import type { Finding, Progress } from '../../scenarios/explore/contract';
import { type ProofSize, warningOf } from '../../scenarios/explore/proofs';
import { describeCaveats, notReproducible, plural } from '../../scenarios/explore/scope';
import { isOfSearch, isStill } from '../../scenarios/explore/starts';
import { quotedTitles } from '../reading/wrongRules';
import type { Elsewhere, Question } from './exploring';

/** What a finding comes to, for a person. */
export interface Verdict {
  /** `bad`: broken; `proof`: all was seen; `open`: nothing was found, and not all was seen; `met`: what was searched for. */
  readonly tone: 'bad' | 'proof' | 'open' | 'met';
  readonly headline: string;
  /** What the verdict rests on. */
  readonly detail: string;
}

/** The same, before its text is made. */
type SaidVerdict = Pick<Verdict, 'tone'> & { readonly [P in 'headline' | 'detail']: Said };

/** Null while there is none yet. */
export function verdictOf(
  finding: Finding | null,
  question: Question,
  vocabulary: VocabularyName = 'papers',
): Verdict | null {
  const { priorViolation, bounds } = question;
  const said = priorViolation
    ? alreadyBroken(priorViolation)
    : finding && saidOf(finding, question);
  if (!said) return null;
  const caveats = finding ? describeCaveats(finding, bounds) : [];
  return {
    tone: said.tone,
    headline: textOf(said.headline, vocabulary),
    detail: [textOf(said.detail, vocabulary), ...caveats].join(' '),
  };
}

function alreadyBroken({ property, step }: Violation): SaidVerdict {
  return {
    tone: 'bad',
    headline: 'Safety is already broken.',
    detail: say`Nothing was searched. Event ${step} violates ${property}: “${saysOf(property)}”`,
  };
}

function saidOf(finding: Finding, question: Question): SaidVerdict {
  if (isStill(finding))
    return {
      tone: 'open',
      headline: `Nothing can happen from ${question.from}: nothing was tried.`,
      detail:
        'No message is under way there that would change anything, and these limits allow nothing else. This proves nothing.',
    };
  switch (finding.verdict) {
    case 'violation':
      return {
        tone: 'bad',
        headline: `Broken in ${steps(finding)}${finding.earlyExpiry ? ', with a wrong clock' : ''}.`,
        detail: say`${brokenWords(finding)} ${lengthWords(finding)}`,
      };
    case 'goal':
      return {
        tone: 'met',
        headline: `Found, in ${steps(finding)}.`,
        detail: lengthWords(finding),
      };
    case 'exhausted':
      if (question.goal !== null) return neverWords(finding, question);
      return finding.asIfRight ? idleWords(finding, question) : safeWords(finding, question);
    case 'bounded':
      return openWords(finding, question);
  }
}

/** What the states are that were seen, so that nobody takes them for more. */
function reachWords({ states }: Finding, { kind, size, bounds, covers, from }: Question): string {
  const all = states === 1 ? 'the only state' : `all ${count(states)} states`;
  const { crashes = 0 } = bounds;
  const faults =
    crashes === 0
      ? 'without crashes'
      : `with at most ${count(crashes)} ${crashes === 1 ? 'crash' : 'crashes'}`;
  const reach =
    kind === 'prove' && size
      ? `that can be reached with ${size.acceptors} acceptors and ${plural(size.proposers, 'proposer')}`
      : `that ${covers} can reach from ${from}`;
  return `${all} ${reach}, ${faults} and within the bounds and assumptions below`;
}

function brokenWords({ violated = '' }: Finding): Said {
  return say`No longer true: “${saysOf(violated)}” (${violated})`;
}

const steps = ({ run = [] }: Pick<Finding, 'run'>): string =>
  run.length === 1 ? '1 step' : `${run.length} steps`;

function lengthWords({ phase }: Finding): string {
  return phase === 'breadth'
    ? 'No run within these bounds is shorter.'
    : 'Found by random walks and shortened; there may be a shorter run.';
}

const quoted = ({ protocol, broken }: Question): Said => quotedTitles(protocol, broken);

/** A rule may be wrong, and never be asked for what it does wrong. */
function idleWords(finding: Finding, question: Question): SaidVerdict {
  return {
    tone: 'open',
    headline: say`${quoted(question)} made no difference from ${question.from} on.`,
    detail: say`In ${reachWords(finding, question)}, every server did what the right rules say: no proof of what the wrong one does.`,
  };
}

const idleNote = ({ asIfRight }: Finding, question: Question): Said =>
  asIfRight ? say` ${quoted(question)} made no difference.` : '';

/** What is wrong on purpose may need more than what was looked at. */
function notShown(question: Question): Said {
  const { broken, protocol } = question;
  if (broken.length === 0) return '';
  const rules = broken.length === 1 ? 'this rule is' : 'these rules are';
  const isUnsafe = broken.some((id) => wrongRule(protocol, id)?.breaks !== null);
  const why = isUnsafe
    ? 'A violation needs another starting point or wider bounds.'
    : 'That makes the cluster slow or stuck, and breaks no safety property.';
  return say` This although ${rules} wrong on purpose: ${quoted(question)}. ${why}`;
}

function safeWords(finding: Finding, question: Question): SaidVerdict {
  const { property, isPruned } = question;
  const reach = reachWords(finding, question);
  const headline = property
    ? `${property} holds in ${reach}.`
    : `${reach[0]?.toUpperCase()}${reach.slice(1)}, ${finding.states === 1 ? 'is' : 'are'} safe.`;
  return {
    tone: 'proof',
    headline,
    detail: say`${isPruned ? 'Nothing was left out but what lies beyond the states that it was not to go on from' : 'Nothing was left out'}: a proof for this starting point, these bounds and these assumptions only.${notShown(question)}`,
  };
}

function neverWords(finding: Finding, question: Question): SaidVerdict {
  return {
    tone: 'proof',
    headline: say`It never comes to that in ${reachWords(finding, question)}.`,
    detail: say`Another starting point or wider bounds may still lead there.${idleNote(finding, question)}`,
  };
}

function openWords(finding: Finding, question: Question): SaidVerdict {
  const { goal, kind, isKnown } = question;
  const nothing = isKnown ? 'No shorter way' : 'No violation';
  const what = goal === null ? nothing : 'Not found';
  const by = finding.boundedBy ? `Stopped by ${finding.boundedBy}` : 'Stopped before the end';
  return {
    tone: 'open',
    headline: say`${what} in ${count(finding.states)} states, up to ${finding.depth} steps deep.`,
    detail: say`${by}: no proof. ${kind === 'prove' ? 'A smaller size' : 'A search with fewer timers, rounds and faults'} may come to an end.${idleNote(finding, question)}`,
  };
}

/** "Searched from event 12: 12 345 states, 45 678 steps tried, 9 steps deep, 1.5 s." */
export function effortWords(
  { states, transitions, depth, seconds }: Progress,
  from: string,
): string {
  const tried = `${plural(states, 'state')}, ${count(transitions)} steps tried`;
  return `Searched from ${from}: ${tried}, ${count(depth)} steps deep, ${seconds.toFixed(1)}\u00a0s.`;
}

/** What a search is busy with. */
export function phaseWords(progress: Progress | null, from: string): string {
  if (progress === null) return `Starting from ${from} …`;
  return `From ${from}: ${progress.phase === 'walks' ? 'random walks …' : 'in all orders …'}`;
}

/** What would be proved of a cluster of this size, and what to expect. */
export function proofWords(size: ProofSize): { readonly what: string; readonly warning: string } {
  const { protocol, acceptors, proposers, rounds } = size;
  const who = proposers === 1 ? 'One server' : `${proposers} of ${acceptors} servers`;
  const { hasLeader, rolesApart } = PROTOCOLS[protocol];
  const does =
    hasLeader && !rolesApart
      ? `${proposers === 1 ? 'leads and has' : 'have led, one after the other, each with'} a command for slot 1`
      : `${proposers === 1 ? 'proposes a value' : 'propose a value each'} for ${hasLeader ? 'slot 1' : 'one instance'}`;
  const ballots =
    rolesApart && proposers === 1
      ? 'Nobody can preempt the only leader, so it uses one ballot.'
      : `No server uses more than ${plural(rounds, 'ballot')}.`;
  return {
    what: `${who} ${does}. ${ballots} Messages come in any order, or never.`,
    warning: warningOf(size) ?? '',
  };
}

/** What is offered when a search says nothing: why there, and what is on the button. */
export function elsewhereWords(
  elsewhere: Elsewhere,
  { broken, protocol, priorViolation }: Question,
): { readonly why: Said; readonly verb: string } {
  if (elsewhere.kind === 'story') {
    return {
      why: say`${quotedTitles(protocol, [elsewhere.rule])} has a story that ends with what it breaks.`,
      verb: 'Search in its story',
    };
  }
  const { words } = elsewhere.start;
  if (elsewhere.kind === 'beforeBreak') {
    const caveat =
      priorViolation && !isOfSearch(priorViolation.event)
        ? ` ${notReproducible(priorViolation.step)}`
        : '';
    return {
      why: `A search from ${words} looks for the shortest run that violates ${elsewhere.property}.${caveat}`,
      verb: 'Search from before the break',
    };
  }
  const does = broken.length > 0 ? 'what is wrong makes a difference' : 'something can happen';
  return { why: `From ${words} on, ${does}.`, verb: `Search from ${words}` };
}

/** The branch of a run that was found. */
export function nameOfFound({ verdict, violated = '' }: Finding, { goal }: Question): Said {
  if (verdict === 'violation') return say`Counterexample: ${saysOf(violated)}`;
  return say`Found: ${goal ?? ''}`;
}

/** Said when it is opened. */
export function openedWords(finding: Finding): string {
  const what = finding.verdict === 'violation' ? 'A counterexample' : 'Such a run';
  return `${what} in ${steps(finding)}, on a branch of its own: step through it.`;
}

function saysOf(property: string): Said {
  const known = PROPERTIES.find((one) => goesBy(one, property));
  return known ? saying(known.says) : property;
}

/** With thin spaces between thousands. */
export const count = (number: number): string => spaced(Math.round(number));
