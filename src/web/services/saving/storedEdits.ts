/*
 * Serializes the user's edits to a lesson. They are stored with the lesson's run, because edits and
 * actions share one undo history, in which their order must be kept.
 */

import * as v from 'valibot';
import { adoptLesson, type CopiedStop, copyLesson } from '#engine/history/copyLesson';
import { type DraftStop, getDraftForBranch, type LessonDraft } from '#engine/history/lessonDraft';
import type { UndoStep } from '#engine/history/undoHistory';
import type { Session } from '#engine/session/session';

const position = { eventIndex: v.number(), order: v.number() };

/** The schema of a stored slide or question, in the form that the lesson editor uses. */
export const stopSchema = v.custom<DraftStop>((stop) =>
  v.is(
    v.union([
      v.object({ ...position, text: v.string() }),
      v.object({ ...position, question: v.string(), options: v.array(v.string()) }),
    ]),
    stop,
  ),
);

const copiedStopSchema = v.object({ stop: stopSchema, branch: v.number() });
const headingEntries = {
  title: v.nullable(v.string()),
  summary: v.nullable(v.string()),
  log: v.exactOptional(v.boolean()),
};

/**
 * The schema of a stored redo step for a lesson edit. It is saved with the run's branches, in the
 * same list as the redo steps for actions.
 */
export const undoneEditSchema = v.object({
  kind: v.literal('undoneEdit'),
  lesson: v.nullable(v.object({ ...headingEntries, stops: v.array(copiedStopSchema) })),
  eventIndex: v.number(),
  description: v.string(),
});

/**
 * The schema of one stored version of a lesson's edits. Its `stops` (slides and questions) are
 * indexes into a list that all versions share.
 */
const lessonSchema = v.object({ ...headingEntries, stops: v.array(v.number()) });

export const storedEditsSchema = v.object({
  stops: v.array(copiedStopSchema),
  lesson: lessonSchema,
  steps: v.array(
    v.object({
      before: lessonSchema,
      actionsSince: v.number(),
      eventIndex: v.number(),
      description: v.string(),
    }),
  ),
});

export type StoredEdits = v.InferOutput<typeof storedEditsSchema>;

/**
 * Serializes the user's lesson edits and their undo steps for storage. Returns undefined if the
 * user has written nothing for this run.
 * @param maxSteps the maximum number of undo steps for edits to store. An edit's undo step is also
 *   left out if more than this many actions on the run came after it.
 */
export function encodeEdits(session: Session, maxSteps = Infinity): StoredEdits | undefined {
  const lesson = session.draft.getState();
  if (!lesson) return undefined;
  const [branches, shown] = [session.branches.readAll(), session.record.getCaptionedBranch()];
  const all: CopiedStop[] = [];
  const indexes = new Map<string, number>();
  function findIndex(stop: CopiedStop): number {
    const text = JSON.stringify(stop);
    if (!indexes.has(text)) indexes.set(text, all.push(stop) - 1);
    return indexes.get(text) as number;
  }
  function encodeLesson(draft: LessonDraft | null): StoredEdits['lesson'] {
    const copy = copyLesson(getDraftForBranch(draft, shown), branches);
    return { ...copy, stops: copy.stops.map(findIndex) };
  }
  const steps: StoredEdits['steps'] = [];
  let actionsSince = 0;
  for (const step of session.getHistory().steps.undo.toReversed()) {
    if (step.kind !== 'edit') actionsSince++;
    else if (steps.length < maxSteps && actionsSince <= maxSteps) {
      const { eventIndex, description } = step;
      steps.unshift({ before: encodeLesson(step.lesson), actionsSince, eventIndex, description });
    }
  }
  return { steps, lesson: encodeLesson(lesson), stops: all };
}

/**
 * Restores stored lesson edits and their undo steps into the open run. The run's branches and the
 * undo steps for its actions must already have been restored.
 */
export function loadStoredEdits(session: Session, stored: StoredEdits): void {
  const [branches, { run }] = [session.branches.readAll(), session.record.getCurrentRun()];
  function decodeLesson(lesson: StoredEdits['lesson']): LessonDraft {
    const stops = lesson.stops.flatMap((index) => stored.stops[index] ?? []);
    return adoptLesson({ ...lesson, stops }, run, branches);
  }
  const listEditsBefore = (actionCount: number): readonly UndoStep[] =>
    stored.steps
      .filter(({ actionsSince }) => actionsSince === actionCount)
      .map(({ before, eventIndex, description }) => ({
        kind: 'edit',
        lesson: decodeLesson(before),
        eventIndex,
        description,
      }));
  const actions = session.getHistory().steps.undo;
  const steps = actions.flatMap((action, i) => [...listEditsBefore(actions.length - i), action]);
  session.loadEdits(decodeLesson(stored.lesson), [...steps, ...listEditsBefore(0)]);
}
