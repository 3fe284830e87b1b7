import type { WorkProgress } from '../../state/state.ts';
import type { FrameScheduler } from './clock.ts';
import type { SessionCore } from './sessionCore.ts';

/** The work budget per frame, after which the page renders and handles input. */
const CHUNK_MS = 12;

/** Smaller during playback, because each frame must also be rendered. */
export const PLAYBACK_CHUNK_MS = 4;

/** Returns a function that tells whether time remains. */
export function startTimeBudget(
  { now }: Pick<FrameScheduler, 'now'>,
  milliseconds = CHUNK_MS,
): () => boolean {
  const end = now() + milliseconds;
  return () => now() < end;
}

interface ChunkedTask {
  readonly label: string;
  readonly last: number | null;
  event(): number;
  /** Does a little more work. Returns true when finished. */
  step(): boolean;
  /** `completed` is false if the task was cancelled. */
  onEnd(completed: boolean): void;
}

/**
 * Runs the first chunk immediately and then one per frame, until the task finishes, another
 * begins or the player leaves its state.
 */
export function runInFrameChunks(
  { store, frames, player }: Pick<SessionCore, 'store' | 'frames' | 'player'>,
  { label, last, event, step, onEnd }: ChunkedTask,
): void {
  let shown: WorkProgress | null = null;

  function frame(): void {
    if (store.getState().work !== shown) {
      onEnd(false);
      return;
    }
    const hasTime = startTimeBudget(frames);
    do {
      if (step()) {
        if (shown) player.send({ type: 'ARRIVE' }, { work: null });
        onEnd(true);
        return;
      }
    } while (hasTime());
    shown = { label, event: event(), last };
    player.send({ type: 'MOVE_IS_LONG' }, { work: shown });
    if (frames.requestWork) frames.requestWork(frame);
    else frames.request(frame);
  }

  if (store.getState().work) store.setState({ work: null });
  frame();
}
