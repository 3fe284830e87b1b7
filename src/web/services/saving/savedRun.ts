/*
 * Defines the stored record of a run, an exercise attempt or a draft. Each is stored as a single
 * value under its id.
 */

import * as v from 'valibot';
import { PICTURE_NAMES } from '#engine/scenario/format/drawingNames';
import { looksLikePlaylist } from '#engine/session/lesson/playlistPlayer';
import { begunBySchema } from './storedBranches.ts';
import { stopSchema, storedEditsSchema } from './storedEdits.ts';

/**
 * Makes a field's schema optional, and treats an invalid value as missing. A value from another
 * release therefore cannot make the whole record unreadable.
 */
const ignorable = <S extends v.GenericSchema>(schema: S) =>
  v.fallback(v.optional(schema), undefined);

/**
 * The fields of a saved run that say how it is displayed, such as its speed and view. A shared link
 * either omits them or has them as separate URL options.
 */
export const viewEntries = {
  position: ignorable(
    v.nullable(
      v.object({
        slide: v.number(),
        caption: v.fallback(
          v.picklist(['event', 'newRun', 'routine', 'outcome', 'milestone']),
          'event',
        ),
        resume: v.exactOptional(v.string()),
      }),
    ),
  ),
  /**
   * The chosen view of the run, and the Paxos round whose messages are expanded in the timeline.
   * They are written as URL options such as `picture=ballots`.
   */
  drawing: ignorable(v.string()),
  /** The user's own view, which returns after a run that has opened in a view of its own. */
  ownPicture: ignorable(v.picklist(PICTURE_NAMES)),
  speed: ignorable(v.number()),
  /** How many of an exercise's hints the student has revealed. */
  hints: ignorable(v.number()),
  requestOptions: ignorable(
    v.object({
      sender: v.nullable(v.number()),
      firstServers: v.record(v.string(), v.optional(v.number())),
      only: v.boolean(),
      autoplay: v.boolean(),
      caller: v.optional(v.number()),
    }),
  ),
};

const RUN_KINDS = ['run', 'draft', 'attempt'] as const;

/**
 * The kind of a saved run. A `run` becomes a lesson `draft` with its first edit, or an exercise
 * `attempt` with the student's first move. Undo does not change the kind back.
 */
export type RunKind = (typeof RUN_KINDS)[number];

/** The fields of a saved run that a list such as *Recent runs* needs. */
export const summarySchema = v.object({
  /**
   * Whether this is a run, a draft or an exercise attempt. Release 3.0.0 and earlier did not store
   * it, so read it with `getKind`.
   */
  kind: ignorable(v.picklist(RUN_KINDS)),
  title: v.string(),
  events: v.number(),
  /** When the run was last changed, in milliseconds since 1970. */
  editedAt: v.number(),
  /**
   * A token that changes each time the user changes the run. It is null for a run that has no saved
   * record of its own.
   */
  revision: v.optional(v.nullable(v.string())),
  /**
   * If the run is an attempt at an exercise, this is the hash that identifies the exercise's
   * scenario (see `digestRun`).
   */
  exercise: v.optional(v.string()),
  /** Whether this attempt at an exercise reaches the exercise's goal. */
  isSolved: ignorable(v.boolean()),
});

const CONFLICTS = ['changed', 'deleted'] as const;

/** What another tab has done to a saved run while this tab has its own version of that run. */
export type Conflict = (typeof CONFLICTS)[number];

/** The fields that only a tab's own copy of a saved run has. */
export const copyEntries = {
  /** Whether local storage has refused this version. */
  isUnsaved: v.optional(v.boolean()),
  /** Whether the run had a record in local storage when this version of it was refused. */
  hadRecord: ignorable(v.boolean()),
  /** Set while this is a held version (see `RunStorage.findHeld`). */
  conflict: ignorable(v.picklist(CONFLICTS)),
  /**
   * How many of the latest undo steps were made in this tab. It is `all` if the run's record was
   * begun in this tab, and missing if none of the steps is known to be this tab's.
   */
  ownSteps: ignorable(v.union([v.number(), v.literal('all')])),
};

export const contentSchema = v.object({
  ...summarySchema.entries,
  ...copyEntries,
  ...viewEntries,
  /**
   * The run's current branch, encoded as the text of a link. It is missing for a playlist, and for
   * a lesson draft from an earlier release.
   */
  run: v.optional(v.string()),
  /**
   * The run's other branches. This field and `history` (the undo history) are written by
   * `encodeBranches`.
   */
  branches: v.optional(v.string()),
  history: v.optional(v.string()),
  edits: v.optional(storedEditsSchema),
  /**
   * The ids of the runs that were open before this one, oldest first. Undo returns to them once
   * this run's own undo history is empty.
   */
  replaces: v.optional(v.array(v.string())),
  /**
   * Who made the first move in an exercise. Only release 3.0.0 and earlier stored it here; it is
   * now stored with each branch.
   */
  begunBy: begunBySchema,
  /**
   * The text of a draft's lesson or playlist file. Only a draft has this field and `slides`, which
   * is the number of its slides.
   */
  text: v.optional(v.string()),
  slides: v.optional(v.number()),
  /**
   * A notice that lists the slides and questions that the author has written but that are missing
   * from the draft's file.
   */
  leftOut: ignorable(v.string()),
  /**
   * The unfinished slides and questions of a lesson draft that an earlier release stored without a
   * `run`. They are kept here because the draft's file cannot hold them. See
   * `restoreUnfinishedStops`.
   */
  unfinished: v.optional(v.array(stopSchema)),
});

export type SavedContent = v.InferOutput<typeof contentSchema>;

/**
 * The generated file of a lesson or playlist draft, which is stored in addition to the draft's run.
 */
export interface DraftFile extends Pick<SavedContent, 'title' | 'events' | 'leftOut'> {
  readonly text: string;
  readonly slides: number;
}

interface Filing {
  readonly id: string;
  readonly revision: string | null;
  /** Whether this version is in local storage. If not, it lasts only as long as this tab. */
  readonly isSaved: boolean;
}

export type RunSummary = v.InferOutput<typeof summarySchema> & Filing;
export type SavedRun = SavedContent & Filing;
export type StoredDraft = SavedRun & DraftFile;

/**
 * Returns whether a saved record is a run, a draft or an exercise attempt. A record from an earlier
 * release has no `kind`, so it is inferred from the content.
 */
export function getKind({ kind, text, edits, exercise }: SavedContent): RunKind {
  if (kind) return kind;
  if (text !== undefined || edits?.steps.length) return 'draft';
  return exercise === undefined ? 'run' : 'attempt';
}

export const isStoredDraft = (run: SavedRun | undefined): run is StoredDraft =>
  run?.text !== undefined;

export const isPlaylistDraft = (run: SavedContent | undefined): boolean =>
  looksLikePlaylist(run?.text ?? '');

export const isLessonDraft = (run: SavedRun | undefined): run is StoredDraft =>
  isStoredDraft(run) && !isPlaylistDraft(run);
