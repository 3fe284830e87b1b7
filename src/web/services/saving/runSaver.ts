import { isOwnRun } from '#engine/scenario/runKinds';
import type { EncodedLink } from '#engine/scenario/sharing/link/codec';
import { getDrawing } from '#engine/session/state/lookBack';
import type { SessionState } from '#engine/session/state/state';
import type { SavedSessionStorage, SessionLifetime } from '../pageSession';
import { getRunPosition, type PageStores } from '../url/place';
import { getDrawingUrlOptions } from '../url/urlOptions';
import { getRunTarget } from './runIds';
import { enforceRunLimits, type RunStorage } from './runStorage';
import { createRunTitle, nameScenario } from './runTitle';
import type { SandboxRuns } from './sandboxRuns';
import { encodeBranches, hashActions } from './storedBranches';

/** Writes the open run: as the session, which a reload shows, and to its own record if it is the user's. */
export interface RunSaver {
  /** False if the run is too large. What was stored then stays as it is. */
  save(): boolean;
  /** Stores the user's run that is being replaced, even without an action, since Undo leads to it. */
  saveReplaced(): void;
  /** Going by the latest save. Null before the first. */
  getLifetime(): SessionLifetime | null;
  enforceLimits(): void;
}

interface RunSaverOptions {
  readonly page: PageStores;
  readonly runs: Pick<SandboxRuns, 'isOpen' | 'getReplaced'>;
  readonly storage: RunStorage;
  readonly lastSession: SavedSessionStorage;
  encodeLink(): EncodedLink;
  now(): number;
}

export function createRunSaver(options: RunSaverOptions): RunSaver {
  const { page, runs, storage, lastSession } = options;
  const { store, record, branches, notices } = page.session;
  /** A run that was too large stays too large as it grows. */
  let tooLarge: Pick<SessionState, 'scenario' | 'length'> | null = null;
  let isRecordRefused = false;
  /** The record that was saved last, and the one that had been when the limits were last enforced. */
  let [newestId, enforcedId] = ['', ''];

  function encodeLink(): string | null {
    const { scenario, length } = store.getState();
    if (tooLarge?.scenario === scenario && length >= tooLarge.length) return null;
    const link = options.encodeLink();
    tooLarge = link.ok ? null : { scenario, length };
    return link.ok ? link.text : null;
  }

  function write(isReplaced: boolean): boolean {
    const text = encodeLink();
    if (text === null) return false;
    const state = store.getState();
    const { run, path } = record.getCurrentRun();
    const [target, copied, isOwn] = [getRunTarget(run), branches.copy(), runs.isOpen()];
    // A slide returns without the what-ifs that were taken back.
    const keepsBranches = isOwn || isOwnRun(state.scenario);
    const details = {
      position: getRunPosition(state),
      drawing: getDrawingUrlOptions(getDrawing(state)).join('&'),
      replaces: [...runs.getReplaced()],
      requestOptions: state.requestOptions,
      ...(keepsBranches && encodeBranches(copied, path, state.preferences.words)),
      edits: page.drafts.copyEdits(),
    };
    const hasAction = isOwn && (state.undoable > 0 || target.revision !== null);
    isRecordRefused = false;
    if (hasAction || isReplaced) {
      const content = {
        ...details,
        run: text,
        title: createRunTitle(nameScenario(state.scenario), path.deviations),
        events: path.length,
        editedAt: options.now(),
        revision: hasAction ? hashActions(copied.tree.entries.map((entry) => entry.path)) : null,
      };
      if (hasAction) {
        isRecordRefused = !storage.save(target, content).isSaved;
        if (!isRecordRefused) newestId = target.id;
      } else storage.putInTab(target.id, content);
    }
    if (!isReplaced) lastSession.save(text, { ...details, ...target });
    return true;
  }

  return {
    save: () => write(false),
    saveReplaced() {
      page.drafts.flush();
      if (!page.session.isPartlyLoaded()) write(true);
    },
    getLifetime() {
      if (tooLarge) return 'page';
      const lifetime = lastSession.getLifetime?.() ?? null;
      return lifetime === 'device' && isRecordRefused ? 'tab' : lifetime;
    },
    enforceLimits() {
      if (newestId === enforcedId) return;
      enforcedId = newestId;
      const notice = enforceRunLimits(storage);
      if (notice) notices.showToast(notice);
    },
  };
}
