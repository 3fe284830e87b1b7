import { useStore } from 'zustand';
import { usePageSession, useSession } from '../../../hooks/useSession.ts';

/** Whether the lesson or playlist has ended, including its questions and its last animation. */
export function useIsLessonOver(): boolean {
  const session = usePageSession();
  const isAtRest = useStore(session.lessonPlayer.transition, (transition) => transition === null);
  const hasPlaylist = useStore(session.order) !== null;
  const isOver = useSession(
    ({ lesson }) => (hasPlaylist || lesson.slides > 0) && session.lessonPlayer.isOver(),
  );
  return isAtRest && isOver;
}
