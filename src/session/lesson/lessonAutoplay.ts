import { createStore, type StoreApi } from 'zustand/vanilla';
import type { SessionCore } from '../sessionCore';
import type { LessonPosition } from './slides';
import type { TransitionPlayer } from './slideTransition';

/** Presses Next whenever a slide has been shown for long enough. */
export interface Autoplay {
  readonly playing: StoreApi<boolean>;
  toggle(): void;
  stop(): void;
}

interface Presenter extends Pick<TransitionPlayer, 'transition'> {
  isOver(): boolean;
  next(): void;
}

/** The reading time, plus time to look at the diagram or think about a question. */
const READ_MS_PER_CHARACTER = 55;
const LOOK_MS = 1800;
const THINK_MS = 7000;

export function createAutoplay({ store, frames }: SessionCore, presenter: Presenter): Autoplay {
  const playing = createStore(() => false);
  const stop = (): void => playing.setState(false, true);

  function start(): void {
    let since: number | null = null;
    function frame(now: number): void {
      if (!playing.getState()) return;
      frames.request(frame);
      if (since === null || presenter.transition.getState()) since = now;
      if (now - since < getDwellTimeMs(store.getState().lesson)) return;
      if (presenter.isOver()) stop();
      else presenter.next();
      since = null;
    }
    playing.setState(true, true);
    frames.request(frame);
  }

  return { playing, stop, toggle: () => (playing.getState() ? stop() : start()) };
}

function getDwellTimeMs({ question, text }: LessonPosition): number {
  if (!question) return LOOK_MS + READ_MS_PER_CHARACTER * (text?.length ?? 0);
  const fullText = [question.question, ...question.options].join('');
  return THINK_MS + READ_MS_PER_CHARACTER * fullText.length;
}
