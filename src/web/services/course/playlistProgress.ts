import type { ActivePlaylist } from '#engine/session/lesson/playlistPlayer';
import {
  parseSavedPlaylist,
  type SavedPlaylist,
  toSavedPlaylist,
} from '#engine/session/lesson/savedPlaylist';
import { deviceStorage } from '../storage';

const KEY = 'progress.playlist';

export interface PlaylistToContinue extends SavedPlaylist {
  readonly title: string;
}

/** Null forgets it. */
export function savePlaylistToContinue(playlist: ActivePlaylist | null): void {
  const saved = playlist && { ...toSavedPlaylist(playlist), title: playlist.title };
  deviceStorage.write(KEY, saved ? JSON.stringify(saved) : '');
}

export const hasPlaylistToContinue = (): boolean => Boolean(deviceStorage.read(KEY));

/** The unfinished playlist that was presented after any lesson, unless its draft has been deleted. */
export function findPlaylistToContinue(
  drafts: readonly { readonly id: string }[],
): PlaylistToContinue | null {
  const text = deviceStorage.read(KEY);
  const saved = parseSavedPlaylist(text);
  if (!text || !saved) return null;
  const isDeleted = saved.draftId && !drafts.some(({ id }) => id === saved.draftId);
  return isDeleted ? null : { ...saved, title: String(JSON.parse(text).title) };
}
