import type { Session } from './session';

/** True on the last slide once the script has finished. */
export function isLessonOver({ store, record }: Pick<Session, 'store' | 'record'>): boolean {
  const { lesson, snapshot } = store.getState();
  const isLast = lesson.slides > 0 && lesson.slide === lesson.slides - 1;
  return isLast && record.getCurrentRun().run.isFinished(snapshot);
}
