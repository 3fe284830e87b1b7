/* A run, an attempt and a draft are each stored as one value, under their id. */

import * as v from 'valibot';
import { looksLikePlaylist } from '#engine/session/lesson/playlistPlayer';
import { begunBySchema } from './storedBranches.ts';
import { stopSchema, storedEditsSchema } from './storedEdits.ts';

/** A value that is ignored if this release does not know it, so that it cannot hide the whole record. */
const ignorable = <S extends v.GenericSchema>(schema: S) =>
  v.fallback(v.optional(schema), undefined);

/** How a run is shown. A link leaves this out, or has it in its address. */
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
  /** The picture and the opened round, as options of an address. */
  drawing: ignorable(v.string()),
  speed: ignorable(v.number()),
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

/** A run becomes a draft with its first edit, or an attempt with the student's first move. Undo changes neither. */
export type RunKind = (typeof RUN_KINDS)[number];

/** What a list shows. */
export const summarySchema = v.object({
  /** Release 3.0.0 and earlier did not store it. See `getKind`. */
  kind: ignorable(v.picklist(RUN_KINDS)),
  title: v.string(),
  events: v.number(),
  /** Milliseconds since 1970. */
  editedAt: v.number(),
  /** Changes with each of the user's changes. Null for a run that has no record. */
  revision: v.optional(v.nullable(v.string())),
  /** For an attempt, the `digestRun` of its exercise. */
  exercise: v.optional(v.string()),
  /** Whether the attempt reaches its goal. */
  isSolved: ignorable(v.boolean()),
});

export const contentSchema = v.object({
  ...summarySchema.entries,
  ...viewEntries,
  /** The text of a link to the current branch. A playlist has none, nor has a lesson of an earlier release. */
  run: v.optional(v.string()),
  /** See `encodeBranches`. */
  branches: v.optional(v.string()),
  history: v.optional(v.string()),
  edits: v.optional(storedEditsSchema),
  /** The ids of the runs that Undo brings back after the history, oldest first. */
  replaces: v.optional(v.array(v.string())),
  /** Only release 3.0.0 and earlier stored it here. Each branch now has its own. */
  begunBy: begunBySchema,
  /** Only a draft has this: the file of its lesson or playlist, with the number of its slides. */
  text: v.optional(v.string()),
  slides: v.optional(v.number()),
  /** A sentence on what the author has written and that file cannot hold. */
  leftOut: ignorable(v.string()),
  /** In the tab's storage: the device has refused this version. See `createRunStorage`. */
  isUnsaved: v.optional(v.boolean()),
  /** What the file of a lesson without `run` cannot hold. See `restoreUnfinishedStops`. */
  unfinished: v.optional(v.array(stopSchema)),
});

export type SavedContent = v.InferOutput<typeof contentSchema>;

/** What a draft has beside its run. */
export interface DraftFile extends Pick<SavedContent, 'title' | 'events' | 'leftOut'> {
  readonly text: string;
  readonly slides: number;
}

interface Filing {
  readonly id: string;
  readonly revision: string | null;
  /** False if it is not on the device: it then lasts only as long as this tab. */
  readonly isSaved: boolean;
}

export type RunSummary = v.InferOutput<typeof summarySchema> & Filing;
export type SavedRun = SavedContent & Filing;
export type StoredDraft = SavedRun & DraftFile;

/** The stored kind, or for a record of an earlier release the kind that its content implies. */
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
