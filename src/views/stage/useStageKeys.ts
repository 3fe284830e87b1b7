import { useEffect, useLayoutEffect } from 'react';
import { type OnStage, pressOnStage } from '../../store/commands/ofStage';
import { isPointed, watchPointer } from '../common/pointedFocus';
import { useWholeSession } from '../common/useSession';

/** What is open above the stage, and where something is written, has all keys to itself. */
const ELSEWHERE = 'dialog, [role="dialog"], [role="menu"], input, textarea, select';

/** The keys of the stage are heard before anything else: a clicker does the same wherever the focus was left. */
export function useStageKeys(stage: OnStage): void {
  const session = useWholeSession();
  useEffect(watchPointer, []);
  // Before the first paint, so that no key is lost once the stage is visible.
  useLayoutEffect(() => {
    /** The space bar is down, and was the stage's. */
    let isTaken = false;
    function onKeyDown(event: KeyboardEvent): void {
      isTaken = false;
      if (isIn(event.target, ELSEWHERE)) return;
      if (event.key === ' ' && isLedTo(document.activeElement)) return;
      if (!pressOnStage(session, stage, event)) return;
      event.preventDefault();
      event.stopPropagation();
      isTaken = event.key === ' ';
      // Else browsers show the focus where a click has left it, as if this key had led there.
      const { activeElement } = document;
      if (activeElement instanceof HTMLElement && isPointed(activeElement)) activeElement.blur();
    }
    /** Some browsers press a button when the key comes up. */
    function onKeyUp(event: KeyboardEvent): void {
      if (isTaken && event.key === ' ') event.preventDefault();
    }
    window.addEventListener('keydown', onKeyDown, { capture: true });
    window.addEventListener('keyup', onKeyUp, { capture: true });
    return () => {
      window.removeEventListener('keydown', onKeyDown, { capture: true });
      window.removeEventListener('keyup', onKeyUp, { capture: true });
    };
  }, [session, stage]);
}

const isIn = (target: EventTarget | null, where: string): boolean =>
  target instanceof Element && target.closest(where) !== null;

/** A key has led the focus to this control, which nothing in the run hangs on. */
const isLedTo = (element: Element | null): boolean =>
  element?.matches('button:focus-visible:not(.st-offer)') === true && !isPointed(element);
