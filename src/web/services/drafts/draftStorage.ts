import * as v from 'valibot';
import { looksLikePlaylist } from '#engine/session/lesson/playlistPlayer';

const PREFIX = 'paxoscope.draft.';

const draftSchema = v.object({
  title: v.string(),
  slides: v.number(),
  /** The length of a lesson's run. */
  events: v.number(),
  /** Milliseconds since 1970. */
  editedAt: v.number(),
  /** The scenario or playlist file. */
  text: v.string(),
});

export type DraftContent = v.InferOutput<typeof draftSchema>;

export interface StoredDraft extends DraftContent {
  readonly id: string;
  /** False when local storage refused it: it then lasts only as long as this tab. */
  readonly isSaved: boolean;
}

export const isPlaylistDraft = (draft: DraftContent | undefined): boolean =>
  looksLikePlaylist(draft?.text ?? '');

export interface DraftStorage {
  /** Most recently edited first. */
  list(): readonly StoredDraft[];
  get(id: string): StoredDraft | undefined;
  /** @returns whether the draft will outlast this tab */
  put(id: string, content: DraftContent): boolean;
  remove(id: string): void;
}

/**
 * Stores each draft under its own key, so that two tabs never rewrite each other's drafts. A draft that local storage refuses
 * stays in memory and, if possible, in session storage, which survives a reload.
 *
 * The storages are functions because even accessing one can throw.
 */
export function createDraftStorage(local: () => Storage, tab: () => Storage): DraftStorage {
  const unsaved = new Map(idsIn(tab).map((id) => [id, read(tab, id)]));

  function get(id: string): StoredDraft | undefined {
    const saved = read(local, id);
    const content = saved ?? unsaved.get(id);
    return content && { ...content, id, isSaved: saved !== undefined };
  }

  function forgetUnsaved(id: string): void {
    unsaved.delete(id);
    attempt(() => tab().removeItem(PREFIX + id));
  }

  return {
    get,
    list: () =>
      [...new Set([...idsIn(local), ...unsaved.keys()])]
        .flatMap((id) => get(id) ?? [])
        .sort((a, b) => b.editedAt - a.editedAt),
    put(id, content) {
      const isSaved = write(local, id, content);
      forgetUnsaved(id);
      if (!isSaved && !read(local, id)) {
        unsaved.set(id, content);
        write(tab, id, content);
      }
      return isSaved;
    },
    remove(id) {
      attempt(() => local().removeItem(PREFIX + id));
      forgetUnsaved(id);
    },
  };
}

function idsIn(storage: () => Storage): readonly string[] {
  const keys = attempt(() => Array.from({ length: storage().length }, (_, i) => storage().key(i)));
  return (keys ?? []).flatMap((key) => (key?.startsWith(PREFIX) ? key.slice(PREFIX.length) : []));
}

const read = (storage: () => Storage, id: string): DraftContent | undefined =>
  attempt(() => v.parse(draftSchema, JSON.parse(storage().getItem(PREFIX + id) ?? '')));

function write(storage: () => Storage, id: string, content: DraftContent): boolean {
  const json = JSON.stringify(v.parse(draftSchema, content));
  return (
    attempt(() => {
      storage().setItem(PREFIX + id, json);
      return true;
    }) ?? false
  );
}

function attempt<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}
