import { createSavedRunPlace, type PageStores, type Place } from '../url/place.ts';
import { showsRun } from '../url/urlOptions.ts';

/**
 * Reopens the lesson that the user is writing (the draft) whenever they start or stop presenting it.
 * The presentation needs the finished lesson file that is generated from the draft, whereas the
 * sandbox and the editor need the draft itself. The run stays at the same event.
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
