import * as v from 'valibot';
import { CHANGES, type Change } from '#coursework/practice/changes';
import {
  getChangeId,
  getProblemKey,
  PROBLEM_KINDS,
  type Problem,
  type ProblemKind,
} from '#coursework/practice/problems';
import { createStoredText } from '../../services/storage.ts';

const stored = createStoredText('practice');

const kindSchema = v.picklist(PROBLEM_KINDS);
const resultsSchema = v.object({
  /** The id of the last problem shown, for each kind of problem. */
  current: v.record(kindSchema, v.string()),
  scores: v.record(kindSchema, v.object({ right: v.number(), total: v.number() })),
  /** The ids of the problems that have been answered. Only the first answer to a problem counts. */
  answered: v.array(v.string()),
  /**
   * The keys of the vote-table problems that the student answered correctly at the first try, but
   * has not justified yet.
   */
  unproved: v.optional(v.array(v.string()), []),
  /**
   * Whether the first answer to each "Is this change safe?" problem was right. Earlier releases
   * stored only the total score.
   */
  changes: v.optional(v.record(v.string(), v.boolean()), {}),
});
const progressSchema = v.object({
  kind: kindSchema,
  ...resultsSchema.entries,
  /**
   * The results that *Start over* last erased for each kind of problem, kept so that it can be
   * undone.
   */
  erased: v.optional(v.record(kindSchema, resultsSchema), {}),
});

type Results = v.InferOutput<typeof resultsSchema>;
export type Progress = v.InferOutput<typeof progressSchema>;

const NO_RESULTS: Results = { current: {}, scores: {}, answered: [], unproved: [], changes: {} };

/**
 * Reads the student's practice progress from storage. It is not cached, because other browser tabs
 * can add to it.
 */
export function loadProgress(): Progress {
  try {
    return v.parse(progressSchema, JSON.parse(stored.read()));
  } catch {
    return { kind: 'table', ...NO_RESULTS, erased: {} };
  }
}

function update(change: (saved: Progress) => Partial<Progress>): Progress {
  const saved = loadProgress();
  stored.write(JSON.stringify({ ...saved, ...change(saved) }));
  return loadProgress();
}

export const recordVisit = ({ kind, id }: Problem): Progress =>
  update(({ current }) => ({ kind, current: { ...current, [kind]: id } }));

/**
 * Adds an answer to the score, if it is the first answer to that problem. A right answer about a
 * table of votes earns its point only later, in `recordProof`.
 */
export const recordAnswer = ({ kind, id }: Problem, isRight: boolean): Progress =>
  update(({ scores, answered, unproved, changes }) => {
    const key = getProblemKey(id);
    if (answered.map(getProblemKey).includes(key) || id in changes) return {};
    const { right, total } = scores[kind] ?? { right: 0, total: 0 };
    const needsProof = isRight && kind === 'table';
    const points = Number(isRight && !needsProof);
    return {
      scores: { ...scores, [kind]: { right: right + points, total: total + 1 } },
      answered: [...answered, id],
      unproved: needsProof ? [...unproved, key] : unproved,
      changes: kind === 'change' ? { ...changes, [id]: isRight } : changes,
    };
  });

/**
 * Awards the point for a vote-table problem if the student justified their answer correctly. Only
 * the first justification of a correct first answer counts. Being shown the explanation earns no
 * point.
 */
export const recordProof = ({ id }: Problem, isRight: boolean): Progress =>
  update(({ scores, unproved }) => {
    const key = getProblemKey(id);
    if (!scores.table || !unproved.includes(key)) return {};
    const table = { ...scores.table, right: scores.table.right + Number(isRight) };
    return { scores: { ...scores, table }, unproved: unproved.filter((one) => one !== key) };
  });

/**
 * Returns the score to display for a kind of problem. If the current problem was answered correctly
 * but not yet justified, it is left out of the total, because it has no point yet and would look
 * like a miss.
 */
export function getShownScore(
  { scores, unproved }: Progress,
  kind: ProblemKind,
  problem: Problem | null,
): Progress['scores'][ProblemKind] {
  const score = scores[kind];
  if (!score || !problem || !unproved.includes(getProblemKey(problem.id))) return score;
  return score.total > 1 ? { ...score, total: score.total - 1 } : undefined;
}

/**
 * Returns a copy of `results` in which the results for one kind of problem are replaced by those in
 * `source`.
 */
function replaceKind(results: Results, kind: ProblemKind, source: Results): Results {
  const isOfKind = (id: string): boolean => id.startsWith(kind);
  const others = results.answered.filter((id) => !isOfKind(id));
  return {
    current: { ...results.current, [kind]: source.current[kind] },
    scores: { ...results.scores, [kind]: source.scores[kind] },
    answered: [...others, ...source.answered.filter(isOfKind)],
    unproved: (kind === 'table' ? source : results).unproved,
    changes: (kind === 'change' ? source : results).changes,
  };
}

export const resetScore = (kind: ProblemKind): Progress =>
  update((saved) => {
    // Another tab may have erased it already.
    if (!saved.scores[kind]) return {};
    const erased = { ...saved.erased, [kind]: replaceKind(NO_RESULTS, kind, saved) };
    return { ...replaceKind(saved, kind, NO_RESULTS), erased };
  });

/**
 * Returns the results that the student erased by starting over with one kind of problem, so that
 * *Undo starting over* can restore them. Returns undefined if the student has answered a problem of
 * that kind since then, because restoring them could count the same problem twice.
 */
export const findErasedResults = (progress: Progress, kind: ProblemKind): Results | undefined =>
  progress.scores[kind] ? undefined : progress.erased[kind];

export const restoreScore = (kind: ProblemKind): Progress =>
  update((saved) => replaceKind(saved, kind, findErasedResults(saved, kind) ?? saved));

export type FirstAnswerResult = 'right' | 'missed' | 'unanswered' | 'unrecorded';

/**
 * Groups the "Is this change safe?" problems by the result of their first answer. Earlier releases
 * stored only the score, so a problem answered there is `unrecorded`, unless the score proves that
 * it was right.
 */
export function getChangesByResult(progress: Progress): Record<FirstAnswerResult, Change[]> {
  const { scores, answered, changes } = progress;
  const { right = 0, total = 0 } = scores.change ?? {};
  const knownMisses = Object.values(changes).filter((isRight) => !isRight).length;
  function getResult(id: string): FirstAnswerResult {
    if (id in changes) return changes[id] ? 'right' : 'missed';
    if (!answered.includes(id)) return 'unanswered';
    return total - right > knownMisses ? 'unrecorded' : 'right';
  }
  const groups: Record<FirstAnswerResult, Change[]> = {
    right: [],
    missed: [],
    unanswered: [],
    unrecorded: [],
  };
  for (const change of CHANGES) groups[getResult(getChangeId(change))].push(change);
  return groups;
}
