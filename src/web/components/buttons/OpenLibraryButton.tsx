import type { ReactElement } from 'react';
import { createLibraryScenario, LIBRARY_TITLE } from '#engine/session/sandbox/newRun';
import { useSessionPart } from '../../hooks/useSession.ts';

/**
 * A button that opens the sandbox with a new run, in which the user calls the MIT lab's Paxos
 * library directly.
 */
export function OpenLibraryButton(): ReactElement {
  const { goTo } = useSessionPart('screens');
  const open = (): void =>
    void goTo({ kind: 'scenario', scenario: createLibraryScenario(), id: null, view: 'sandbox' });
  return (
    <button type="button" className="button" onClick={open}>
      {LIBRARY_TITLE}
    </button>
  );
}
