/* The edits of a lesson are stored with their run, in whose history each has its place among the actions. */

import * as v from 'valibot';
import {
  type DraftStop,
  type Edit,
  getDraftForBranch,
  isDraftQuestion,
  type LessonDraft,
} from '#engine/history/lessonDraft';
import type { UndoStep } from '#engine/history/undoHistory';
import type { Session } from '#engine/session/session';

const position = { eventIndex: v.number(), order: v.number() };

/** A slide or a question, as the editor holds it. */
export const stopSchema = v.custom<DraftStop>((stop) =>
  v.is(
    v.union([
      v.object({ ...position, text: v.string() }),
      v.object({ ...position, question: v.string(), options: v.array(v.string()) }),
    ]),
    stop,
  ),
);

/** An event of a branch. A snapshot's id would not outlast a reload. */
const place = { branch: v.number(), eventIndex: v.number() };
const lessonSchema = v.object({
  title: v.nullable(v.string()),
  summary: v.nullable(v.string()),
  log: v.exactOptional(v.boolean()),
  /** Indexes into the stops of all versions. */
  stops: v.array(v.number()),
});

export const storedEditsSchema = v.object({
  stops: v.array(v.object({ stop: stopSchema, ...place })),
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
 * Undefined if nothing was written about the run.
 * @param maxSteps how many of the history's latest edits, and of its latest actions, are stored
 */
export function encodeEdits(session: Session, maxSteps = Infinity): StoredEdits | undefined {
  const lesson = session.draft.getState();
  if (!lesson) return undefined;
  const [branches, shown] = [[...session.branches.readAll()], session.record.getCaptionedBranch()];
  const indexes = new Map<Edit<DraftStop>, number>();
  function encodeLesson(draft: LessonDraft | null): StoredEdits['lesson'] {
    const { run: _, notes, questions, ...heading } = getDraftForBranch(draft, shown);
    const stops = [...notes, ...questions];
    for (const stop of stops) if (!indexes.has(stop)) indexes.set(stop, indexes.size);
    return { ...heading, stops: stops.map((stop) => indexes.get(stop) as number) };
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
  return {
    steps,
    lesson: encodeLesson(lesson),
    stops: [...indexes.keys()].map(({ snapshot, ...stop }) => ({
      stop,
      eventIndex: stop.eventIndex,
      branch: branches.find(([, reader]) => reader.idAt(stop.eventIndex) === snapshot)?.[0] ?? -1,
    })),
  };
}

/** Gives the edits to their run, which must be open with its branches and the actions of its history. */
export function loadStoredEdits(session: Session, stored: StoredEdits): void {
  const [branches, { run }] = [session.branches.readAll(), session.record.getCurrentRun()];
  const all = stored.stops.map(({ stop, branch, eventIndex }) => {
    const snapshot = branches.get(branch)?.idAt(eventIndex);
    return snapshot === undefined ? [] : [{ ...stop, snapshot }];
  });
  function decodeLesson({ stops, ...heading }: StoredEdits['lesson']): LessonDraft {
    const edits = stops.flatMap((index) => all[index] ?? []);
    const notes = edits.flatMap((edit) => (isDraftQuestion(edit) ? [] : [edit]));
    const questions = edits.flatMap((edit) => (isDraftQuestion(edit) ? [edit] : []));
    return { ...heading, run, notes, questions };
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
