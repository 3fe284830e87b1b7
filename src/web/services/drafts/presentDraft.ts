import { createSavedRunPlace, type PageStores, type Place } from '../url/place.ts';
import { showsRun } from '../url/urlOptions.ts';

/**
 * The presentation plays a draft's file, and the sandbox and the editor show the draft itself. From
 * now on, a change of screen opens the other at the same event.
 */
export function followViewWithDraft(
  { session, layout, drafts, tracker }: PageStores,
  open: (place: Place) => Promise<boolean>,
): Promise<void> {
  async function follow(): Promise<void> {
    const [{ view }, { openId }] = [layout.getState(), drafts.store.getState()];
    const isPresented = tracker.getOpen().presents !== undefined;
    if (openId === null || !showsRun(view) || isPresented === (view === 'stage')) return;
    const lesson = drafts.findOwnLesson(openId, view);
    if (!lesson || isPresented === (lesson.presents !== undefined)) return;
    // A what-if is no part of the draft.
    const { leftAtEvent } = session.store.getState().lesson;
    const openAt = isPresented && leftAtEvent ? leftAtEvent - 1 : session.record.getCursor();
    await open(createSavedRunPlace({ ...lesson, position: null, openAt }, view));
  }
  // The screen may change together with the run.
  layout.subscribe(({ view }, before) => view !== before.view && queueMicrotask(follow));
  return follow();
}
