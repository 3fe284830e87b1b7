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

/**
 * Saves the playlist that the user is presenting, so that they can continue it later. Passing null
 * clears the saved playlist.
 */
export function savePlaylistToContinue(playlist: ActivePlaylist | null): void {
  const saved = playlist && { ...toSavedPlaylist(playlist), title: playlist.title };
  storedPlaylistToContinue.write(saved ? JSON.stringify(saved) : '');
}

export const hasPlaylistToContinue = (): boolean => storedPlaylistToContinue.read() !== '';

/**
 * Returns the unfinished playlist that the user can continue. Returns null if there is none, if the
 * user has since presented a lesson, or if the playlist's draft has been deleted.
 */
export function findPlaylistToContinue(
  drafts: readonly { readonly id: string }[],
  text = storedPlaylistToContinue.read(),
): PlaylistToContinue | null {
  const saved = parseSavedPlaylist(text);
  if (!saved) return null;
  const isDeleted = saved.draftId && !drafts.some(({ id }) => id === saved.draftId);
  return isDeleted ? null : { ...saved, title: String(JSON.parse(text).title) };
}

/**
 * The stored backup that *Undo reset* restores. It has three lines: the course progress, the solved
 * puzzles and the playlist to continue.
 */
export const erasedProgress = createStoredText('progress.erased');

/**
 * Call this when drafts are deleted. The saved course progress includes a copy of the playlist that
 * the user was presenting. If that playlist is one of these drafts, this removes the copy, both
 * from the progress and from the backup that *Undo reset* restores.
 */
export function forgetPlaylistDraft(ids: ReadonlySet<string>): void {
  for (const stored of [storedPlaylistToContinue, erasedProgress]) {
    const lines = stored.read().split('\n');
    const isDeleted = ids.has(parseSavedPlaylist(lines.at(-1) ?? '')?.draftId ?? '');
    if (isDeleted) stored.write(lines.with(-1, '').join('\n'));
  }
}
