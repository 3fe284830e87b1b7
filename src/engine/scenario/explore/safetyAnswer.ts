import type { BugHarm } from '#protocols/shared/bug';
import { getMainHarm } from '../../safety/mainViolation.ts';
import { assumesClocks } from '../../safety/properties/lookup.ts';
import { type BugCard, findBug, lacksSetting } from '../bugCatalogue.ts';
import { getBugLessonId } from '../bugLesson.ts';
import type { ClusterSettings, Scenario } from '../format/index.ts';
import { findLapse, type Lapse } from '../lapse.ts';
import { type ReplayedEvent, replayRunPath } from '../sharing/replay.ts';
import { createLadder, type LadderSearch } from './ladder.ts';
import { advance, hasHarm, playUntilHarm, type RunPoint } from './runPoint.ts';
import type { ExploreRequest, SearchResult, SearchTarget } from './types.ts';

/** A run that breaks a protocol rule or reaches a wrong outcome, such as two chosen values. */
export interface Counterexample extends RunPoint {
  /** The search that found this run, or null if the run is the lesson that demonstrates a bug. */
  readonly search: LadderSearch | null;
  readonly lapse: Lapse | null;
}

function toCounterexample(point: RunPoint, search: LadderSearch | null): Counterexample {
  const harm = getMainHarm(point.snapshot.violations);
  const steps = harm ? [...replayRunPath(point.run, point.path)] : [];
  const lapse = harm && findLapse(point.run, (step) => steps[step - 1] as ReplayedEvent, harm);
  return { ...point, search, lapse };
}

export interface FinishedSearch {
  readonly search: LadderSearch;
  readonly states: number;
  /**
   * How the search ended. `harm` means that it found a wrong outcome, `exhausted` that it tried
   * every order without finding one, and `cutOff` that it reached a limit first.
   */
  readonly ending: 'exhausted' | 'cutOff' | 'harm';
}

/**
 * The result of the *Is it still safe?* check, which searches for violations under the user's
 * settings and bugs.
 */
export interface SafetyAnswer {
  /**
   * The kind of damage that the counterexample shows. Without a counterexample, it is the kind that
   * the single enabled bug declares, or one of these:
   * - `correct`: no bug is enabled.
   * - `noEffect`: every enabled bug needs a setting that is off.
   * - `unknown`: several bugs are enabled, and no run with all of them shows a violation.
   */
  readonly verdict: BugHarm | 'correct' | 'noEffect' | 'unknown';
  /** The enabled bugs that can have an effect. */
  readonly bugs: readonly BugCard[];
  readonly counterexample: Counterexample | null;
  readonly searched: readonly FinishedSearch[];
}

/** The callbacks that `answerIsItSafe` uses to load lessons, run searches and report progress. */
export interface SafetyTools {
  /** Loads the scenario that demonstrates a bug. Resolves to null if it cannot be loaded. */
  loadLesson(id: string): Promise<Scenario | null>;
  explore(request: ExploreRequest): Promise<SearchResult>;
  /** Called before each search, with the total number of searches and the answer so far. */
  onSearch(search: LadderSearch, count: number, soFar: SafetyAnswer): void;
}

/**
 * Answers "Is it still safe?" for a cluster's settings. It first plays the lessons of the enabled
 * bugs. It then runs a fixed sequence of searches, and stops when one finds a wrong outcome in
 * fewer events than any run so far.
 * @param own the user's own run, which is searched first, or null if nothing can happen in it
 */
export async function answerIsItSafe(
  cluster: ClusterSettings,
  own: RunPoint | null,
  tools: SafetyTools,
): Promise<SafetyAnswer> {
  const enabled = cluster.broken.flatMap((id) => findBug(cluster.protocol, id) ?? []);
  const bugs = enabled.filter((bug) => !lacksSetting(bug, cluster));
  if (bugs.length === 0 && enabled.length > 0)
    return { verdict: 'noEffect', bugs, counterexample: null, searched: [] };
  let answer = toAnswer(bugs, await playLessons(cluster, bugs, tools), []);
  const ladder = createLadder(cluster, own && isWorthSearching(own, bugs) ? own : null);
  for (const search of ladder) {
    tools.onSearch(search, ladder.length, answer);
    const { found, ...finished } = await runSearch(search, answer, tools);
    const best = chooseBest([answer.counterexample, found]);
    answer = toAnswer(bugs, best, [...answer.searched, finished]);
    if (best === found && finished.ending === 'harm') break;
  }
  return answer;
}

function toAnswer(
  bugs: readonly BugCard[],
  best: Counterexample | null,
  searched: readonly FinishedSearch[],
): SafetyAnswer {
  const declared = bugs.length > 1 ? 'unknown' : (bugs[0]?.harm ?? 'correct');
  if (best && hasHarm(best)) return { verdict: 'safety', bugs, counterexample: best, searched };
  // An unsafe bug stays unsafe if its lesson cannot be loaded.
  const counterexample = declared === 'safety' ? null : best;
  return { verdict: counterexample ? 'rule' : declared, bugs, counterexample, searched };
}

/**
 * Returns the best counterexample among the runs that have a violation. A wrong outcome is better
 * than a mere broken rule, and then a shorter run is better. The first run wins a tie.
 */
function chooseBest(runs: readonly (Counterexample | null)[]): Counterexample | null {
  const [best = null] = runs
    .flatMap((run) => (run?.snapshot.violations.length ? run : []))
    .sort((a, b) => Number(hasHarm(b)) - Number(hasHarm(a)) || a.path.length - b.path.length);
  return best;
}

/**
 * Plays the lesson of each bug that can cause a violation, and returns the best counterexample
 * among them. Each lesson is played with all the enabled bugs, because one bug can mask another.
 */
async function playLessons(
  { protocol, broken }: ClusterSettings,
  bugs: readonly BugCard[],
  { loadLesson }: SafetyTools,
): Promise<Counterexample | null> {
  const violating = bugs.filter(({ harm }) => harm !== 'progress');
  const lessons = await Promise.all(
    violating.map(({ id }) => loadLesson(getBugLessonId(protocol, id))),
  );
  const play = (lesson: Scenario): Counterexample =>
    toCounterexample(playUntilHarm({ ...lesson, cluster: { ...lesson.cluster, broken } }), null);
  return chooseBest(lessons.map((lesson) => lesson && play(lesson)));
}

/**
 * Whether to search from the user's own run. This is true if the run has no violation yet, or if an
 * enabled bug has broken a rule without causing a wrong outcome so far. A violation with another
 * cause, such as a lost disk, says nothing about the protocol.
 */
function isWorthSearching(own: RunPoint, bugs: readonly BugCard[]): boolean {
  const violated = own.snapshot.violations.map(({ property }) => property);
  const isByBug = bugs.some(({ breaks }) => breaks !== null && violated.includes(breaks));
  return violated.length === 0 || (isByBug && !hasHarm(own));
}

/**
 * Whether the run violates a property that assumes correct clocks, and no enabled bug accounts for
 * that. This can happen because a search fires timers in any order, and because the user may have
 * fired a timer early.
 */
const needsWrongClock = ({ snapshot }: RunPoint, bugs: readonly BugCard[]): boolean =>
  snapshot.violations.some(
    ({ property }) => assumesClocks(property) && !bugs.some(({ breaks }) => breaks === property),
  );

/**
 * Runs one search and reports how it ended. It looks for any violation until a broken rule is
 * known, and from then on only for a wrong outcome, such as two chosen values.
 */
async function runSearch(
  search: LadderSearch,
  { counterexample, bugs }: SafetyAnswer,
  { explore }: SafetyTools,
): Promise<FinishedSearch & { readonly found: Counterexample | null }> {
  const { from, bounds, walks } = search;
  if (hasHarm(from))
    return { search, states: 1, ending: 'harm', found: toCounterexample(from, search) };

  async function searchFor(aim: SearchTarget) {
    const start = { scenario: from.run.scenario, snapshot: from.snapshot };
    const result = await explore({ ...start, bounds, walks, aim, shortest: true });
    return { ...result, end: (result.run ?? []).reduce(advance, from) };
  }

  const isRuleBroken = counterexample !== null || from.snapshot.violations.length > 0;
  const first = isRuleBroken ? null : await searchFor({ kind: 'violation' });
  const isSettled = first !== null && (!first.run || hasHarm(first.end));
  const last = isSettled ? first : await searchFor({ kind: 'violation', harmOnly: true });
  const end = last.run ? last.end : (first?.end ?? from);
  const found = needsWrongClock(end, bugs) ? null : toCounterexample(end, search);
  const harmless = last.verdict === 'exhausted' ? 'exhausted' : 'cutOff';
  return {
    search,
    states: last.states,
    ending: found && hasHarm(found) ? 'harm' : harmless,
    found,
  };
}
