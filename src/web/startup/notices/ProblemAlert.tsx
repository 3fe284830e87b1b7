import { X } from 'lucide-react';
import type { Problem as Trouble } from '#engine/session/state/state';
import { findViolation } from '#engine/snapshot/violations';
import { SaveRunButton } from '../../components/buttons/SaveRunButton.tsx';
import { TextWithManualLink } from '../../components/ManualLink.tsx';
import { useSession, useSessionPart } from '../../hooks/useSession.ts';
import { showViolationProof } from '../../services/safetyPanelStore.ts';
import { isPageReachable } from '../../services/scenarios/bundledFiles.ts';
import './notices.css';

/**
 * Reports an error, a broken rule or a safety violation and offers next steps. The current run is left as it is.
 */
export function ProblemAlert() {
  const { report } = useSessionPart('notices');
  const problem = useSession((state) => state.problem);
  if (!problem) return null;
  const { title, reason, broken, suggestion, recovery } = problem;
  // A parser's error, such as "line 3: expected a number", is set as code.
  const isSentence = Boolean(broken) || recovery === 'reloading' || /^[A-Z].*\.$/.test(reason);
  return (
    <div className="problem" data-broken={broken?.kind}>
      <div>
        <div role="alert">
          {/* The caption and the verdict already show a violation, but only an alert is heard at once. */}
          {broken && <span className="visually-hidden">{`${title} `}</span>}
          <strong>{broken ? 'What must hold' : title}</strong>
          <p className={isSentence ? 'problem-message' : 'mono'}>
            <TextWithManualLink text={reason} />
          </p>
          {!broken && <p>{recovery ? 'The run is kept.' : 'What is on the screen was kept.'}</p>}
        </div>
        {broken && <ViolationActions broken={broken} />}
        {suggestion && <OpenSuggestedScenario meant={suggestion} />}
        {recovery && <RecoveryActions by={recovery} />}
      </div>
      <button type="button" className="button" aria-label="Dismiss" onClick={() => report(null)}>
        <X size={16} aria-hidden="true" />
      </button>
    </div>
  );
}

/** Buttons that go to a violation's proof or to the event before it. */
function ViolationActions({
  broken: { property, at },
}: {
  broken: NonNullable<Trouble['broken']>;
}) {
  const notices = useSessionPart('notices');
  const playback = useSessionPart('playback');
  const safety = useSessionPart('safety');
  const isAtViolation = useSession(
    ({ snapshot }) => findViolation(snapshot, property)?.step === at,
  );

  function showProof() {
    notices.report(null);
    if (!isAtViolation) playback.seek(at);
    showViolationProof(safety, property);
  }

  function goBack() {
    notices.report(null);
    playback.seek(at - 1);
  }

  return (
    <div className="problem-actions">
      <button type="button" className="button button-primary" onClick={showProof}>
        Show the proof
      </button>
      <button type="button" className="button" onClick={goBack}>
        Go back before it
      </button>
    </div>
  );
}

function OpenSuggestedScenario({
  meant: { id, title },
}: {
  meant: NonNullable<Trouble['suggestion']>;
}) {
  const { openById } = useSessionPart('scenarios');
  return (
    <div className="problem-actions">
      <button type="button" className="button button-primary" onClick={() => void openById(id)}>
        Open “{title}”
      </button>
    </div>
  );
}

/**
 * The buttons shown after an error in the app itself. They save the run as a file and, if that can
 * help, reload the page.
 */
function RecoveryActions({ by }: { by: NonNullable<Trouble['recovery']> }) {
  const { saveNow } = useSessionPart('sharing');
  const { showToast } = useSessionPart('notices');

  /**
   * Saves the run and reloads the page, but only if the server is reachable. Without a connection,
   * reloading would replace the app with the browser's error page.
   */
  async function reload(): Promise<void> {
    if (await isPageReachable()) {
      saveNow();
      location.reload();
    } else showToast('There is still no connection.');
  }

  return (
    <div className="problem-actions">
      {by === 'reloading' && (
        <button type="button" className="button button-primary" onClick={() => void reload()}>
          Reload and continue
        </button>
      )}
      <SaveRunButton />
    </div>
  );
}
