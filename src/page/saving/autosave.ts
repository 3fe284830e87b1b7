import type { StoreApi } from 'zustand/vanilla';
import { isJsonEqual } from '../../lib/json';
import type { EncodedLink } from '../../scenario/sharing/link/codec';
import type { Session } from '../../session/session';
import type { SessionState } from '../../session/state';
import type { SavedSessionStorage } from '../pageSession';
import { getRunPosition } from '../url/place';

/**
 * Saves the session after it changes, at the latest when the page is left. Warns once if a run
 * cannot be saved.
 * @param others further stores whose changes count
 * @returns a function that saves immediately
 */
export function startAutosave(
  session: Session,
  share: () => Promise<EncodedLink>,
  storage: SavedSessionStorage,
  ...others: readonly Pick<StoreApi<unknown>, 'subscribe'>[]
): () => Promise<void> {
  let isSaved = true;
  let hasMoved = false;
  /** Lets a later save supersede an earlier one that is still encoding. */
  let latest = 0;
  let latestSave = Promise.resolve();
  /** A run that was too large stays too large as it grows. */
  let tooLarge: Pick<SessionState, 'scenario' | 'length'> | null = null;

  async function save(): Promise<void> {
    const { work, scenario, length } = session.store.getState();
    if (session.isPartlyLoaded()) return;
    // Long-running work is saved once it has finished.
    if (work || (tooLarge?.scenario === scenario && length >= tooLarge.length)) return;
    hasMoved = false;
    latestSave = encodeAndStore();
    await latestSave;
  }

  async function encodeAndStore(): Promise<void> {
    const { scenario, length } = session.store.getState();
    const mine = ++latest;
    const position = getRunPosition(session.store.getState());
    const encoded = await share();
    // The caller may reload the page next, so it must wait until the later save is stored.
    if (mine !== latest) return latestSave;
    if (session.isPartlyLoaded()) return;
    tooLarge = encoded.ok ? null : { scenario, length };
    storage.save(encoded.ok ? encoded.text : null, position);
    if (isSaved && !encoded.ok)
      session.notices.showToast(
        'This run is too large to be restored after a reload. Share… saves it as a file.',
      );
    isSaved = encoded.ok;
  }

  function scheduleSave(): void {
    hasMoved = true;
    storage.onIdle(() => void save());
  }

  session.store.subscribe((now, before) => {
    // Another branch can have the same event index.
    const moved = now.snapshot !== before.snapshot || now.scenario !== before.scenario;
    if (moved || now.selection !== before.selection) scheduleSave();
    else if (!isJsonEqual(getRunPosition(now), getRunPosition(before))) scheduleSave();
  });
  for (const other of others) other.subscribe(scheduleSave);
  storage.onPageHide?.(() => hasMoved && void save());
  return save;
}
