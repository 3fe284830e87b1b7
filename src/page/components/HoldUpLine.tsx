import { type ReactElement, useMemo } from 'react';
import { findHoldUp, findWipedServers } from '../../narration/sentences/holdUp';
import { applyRemedy } from '../../session/playback/userActions';
import { openNewRun } from '../../session/sandbox/newRun';
import { usePageSession, useSession } from '../hooks/useSession';
import './holdUpLine.css';

/** Why a request is held up, or that messages are held, and a button for the remedy. Empty while a script's captions explain the run. */
export function HoldUpLine(): ReactElement {
  const session = usePageSession();
  const { record, actions } = session;
  const trace = useSession((state) => state.trace);
  const eventIndex = useSession((state) => state.eventIndex);
  const scenario = useSession((state) => state.scenario);
  const snapshot = useSession((state) => state.snapshot);
  const isScripted = useSession(({ lesson }) => lesson.slides > 0 && lesson.leftAtSlide === null);
  const holdUp = useMemo(() => {
    const { run } = record.getCurrentRun();
    // A throttled view can still show the previous run.
    if (isScripted || run.scenario !== scenario) return null;
    return findHoldUp(run, snapshot, findWipedServers(trace, record.eventAt, eventIndex));
  }, [record, scenario, snapshot, trace, eventIndex, isScripted]);
  const { remedy, otherPolicy } = holdUp ?? {};
  return (
    <span className={holdUp?.isReminder ? 'held-reminder' : 'hold-up'} aria-live="polite">
      {holdUp && <span>{holdUp.text} </span>}
      {remedy && (
        <button type="button" className="button" onClick={() => applyRemedy(actions, remedy)}>
          {remedy.label}
        </button>
      )}
      {otherPolicy && (
        <button
          type="button"
          className="button"
          onClick={() => openNewRun(session, { preemption: otherPolicy })}
        >
          New run with backoff
        </button>
      )}
    </span>
  );
}
