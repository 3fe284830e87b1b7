import type { StoreApi } from 'zustand/vanilla';
import { findLastAction } from '../../narration/facts/busyRunQueries.ts';
import type { SessionState } from '../state/state.ts';

/** Whether this change of state shows the outcome of the user's latest fault or repair. */
function showsOutcome(now: SessionState, before: SessionState): boolean {
  // Playback at a steady speed shows no outcome captions, so the next event counts as the outcome.
  if (now.player === 'playing') return now.eventIndex > before.eventIndex;
  const isTold = now.captionTopic === 'outcome' || now.captionTopic === 'routine';
  return (isTold && now.captionTopic !== before.captionTopic) || (before.playing && !now.playing);
}

/**
 * Holds playback while the mouse is over something clickable, so that the target is still there
 * when the user clicks. After a fault or a repair, the mouse is ignored until the outcome has been
 * shown.
 * @returns the function to call when the mouse moves, clicks or leaves
 */
export function createPointerHold(store: StoreApi<SessionState>): (isOverTarget: boolean) => void {
  let awaitsOutcome = false;

  function setHeld(isHeldByPointer: boolean): void {
    if (store.getState().isHeldByPointer !== isHeldByPointer) store.setState({ isHeldByPointer });
  }

  store.subscribe((now, before) => {
    if (now.undoable !== before.undoable)
      awaitsOutcome = now.eventIndex > 0 && findLastAction(now) === now.eventIndex;
    else if (awaitsOutcome && showsOutcome(now, before)) awaitsOutcome = false;
    // While the clock stands, only the user can change the run. The mouse then has to move again.
    if (now.player !== before.player || now.snapshot !== before.snapshot) setHeld(false);
  });

  return (isOverTarget) => {
    const { player } = store.getState();
    const isPlaying = player === 'playing' || player === 'autoplaying';
    setHeld(isOverTarget && isPlaying && !awaitsOutcome);
  };
}
