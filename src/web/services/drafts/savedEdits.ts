/*
 * A draft holds the lesson that the edits result in. The edits themselves are stored with their run,
 * so that a reload keeps the run's branches, and the history that its actions share with the edits.
 */

import * as v from 'valibot';
import {
  type DraftStop,
  type Edit,
  getDraftForBranch,
  isDraftQuestion,
  type LessonDraft,
} from '#engine/session/drafts/lessonDraft';
import type { Session } from '#engine/session/session';
import type { SnapshotId } from '#simulator/history';
import { stopSchema } from './draftStorage';
import type { EditStep } from './editHistory';

const MAX_STEPS = 20;

/** An event of a branch. A snapshot's id would not outlast a reload. */
const place = { branch: v.number(), eventIndex: v.number() };
const lessonSchema = v.object({
  title: v.nullable(v.string()),
  summary: v.nullable(v.string()),
  log: v.exactOptional(v.boolean()),
  /** Indexes into the stops of all versions. */
  stops: v.array(v.number()),
});

export const savedEditsSchema = v.object({
  /** The drafts that the edits go to, each with its last slide. `editedAt` is null if it was never stored. */
  drafts: v.array(v.object({ id: v.string(), editedAt: v.nullable(v.number()), ...place })),
  /** A lesson's file includes it. */
  speed: v.number(),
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

export type SavedEdits = v.InferOutput<typeof savedEditsSchema>;

/** An event of any branch of the open run. */
export interface Anchor {
  readonly eventIndex: number;
  readonly snapshot: SnapshotId | undefined;
}

export interface OpenEdits {
  readonly lesson: LessonDraft | null;
  readonly steps: readonly EditStep[];
  readonly drafts: readonly (Anchor & { readonly id: string; readonly editedAt: number | null })[];
}

const readBranches = ({ store, branches }: Session) =>
  new Map(store.getState().branches.map(({ id }) => [id, branches.read(id)]));

/** Leaves out what is on no branch any more. */
export function encodeEdits(session: Session, edits: OpenEdits): SavedEdits {
  const { undoable, speed } = session.store.getState();
  const [branches, shown] = [[...readBranches(session)], session.record.getCaptionedBranch()];
  const locate = ({ eventIndex, snapshot }: Anchor) => ({
    eventIndex,
    branch: branches.find(([, reader]) => reader?.idAt(eventIndex) === snapshot)?.[0] ?? -1,
  });
  const indexes = new Map<Edit<DraftStop>, number>();
  function encodeLesson(draft: LessonDraft | null): SavedEdits['lesson'] {
    const { run: _, notes, questions, ...heading } = getDraftForBranch(draft, shown);
    const stops = [...notes, ...questions];
    for (const stop of stops) if (!indexes.has(stop)) indexes.set(stop, indexes.size);
    return { ...heading, stops: stops.map((stop) => indexes.get(stop) as number) };
  }
  return {
    speed,
    drafts: edits.drafts.map(({ id, editedAt, ...anchor }) => ({
      id,
      editedAt,
      ...locate(anchor),
    })),
    lesson: encodeLesson(edits.lesson),
    steps: edits.steps.slice(-MAX_STEPS).map(({ before, actionCount, ...step }) => ({
      ...step,
      before: encodeLesson(before),
      actionsSince: undoable - actionCount,
    })),
    stops: [...indexes.keys()].map(({ snapshot, ...stop }) => ({
      stop,
      ...locate({ snapshot, eventIndex: stop.eventIndex }),
    })),
  };
}

/** Their run must be open, with its branches. */
export function decodeEdits(session: Session, saved: SavedEdits): OpenEdits {
  const { undoable } = session.store.getState();
  const [branches, { run }] = [readBranches(session), session.record.getCurrentRun()];
  const findSnapshot = ({ branch, eventIndex }: SavedEdits['drafts' | 'stops'][number]) =>
    branches.get(branch)?.idAt(eventIndex);
  const all = saved.stops.map((one) => {
    const snapshot = findSnapshot(one);
    return snapshot === undefined ? [] : [{ ...one.stop, snapshot }];
  });
  function decodeLesson({ stops, ...heading }: SavedEdits['lesson']): LessonDraft {
    const edits = stops.flatMap((index) => all[index] ?? []);
    const notes = edits.flatMap((edit) => (isDraftQuestion(edit) ? [] : [edit]));
    const questions = edits.flatMap((edit) => (isDraftQuestion(edit) ? [edit] : []));
    return { ...heading, run, notes, questions };
  }
  return {
    drafts: saved.drafts.map((draft) => ({ ...draft, snapshot: findSnapshot(draft) })),
    lesson: decodeLesson(saved.lesson),
    steps: saved.steps
      .filter(({ actionsSince }) => actionsSince <= undoable)
      .map(({ before, actionsSince, ...step }) => ({
        ...step,
        before: decodeLesson(before),
        actionCount: undoable - actionsSince,
      })),
  };
}
