import { isDeepStrictEqual } from 'node:util';
import { summarizeEvent } from '#engine/narration/sentences/eventSummary';
import { narrateSummary } from '#engine/narration/sentences/narrator';
import type { Scenario } from '#engine/scenario/format/index';
import { createRun, type Run, type Snapshot } from '#engine/scenario/run';
import type { ClusterEvent, ClusterOutcome } from '#protocols/api/world';
import type { BasicRuleId } from '#protocols/basic/ruleDescriptions';
import type { MultiRuleId } from '#protocols/multi/ruleDescriptions';
import type { PmmcRuleId } from '#protocols/pmmc/ruleDescriptions';
import type { KvRuleId } from '#protocols/shared/kv/index';
import type { VocabularyName } from '#protocols/shared/vocabulary';
import { BASIC_CLAIMS } from './basic.testkit.ts';
import { BUG_CLAIMS } from './bugs.testkit.ts';
import { KV_CLAIMS } from './kv.testkit.ts';
import { MULTI_CLAIMS } from './multi.testkit.ts';
import { ObservedEvent } from './observedEvent.testkit.ts';
import { type ClaimPhrase, matchPhrases, type SentenceClaim } from './phrases.testkit.ts';
import { ACCEPTOR_CLAIMS } from './pmmc/acceptor.testkit.ts';
import { LEADER_CLAIMS } from './pmmc/leader.testkit.ts';
import { PHASE_CLAIMS } from './pmmc/phases.testkit.ts';
import { REPLICA_CLAIMS } from './pmmc/replica.testkit.ts';

type AnyRule = BasicRuleId | MultiRuleId | PmmcRuleId | KvRuleId;

const CLAIMS_BY_FILE = {
  basic: BASIC_CLAIMS,
  multi: MULTI_CLAIMS,
  'pmmc/replica': REPLICA_CLAIMS,
  'pmmc/leader': LEADER_CLAIMS,
  'pmmc/phases': PHASE_CLAIMS,
  'pmmc/acceptor': ACCEPTOR_CLAIMS,
  kv: KV_CLAIMS,
};

export const RULE_CLAIMS: Readonly<Record<AnyRule, SentenceClaim>> = Object.assign(
  {},
  ...Object.values(CLAIMS_BY_FILE),
);

function findFile(rule: AnyRule): string {
  const [name] = Object.entries(CLAIMS_BY_FILE).find(([, claims]) => rule in claims);
  return `src/testing/claims/${name}.testkit.ts`;
}

/**
 * Returns the rule's entry in `BUG_CLAIMS` if a bug is enabled, the sentence matches that entry,
 * and all its checks hold. Otherwise it returns undefined.
 */
function findTrueBugClaim(rule: AnyRule, sentence: string, seen: ObservedEvent) {
  const claim = seen.after.world.broken?.length ? BUG_CLAIMS[rule] : undefined;
  const heard = claim && matchPhrases(claim, sentence, seen.me, 'papers');
  return heard?.phrases.every(([, isSo]) => isSo(seen, heard.said)) ? claim : undefined;
}

/**
 * Checks that the sentences which describe fired protocol rules are true, and tracks which of the
 * expected phrases have been used.
 */
export class SentenceChecker {
  sentences = 0;
  private readonly said = new Set<ClaimPhrase>();
  private readonly wrong = new Map<string, string>();

  /**
   * The failures so far, each with one example sentence. A sentence fails if it is false or matches
   * no expected wording.
   */
  get falsehoods(): readonly string[] {
    return [...this.wrong].map(([what, example]) => `${what}, said as “${example}”`);
  }

  /** The expected phrases that no sentence has used so far. */
  get unsaid(): readonly string[] {
    return Object.entries(RULE_CLAIMS).flatMap(([rule, claim]) =>
      claim.flat().flatMap((phrase) => (this.said.has(phrase) ? [] : [`${rule} “${phrase[0]}”`])),
    );
  }

  /**
   * Applies an event to a snapshot, checks the sentences that describe the event, and returns the
   * next snapshot.
   */
  step(run: Run, before: Snapshot, event: ClusterEvent): Snapshot {
    const { state, record } = run.step(before, event);
    for (const ruleSentence of getRuleSentences(event, record, before, state))
      this.judge(ruleSentence);
    return state;
  }

  /**
   * Checks that one sentence is true, and that it makes the same claim in the DSLabs vocabulary as
   * in the vocabulary of the Paxos papers.
   */
  judge({ rule, sentence, inDslabs, seen }: RuleSentence): void {
    this.sentences++;
    const claim = findTrueBugClaim(rule, sentence, seen) ?? RULE_CLAIMS[rule];
    const heard = matchPhrases(claim, sentence, seen.me, 'papers');
    if (!heard)
      this.wrong.set(`No claim matches ${rule}. Add or reword one in ${findFile(rule)}`, sentence);
    if (!isDeepStrictEqual(matchPhrases(claim, inDslabs, seen.me, 'dslabs'), heard))
      this.wrong.set(`${rule} claims something else in the words of DSLabs`, inDslabs);
    for (const phrase of heard?.phrases ?? []) {
      const [template, isSo] = phrase;
      this.said.add(phrase);
      if (heard && !isSo(seen, heard.said)) this.wrong.set(`${rule} “${template}”`, sentence);
    }
  }
}

/**
 * The sentence that describes one fired protocol rule, in both vocabularies, and the event to check
 * it against.
 */
export interface RuleSentence {
  readonly rule: AnyRule;
  readonly sentence: string;
  readonly inDslabs: string;
  readonly seen: ObservedEvent;
}

function getRuleSentences(
  event: ClusterEvent,
  outcome: ClusterOutcome,
  before: Snapshot,
  after: Snapshot,
): readonly RuleSentence[] {
  const account = summarizeEvent(event, outcome, before, after);
  // Violations come first in the narration.
  const first = after.violations.length - before.violations.length;
  const textIn = (vocabulary: VocabularyName, i: number) =>
    narrateSummary(account, vocabulary).details[first + i]?.text ?? '';
  return outcome.explanations.map(({ rule, because }, i) => ({
    rule: rule as AnyRule,
    sentence: textIn('papers', i),
    inDslabs: textIn('dslabs', i),
    seen: Object.assign(new ObservedEvent(before, outcome, after, because), { event }),
  }));
}

/**
 * Runs a scenario to the end of its script, and returns the sentence for every protocol rule that
 * fired.
 */
export function collectRuleSentences(scenario: Scenario): readonly RuleSentence[] {
  const run = createRun(scenario);
  const lesson: RuleSentence[] = [];
  let snapshot = run.initial;
  for (
    let event = run.next(snapshot);
    event && !run.isFinished(snapshot);
    event = run.next(snapshot)
  ) {
    const { state, record } = run.step(snapshot, event);
    lesson.push(...getRuleSentences(event, record, snapshot, state));
    snapshot = state;
  }
  if (snapshot.cue.failure) throw new Error(`${scenario.title}: ${snapshot.cue.failure.message}`);
  return lesson;
}
