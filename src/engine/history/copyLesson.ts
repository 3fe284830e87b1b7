/* A snapshot's id means nothing in another run, so a copy of a lesson names each slide's branch instead. */

import type { Run } from '../scenario/run.ts';
import type { BranchReader } from './branch.ts';
import { type DraftStop, isDraftQuestion, type LessonDraft } from './lessonDraft.ts';

/** A slide or question with the id of its branch. */
export interface CopiedStop {
  readonly stop: DraftStop;
  readonly branch: number;
}

/** What the user has written about a run, in a form that outlasts a reload. */
export interface CopiedLesson extends Pick<LessonDraft, 'title' | 'summary' | 'log'> {
  readonly stops: readonly CopiedStop[];
}

type Branches = ReadonlyMap<number, BranchReader>;

/** Leaves out the slides and questions that are on none of the branches. */
export function copyLesson(lesson: LessonDraft, branches: Branches): CopiedLesson {
  const { run: _, notes, questions, ...heading } = lesson;
  const stops = [...notes, ...questions].flatMap(({ snapshot, ...stop }) => {
    const found = [...branches].find(([, reader]) => reader.idAt(stop.eventIndex) === snapshot);
    return found ? [{ stop, branch: found[0] }] : [];
  });
  return { ...heading, stops };
}

/** Turns a copy back into edits of a run that has the same branches. */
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
