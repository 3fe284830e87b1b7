import * as v from 'valibot';
import { CHANGES, type Change } from '#coursework/practice/changes';
import {
  getChangeId,
  PROBLEM_KINDS,
  type Problem,
  type ProblemKind,
} from '#coursework/practice/problems';
import { deviceStorage } from '../../services/storage';

const KEY = 'practice';
const MAX_REMEMBERED_ANSWERS = 200;

const kindSchema = v.picklist(PROBLEM_KINDS);
const progressSchema = v.object({
  kind: kindSchema,
  /** The id of the last problem shown. */
  current: v.record(kindSchema, v.string()),
  scores: v.record(kindSchema, v.object({ right: v.number(), total: v.number() })),
  /** Only the first answer to a problem counts. */
  answered: v.array(v.string()),
  /** Whether the first answer to each change was right. Earlier releases kept only the score. */
  changes: v.optional(v.record(v.string(), v.boolean()), {}),
});

export type Progress = v.InferOutput<typeof progressSchema>;

/** Stands in for storage that is blocked or damaged. */
let latest: Progress = { kind: 'table', current: {}, scores: {}, answered: [], changes: {} };

/** Read afresh each time, because other tabs add to it. */
export function loadProgress(): Progress {
  try {
    return v.parse(progressSchema, JSON.parse(deviceStorage.read(KEY) ?? ''));
  } catch {
    return latest;
  }
}

function update(change: (saved: Progress) => Partial<Progress>): Progress {
  const saved = loadProgress();
  latest = { ...saved, ...change(saved) };
  deviceStorage.write(KEY, JSON.stringify(latest));
  return latest;
}

export const recordVisit = ({ kind, id }: Problem): Progress =>
  update(({ current }) => ({ kind, current: { ...current, [kind]: id } }));

export const recordAnswer = ({ kind, id }: Problem, isRight: boolean): Progress =>
  update(({ scores, answered, changes }) => {
    if (answered.includes(id) || id in changes) return {};
    const { right, total } = scores[kind] ?? { right: 0, total: 0 };
    return {
      scores: { ...scores, [kind]: { right: right + Number(isRight), total: total + 1 } },
      answered: [...answered, id].slice(-MAX_REMEMBERED_ANSWERS),
      changes: kind === 'change' ? { ...changes, [id]: isRight } : changes,
    };
  });

export const resetScore = (kind: ProblemKind): Progress =>
  update(({ scores: { [kind]: _, ...scores }, answered, changes }) => ({
    scores,
    answered: answered.filter((id) => !id.startsWith(kind)),
    changes: kind === 'change' ? {} : changes,
  }));

export type FirstAnswerResult = 'right' | 'missed' | 'unanswered' | 'unrecorded';

/** A change answered in an earlier release is `unrecorded`, unless the score shows it was right. */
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
