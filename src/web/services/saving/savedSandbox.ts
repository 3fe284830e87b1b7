/*
 * Keeps the user's run in storage while something else is open. The autosave waits for an idle moment
 * and knows only the open run, so it would miss the last changes of a run that is replaced before then.
 */

import type { Run } from '#engine/scenario/run';
import type { EncodedLink } from '#engine/scenario/sharing/link/codec';
import type { Session } from '#engine/session/session';
import type { SavedSessionStorage } from '../pageSession';
import type { SavedRunDetails } from '../url/place';

export interface SavedSandbox {
  save(text: string | null, details: SavedRunDetails): void;
  /** Removes the saved run. The open one is not saved when it is replaced. */
  discard(): void;
  /** Resolves when the run that was replaced last is in storage. */
  whenSaved(): Promise<void>;
}

/** The open run as it is at one moment. Its text takes longer to make. */
export interface CapturedRun {
  readonly link: Promise<EncodedLink>;
  readonly details: SavedRunDetails;
}

/** @param captureOwnRun returns null if the open run is not the user's */
export function createSavedSandbox(
  session: Session,
  storage: Pick<SavedSessionStorage, 'saveSandbox'>,
  captureOwnRun: () => CapturedRun | null,
): SavedSandbox {
  /** Lets a later save supersede an earlier one that is still encoding. */
  let latest = 0;
  let latestSave = Promise.resolve();
  let discarded: Run | null = null;

  async function saveReplaced({ link, details }: CapturedRun): Promise<void> {
    const mine = ++latest;
    const encoded = await link;
    if (mine === latest) storage.saveSandbox?.(encoded.ok ? encoded.text : null, details);
  }

  session.onReplace(() => {
    if (session.isPartlyLoaded() || session.record.getCurrentRun().run === discarded) return;
    const captured = captureOwnRun();
    if (captured) latestSave = saveReplaced(captured);
  });

  return {
    save(text, details) {
      latest++;
      storage.saveSandbox?.(text, details);
    },
    discard() {
      latest++;
      discarded = session.record.getCurrentRun().run;
      storage.saveSandbox?.(null);
    },
    whenSaved: () => latestSave,
  };
}
