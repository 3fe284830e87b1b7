import { type ReactElement, useMemo } from 'react';
import { findHoldUp } from '../../session/narration/holdUp';
import { applyRemedy } from '../../session/sandbox/remedies';
import { usePageSession, useSession } from '../hooks/useSession';
import './holdUpLine.css';

/** Why a request is held up, and a button for the remedy. Empty while a script's captions explain the run. */
export function HoldUpLine(): ReactElement {
  const { record, actions } = usePageSession();
  const scenario = useSession((state) => state.scenario);
  const snapshot = useSession((state) => state.snapshot);
  const isScripted = useSession(({ lesson }) => lesson.slides > 0 && lesson.leftAtSlide === null);
  const holdUp = useMemo(() => {
    const { run } = record.getCurrentRun();
    // A throttled view can still show the previous run.
    return isScripted || run.scenario !== scenario ? null : findHoldUp(run, snapshot);
  }, [record, scenario, snapshot, isScripted]);
  const remedy = holdUp?.remedy;
  return (
    <span className="hold-up" aria-live="polite">
      {holdUp && <span>{holdUp.text} </span>}
      {remedy && (
        <button type="button" className="button" onClick={() => applyRemedy(actions, remedy)}>
          {remedy.label}
        </button>
      )}
    </span>
  );
}
