/*
 * Reads a tab's stored state, which says which run the tab shows. The state normally has only the
 * run's id. It contains the run itself only if the run has no saved record.
 */

import * as v from 'valibot';
import { parseStored } from '../safeStorage.ts';
import { readReleasedTabState } from './releasedStorage.ts';
import type { RunStorage } from './runStorage.ts';
import { contentSchema, isLessonDraft, type SavedRun, viewEntries } from './savedRun.ts';

const tabStateSchema = v.object({
  id: v.string(),
  content: v.optional(contentSchema),
  /**
   * The lesson or playlist draft that the tab is presenting, from which `content` was generated.
   */
  presents: v.optional(v.object({ id: v.string(), revision: v.nullable(v.string()) })),
  /**
   * How the tab displayed a run of which it had no copy of its own. Only release 3.0.0 wrote this
   * field.
   */
  view: v.optional(
    v.object({
      ...viewEntries,
      revision: v.nullable(v.string()),
      moment: v.object({ branch: v.number(), eventIndex: v.number(), length: v.number() }),
    }),
  ),
});

export type TabState = v.InferOutput<typeof tabStateSchema>;

/** A stored run or draft, and how to open it. */
export interface RunToOpen extends SavedRun, Pick<TabState, 'presents'> {
  readonly moment?: NonNullable<TabState['view']>['moment'];
  /** The index of the event to show, if it differs from the one at which the run was saved. */
  readonly openAt?: number | undefined;
  /**
   * Set if this is an attempt at the exercise that is already open. It is then replayed in the open
   * scenario, so that the user stays in the lesson.
   */
  readonly keepsScenario?: boolean;
  /**
   * Set if the run has actions that an earlier release kept only in the tab's state, so that it
   * still needs a saved record.
   */
  readonly isUnstored?: boolean;
}

/**
 * Parses a tab's stored state. If the text is not in the current format, it is treated as a link,
 * which is what earlier releases stored. Damaged text is therefore reported when that link is
 * opened.
 */
function parseTabState(text: string, storage: RunStorage): TabState & { isUnstored?: boolean } {
  const { success, output } = v.safeParse(tabStateSchema, parseStored(text));
  return success ? output : readReleasedTabState(text, storage);
}

/**
 * Returns the ids that a tab's stored state refers to: that of its run, followed by that of the
 * draft it is presenting, if any.
 */
export function listTabStateIds(text: string, storage: RunStorage): readonly string[] {
  const { id, presents } = parseTabState(text, storage);
  return presents ? [id, presents.id] : [id];
}

/**
 * Returns the run that a tab's stored state refers to, in this tab's own version. Returns null if
 * the run has been deleted and the tab has no copy of it.
 * @param ownPlaylistId the id of the playlist draft of which this tab has its own copy
 */
export function findRunOfTabState(
  text: string,
  storage: RunStorage,
  ownPlaylistId?: string,
): RunToOpen | null {
  const { content, view, presents: draft, ...session } = parseTabState(text, storage);
  const stored = storage.getOwn(draft?.id ?? session.id);
  if (draft && !stored && draft.id !== ownPlaylistId) return null;
  const presents = isLessonDraft(stored) ? draft : undefined;
  const isOutdated = presents !== undefined && presents.revision !== stored?.revision;
  if (content && !isOutdated)
    return { ...content, ...session, presents, revision: content.revision ?? null, isSaved: true };
  return stored ? { ...stored, ...(view?.revision === stored.revision && view) } : null;
}
