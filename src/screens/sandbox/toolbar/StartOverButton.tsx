import type { ReactElement } from 'react';
import { usePageSession } from '../../../page/hooks/useSession';
import { openNewRun } from '../../../session/sandbox/newRun';

/** Leaves an experiment, a bug or the user's own run for an empty one. */
export function StartOverButton(): ReactElement {
  const session = usePageSession();
  return (
    <button
      type="button"
      className="button start-over"
      title="Start an empty run with the same servers and protocol. Undo brings this one back"
      onClick={() => openNewRun(session, {})}
    >
      Start over
    </button>
  );
}
