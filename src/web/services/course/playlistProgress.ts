import type { ActivePlaylist } from '#engine/session/lesson/playlistPlayer';
import {
  parseSavedPlaylist,
  type SavedPlaylist,
  toSavedPlaylist,
} from '#engine/session/lesson/savedPlaylist';
import { createStoredText } from '../storage';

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
