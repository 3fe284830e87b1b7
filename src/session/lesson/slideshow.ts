import type { SessionCore } from '../sessionCore';
import type { LessonPosition } from './slides';
import type { TransitionPlayer } from './slideTransition';

interface Presenter extends Pick<TransitionPlayer, 'transition'> {
  isOver(): boolean;
  next(): void;
}

/** The reading time, plus time to look at the diagram or think about a question. */
const READ_MS_PER_CHARACTER = 55;
const LOOK_MS = 1800;
const THINK_MS = 7000;

/** Returns a function that starts to press Next whenever a slide has been shown for long enough. */
export function createSlideshow(
  { store, frames, player, pause }: SessionCore,
  presenter: Presenter,
): () => void {
  let isLooping = false;
  let shownSince: number | null = null;

  function frame(now: number): void {
    const { player: state, lesson, work } = store.getState();
    isLooping = state === 'slideshow';
    if (!isLooping) return;
    frames.request(frame);
    const isArriving = work !== null || presenter.transition.getState() !== null;
    if (shownSince === null || isArriving) shownSince = now;
    if (now - shownSince < getDwellTimeMs(lesson)) return;
    if (presenter.isOver()) pause();
    else presenter.next();
    shownSince = null;
  }

  return () => {
    player.send({ type: 'START_SLIDESHOW' });
    shownSince = null;
    if (!isLooping) frames.request(frame);
    isLooping = true;
  };
}

function getDwellTimeMs({ question, text }: LessonPosition): number {
  if (!question) return LOOK_MS + READ_MS_PER_CHARACTER * (text?.length ?? 0);
  const fullText = [question.question, ...question.options].join('');
  return THINK_MS + READ_MS_PER_CHARACTER * fullText.length;
}
