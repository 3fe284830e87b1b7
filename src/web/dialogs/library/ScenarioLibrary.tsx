import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { useWindowKeys } from '../../design-system/useWindowKeys.ts';
import { useDownload, usePrefetch } from '../../hooks/useDownload.ts';
import { useSessionPart } from '../../hooks/useSession.ts';
import type { LibraryMode } from '../../services/layout.ts';
import { loadSearchCommands } from './useSearchCommands.ts';

export const loadLibraryDialog = () => import('./LibraryDialog.tsx');

/**
 * Shows the *Search* dialog when it is requested. No screen needs the dialog at startup, so its
 * code is downloaded in the background.
 */
export function ScenarioLibrary(): ReactNode {
  const layout = useSessionPart('layout');
  const from = useStore(layout, (present) => present.libraryMode);
  usePrefetch(loadLibraryDialog);
  usePrefetch(loadSearchCommands);
  return from && <Search from={from} onClose={() => layout.setState({ libraryMode: null })} />;
}

/**
 * Loads the *Search* dialog and renders it. Keys that the user types before its code has arrived
 * become the start of the query, and do not trigger keyboard shortcuts.
 */
function Search(props: { readonly from: LibraryMode; onClose(): void }): ReactNode {
  const code = useDownload(loadLibraryDialog, props.onClose);
  const [typed, setTyped] = useState('');
  function type(event: KeyboardEvent): void {
    if (event.key === 'Escape') props.onClose();
    if (event.key.length > 1 || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
    setTyped((text) => text + event.key);
  }
  useWindowKeys((event) => !code && type(event), { capture: true, isExclusive: !code });
  return code && <code.LibraryDialog {...props} typed={typed} />;
}
