/*
 * Converts the user's edits to a lesson to and from a form that can be saved. An edit refers to a
 * snapshot by an id that is valid only within one run, so the saved form records each slide's
 * branch instead.
 */

import type { Run } from '../scenario/run.ts';
import type { BranchReader } from './branch.ts';
import { type DraftStop, isDraftQuestion, type LessonDraft } from './lessonDraft.ts';

/** A slide or question that the user wrote, together with the id of the branch that it is on. */
export interface CopiedStop {
  readonly stop: DraftStop;
  readonly branch: number;
}

/**
 * The user's edits to a lesson (its title, summary, slides and questions), in a form that can be
 * saved and restored after a reload.
 */
export interface CopiedLesson extends Pick<LessonDraft, 'title' | 'summary' | 'log'> {
  readonly stops: readonly CopiedStop[];
}

type Branches = ReadonlyMap<number, BranchReader>;

/**
 * Converts the user's edits to a lesson into a form that can be saved. Slides and questions that
 * are on none of `branches` are left out.
 */
export function copyLesson(lesson: LessonDraft, branches: Branches): CopiedLesson {
  const { run: _, notes, questions, ...heading } = lesson;
  const stops = [...notes, ...questions].flatMap(({ snapshot, ...stop }) => {
    const found = [...branches].find(([, reader]) => reader.idAt(stop.eventIndex) === snapshot);
    return found ? [{ stop, branch: found[0] }] : [];
  });
  return { ...heading, stops };
}

/**
 * Restores the user's edits to a lesson from a saved copy. `run` must have the same branches as the
 * run from which the copy was made.
 */
export function adoptLesson(copy: CopiedLesson, run: Run, branches: Branches): LessonDraft {
  const { stops, ...heading } = copy;
  const edits = stops.flatMap(({ stop, branch }) => {
    const snapshot = branches.get(branch)?.idAt(stop.eventIndex);
    return snapshot === undefined ? [] : [{ ...stop, snapshot }];
  });
  const notes = edits.flatMap((edit) => (isDraftQuestion(edit) ? [] : [edit]));
  const questions = edits.flatMap((edit) => (isDraftQuestion(edit) ? [edit] : []));
  return { ...heading, run, notes, questions };
}
