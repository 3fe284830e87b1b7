import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { usePrefetch } from '../../hooks/useDownload.ts';
import { useSessionPart } from '../../hooks/useSession.ts';
import { LibraryDialog } from './LibraryDialog.tsx';
import { loadSearchCommands } from './useSearchCommands.ts';

/**
 * Shows the Search dialog while it is open. The dialog is part of the first download, so its field
 * takes every key at once. Only the commands and summaries that it searches arrive later.
 */
export function ScenarioLibrary(): ReactNode {
  const layout = useSessionPart('layout');
  const from = useStore(layout, (present) => present.libraryMode);
  usePrefetch(loadSearchCommands);
  return (
    from && <LibraryDialog from={from} onClose={() => layout.setState({ libraryMode: null })} />
  );
}
