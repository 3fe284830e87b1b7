import { useSession, useSessionPart } from '../../hooks/useSession.ts';

/** Shown instead of the comparison when no client has made a call. */
export function NothingToCompare() {
  const { goToEnd } = useSessionPart('playback');
  const hasClerks = useSession(({ snapshot }) => snapshot.world.clerks.length > 0);
  return (
    <div className="compare">
      {hasClerks ? (
        <>
          <p>
            No client has sent a request yet, so there is nothing to compare. Continue the run, or
            send a request from the Key/value panel.
          </p>
          <button type="button" className="button button-primary" onClick={() => goToEnd()}>
            Go to the end and compare
          </button>
        </>
      ) : (
        <p>
          There is nothing to compare here: Start and Propose are specific to one protocol. Client
          requests work with every protocol, so open a scenario with clerks (C1, C2, …).
        </p>
      )}
    </div>
  );
}
