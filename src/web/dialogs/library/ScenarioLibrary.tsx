import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { usePrefetch } from '../../hooks/useDownload.ts';
import { useSessionPart } from '../../hooks/useSession.ts';
import { LibraryDialog } from './LibraryDialog.tsx';
import { loadSearchCommands } from './useSearchCommands.ts';

/**
 * Shows the *Search* dialog while it is open. The dialog is not loaded lazily, so that no keystroke
 * is lost when it opens. Only the commands and summaries that it searches are downloaded later.
 */
export function ScenarioLibrary(): ReactNode {
  const layout = useSessionPart('layout');
  const from = useStore(layout, (present) => present.libraryMode);
  usePrefetch(loadSearchCommands);
  return (
    from && <LibraryDialog from={from} onClose={() => layout.setState({ libraryMode: null })} />
  );
}
