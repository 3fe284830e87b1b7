import { decodeRunLink } from '../../scenario/sharing/link/codec';
import type { SavedSessionStorage } from '../pageSession';
import { selectionTargetSchema } from '../url/sessionLink';
import { createDraftContent, type DraftEnvironment } from './drafts';

/**
 * Earlier releases kept an edited lesson only in the saved session. Copies it to the drafts before
 * the session is overwritten. Such a session is indistinguishable from one in which a lesson file
 * was open, so that becomes a draft too.
 */
export async function rescueDrafts(
  sessions: SavedSessionStorage,
  { storage, newId, now }: DraftEnvironment,
): Promise<void> {
  let areAllSaved = true;
  for (const text of sessions.fromEarlierRelease?.() ?? []) {
    const decoded = await decodeRunLink(text, selectionTargetSchema);
    if (!decoded.ok) continue;
    const { source, path } = decoded.link;
    if (!('scenario' in source) || source.scenario.playback?.step !== 'beats') continue;
    const content = createDraftContent(source.scenario, path.length, now());
    const known = storage.list().find((draft) => draft.text === content.text);
    if (!known?.isSaved && !storage.put(known?.id ?? newId(), content)) areAllSaved = false;
  }
  if (areAllSaved) sessions.markMigrated?.();
}
