import type { LessonPosition } from '../../history/slides.ts';
import type { SessionCore } from '../playback/core/sessionCore.ts';
import type { TransitionPlayer } from './slideTransition.ts';

interface Presenter extends Pick<TransitionPlayer, 'transition'> {
  isOver(): boolean;
  isWhatIfUnfinished(): boolean;
  next(): void;
}

/**
 * The slideshow's reading time for each character of text. It adds `LOOK_MS` for looking at the
 * diagram, or `THINK_MS` for thinking about a question.
 */
const READ_MS_PER_CHARACTER = 55;
const LOOK_MS = 1800;
const THINK_MS = 7000;
/**
 * How long the slideshow stays at each step of a what-if (a change that the viewer tries on a
 * slide). Each step has only one short sentence to read.
 */
const WHAT_IF_STOP_MS = 2200;

export interface Slideshow {
  /** Starts the slideshow, which presses *Next* whenever a slide has been shown for long enough. */
  start(): void;
  /**
   * Like `start`, but stops at the outcome of the current what-if (a change that the viewer tried
   * on a slide).
   */
  playWhatIf(): void;
}

export function createSlideshow(
  { store, frames, player, pause }: SessionCore,
  presenter: Presenter,
): Slideshow {
  let isLooping = false;
  let shownSince: number | null = null;
  let extent: 'lesson' | 'whatIf' = 'lesson';

  function frame(now: number): void {
    const hasLeftWhatIf = extent === 'whatIf' && !presenter.isWhatIfUnfinished();
    if (hasLeftWhatIf && store.getState().player === 'slideshow') pause();
    const { player: state, lesson, work } = store.getState();
    isLooping = state === 'slideshow';
    if (!isLooping) return;
    frames.request(frame);
    const isArriving = work !== null || presenter.transition.getState() !== null;
    if (shownSince === null || isArriving) shownSince = now;
    const dwellMs = extent === 'whatIf' ? WHAT_IF_STOP_MS : getDwellTimeMs(lesson);
    if (now - shownSince < dwellMs) return;
    if (presenter.isOver()) pause();
    else presenter.next();
    shownSince = null;
  }

  function play(wanted: typeof extent): void {
    extent = wanted;
    player.send({ type: 'START_SLIDESHOW' });
    shownSince = null;
    if (!isLooping) frames.request(frame);
    isLooping = true;
  }

  return { start: () => play('lesson'), playWhatIf: () => play('whatIf') };
}

function getDwellTimeMs({ question, text }: LessonPosition): number {
  if (!question) return LOOK_MS + READ_MS_PER_CHARACTER * (text?.length ?? 0);
  const fullText = [question.question, ...question.options].join('');
  return THINK_MS + READ_MS_PER_CHARACTER * fullText.length;
}
