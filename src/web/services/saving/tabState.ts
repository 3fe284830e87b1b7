/* A tab's state says which run the tab shows. It holds that run itself only if the run has no record. */

import * as v from 'valibot';
import { parseStored } from '../safeStorage.ts';
import { readReleasedTabState } from './releasedStorage.ts';
import type { RunStorage } from './runStorage.ts';
import { contentSchema, isLessonDraft, type SavedRun, viewEntries } from './savedRun.ts';

const tabStateSchema = v.object({
  id: v.string(),
  content: v.optional(contentSchema),
  /** The draft, a lesson or a playlist, from which that content was made for the presentation. */
  presents: v.optional(v.object({ id: v.string(), revision: v.nullable(v.string()) })),
  /** Release 3.0.0 kept here how the tab showed a run of which it had no copy. */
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
  /** The event to show, if it is not the one at which the run was left. */
  readonly openAt?: number | undefined;
  /** It is an attempt at the open exercise, and goes on in that. */
  readonly keepsScenario?: boolean;
  /** It has actions that an earlier release kept only in the tab's state. */
  readonly isUnstored?: boolean;
}

/** Earlier releases stored the text of a link. Text that is neither is opened as one, which reports the damage. */
function parseTabState(text: string, storage: RunStorage): TabState & { isUnstored?: boolean } {
  const { success, output } = v.safeParse(tabStateSchema, parseStored(text));
  return success ? output : readReleasedTabState(text, storage);
}

/** The id of the tab's run, and then that of the draft which it has a copy of. */
export function listTabStateIds(text: string, storage: RunStorage): readonly string[] {
  const { id, presents } = parseTabState(text, storage);
  return presents ? [id, presents.id] : [id];
}

/**
 * The run that a tab's state names, in this tab's own version. Null if the run has been deleted and
 * the tab has no copy of it.
 * @param ownPlaylistId the draft of the playlist that this tab has a copy of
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
