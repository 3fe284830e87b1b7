/* A run, an attempt and a draft are each stored as one value, under their id. */

import * as v from 'valibot';
import { looksLikePlaylist } from '#engine/session/lesson/playlistPlayer';
import { stopSchema, storedEditsSchema } from './storedEdits';

/** How a run is shown. A link leaves this out, or has it in its address. */
export const viewEntries = {
  position: v.optional(
    v.nullable(
      v.object({
        slide: v.number(),
        caption: v.picklist(['event', 'newRun', 'routine', 'outcome', 'milestone']),
        resume: v.exactOptional(v.string()),
      }),
    ),
  ),
  /** The picture and the opened round, as options of an address. */
  drawing: v.optional(v.string()),
  speed: v.optional(v.number()),
  requestOptions: v.optional(
    v.object({
      sender: v.nullable(v.number()),
      firstServers: v.record(v.string(), v.optional(v.number())),
      only: v.boolean(),
      autoplay: v.boolean(),
    }),
  ),
};

/** What a list shows. */
export const summarySchema = v.object({
  title: v.string(),
  events: v.number(),
  /** Milliseconds since 1970. */
  editedAt: v.number(),
  /** Changes with each of the user's changes. Null for a run that is no work of theirs. */
  revision: v.optional(v.nullable(v.string())),
  /** For an attempt, the `digestRun` of its exercise. */
  exercise: v.optional(v.string()),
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
  begunBy: v.optional(v.nullable(v.picklist(['student', 'solution']))),
  /** Only a draft has this: the file of its lesson or playlist, with the number of its slides. */
  text: v.optional(v.string()),
  slides: v.optional(v.number()),
  /** Undo of the history's first edit makes the draft a run again. */
  wasRun: v.optional(v.boolean()),
  /** What the file of a lesson without `run` cannot hold. See `restoreUnfinishedStops`. */
  unfinished: v.optional(v.array(stopSchema)),
});

export type SavedContent = v.InferOutput<typeof contentSchema>;

/** What a draft has beside its run. */
export interface DraftFile extends Pick<SavedContent, 'title' | 'events'> {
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

export const isStoredDraft = (run: SavedRun | undefined): run is StoredDraft =>
  run?.text !== undefined;

export const isPlaylistDraft = (run: SavedContent | undefined): boolean =>
  looksLikePlaylist(run?.text ?? '');

export const isLessonDraft = (run: SavedRun | undefined): run is StoredDraft =>
  isStoredDraft(run) && !isPlaylistDraft(run);
