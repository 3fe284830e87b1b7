import type { ActivePlaylist } from '#engine/session/lesson/playlistPlayer';
import {
  parseSavedPlaylist,
  type SavedPlaylist,
  toSavedPlaylist,
} from '#engine/session/lesson/savedPlaylist';
import { createStoredText } from '../storage.ts';

export interface PlaylistToContinue extends SavedPlaylist {
  readonly title: string;
}

export const storedPlaylistToContinue = createStoredText('progress.playlist');

/** Null forgets it. */
export function savePlaylistToContinue(playlist: ActivePlaylist | null): void {
  const saved = playlist && { ...toSavedPlaylist(playlist), title: playlist.title };
  storedPlaylistToContinue.write(saved ? JSON.stringify(saved) : '');
}

export const hasPlaylistToContinue = (): boolean => storedPlaylistToContinue.read() !== '';

/** The unfinished playlist that was presented after any lesson, unless its draft has been deleted. */
export function findPlaylistToContinue(
  drafts: readonly { readonly id: string }[],
  text = storedPlaylistToContinue.read(),
): PlaylistToContinue | null {
  const saved = parseSavedPlaylist(text);
  if (!saved) return null;
  const isDeleted = saved.draftId && !drafts.some(({ id }) => id === saved.draftId);
  return isDeleted ? null : { ...saved, title: String(JSON.parse(text).title) };
}

/** What the last reset erased, in three lines: the course, the puzzles and the playlist to continue. */
export const erasedProgress = createStoredText('progress.erased');

/** The progress has a copy of the playlist to continue, which must go with its draft. */
export function forgetPlaylistDraft(ids: ReadonlySet<string>): void {
  for (const stored of [storedPlaylistToContinue, erasedProgress]) {
    const lines = stored.read().split('\n');
    const isDeleted = ids.has(parseSavedPlaylist(lines.at(-1) ?? '')?.draftId ?? '');
    if (isDeleted) stored.write(lines.with(-1, '').join('\n'));
  }
}
