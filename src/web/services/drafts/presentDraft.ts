import { createSavedRunPlace, type PageStores, type Place } from '../url/place.ts';
import { showsRun } from '../url/urlOptions.ts';

/**
 * Keeps the open draft in the right form for the current screen. The presentation plays the draft's
 * generated file, whereas the sandbox and the editor show the editable draft. After this call, each
 * change of screen opens the other form at the same event if necessary.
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
    // Changes that the user made while presenting are not part of the draft, so open it just before
    // them.
    const { leftAtEvent } = session.store.getState().lesson;
    const openAt = isPresented && leftAtEvent ? leftAtEvent - 1 : session.record.getCursor();
    await open(createSavedRunPlace({ ...lesson, position: null, openAt }, view));
  }
  // The screen may change together with the run.
  layout.subscribe(({ view }, before) => view !== before.view && queueMicrotask(follow));
  return follow();
}
