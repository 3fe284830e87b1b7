import * as v from 'valibot';
import type { DraftStop } from '#engine/session/drafts/lessonDraft';
import { looksLikePlaylist } from '#engine/session/lesson/playlistPlayer';
import type { RecordKind, RecordStorage, StoredRecord } from '../recordStorage';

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

const draftSchema = v.object({
  title: v.string(),
  slides: v.number(),
  /** The length of a lesson's run. */
  events: v.number(),
  editedAt: v.number(),
  /** The scenario or playlist file. */
  text: v.string(),
  /** What a file cannot hold. See `listUnfinishedStops`. */
  unfinished: v.optional(v.array(stopSchema)),
});

export type DraftContent = v.InferOutput<typeof draftSchema>;
export type StoredDraft = StoredRecord<DraftContent>;
export type DraftStorage = RecordStorage<DraftContent>;

export const DRAFTS: RecordKind<DraftContent> = {
  prefix: 'paxoscope.draft.',
  schema: draftSchema,
  getRevision: ({ text, unfinished }) => (unfinished ? text + JSON.stringify(unfinished) : text),
};

export const isPlaylistDraft = (draft: DraftContent | undefined): boolean =>
  looksLikePlaylist(draft?.text ?? '');
