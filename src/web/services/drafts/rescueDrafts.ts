import { decodePlaylist } from '#engine/scenario/format/playlist';
import { decodeRunLink } from '#engine/scenario/sharing/link/codec';
import { findDeckId } from '../course/openDeck';
import type { PlaylistStorage, SavedSessionStorage } from '../pageSession';
import { selectionTargetSchema } from '../url/sessionLink';
import { createDraftContent, type DraftEnvironment } from './drafts';

/**
 * Earlier releases kept an edited lesson only in the saved session. Copies it to the drafts before
 * the session is overwritten. Such a session is indistinguishable from one in which a lesson file
 * was open, so that becomes a draft too.
 */
export function rescueDrafts(
  sessions: SavedSessionStorage,
  { storage, newId, now }: DraftEnvironment,
): void {
  let areAllSaved = true;
  for (const text of sessions.fromEarlierRelease?.() ?? []) {
    const decoded = decodeRunLink(text, selectionTargetSchema);
    if (!decoded.ok) continue;
    const { source, path } = decoded.link;
    if (!('scenario' in source) || source.scenario.playback?.step !== 'beats') continue;
    const content = createDraftContent(source.scenario, path.length, now());
    const known = storage.list().find((draft) => draft.text === content.text);
    if (!known?.isSaved && !storage.put(known?.id ?? newId(), content)) areAllSaved = false;
  }
  if (areAllSaved) sessions.markMigrated?.();
}

/** The same for the playlist of this tab, unless it is a lesson, ready-made or a draft already. */
export function rescuePlaylist(
  playlists: PlaylistStorage,
  { storage, newId, now }: DraftEnvironment,
): void {
  const saved = playlists.isFromEarlierRelease?.() ? playlists.load() : null;
  if (!saved || saved.draftId || saved.name || findDeckId(saved.file)) return;
  const decoded = decodePlaylist(saved.file);
  if (!decoded.ok) return;
  const { title, beats } = decoded.order;
  const known = storage.list().find(({ text }) => text === saved.file);
  const draftId = known?.id ?? newId();
  if (!known)
    storage.put(draftId, {
      title,
      slides: beats.length,
      events: 0,
      editedAt: now(),
      text: saved.file,
    });
  playlists.save({ ...saved, draftId });
}
