import { useStore } from 'zustand';
import { usePrefetch } from '../../hooks/useDownload';
import { useSessionPart } from '../../hooks/useSession';
import { LibraryDialog } from './LibraryDialog';
import { loadSearchCommands } from './useSearchCommands';

/** Shows the library dialog when it is requested. */
export function ScenarioLibrary() {
  const layout = useSessionPart('layout');
  const choosing = useStore(layout, (present) => present.libraryMode);
  usePrefetch(loadSearchCommands);
  if (!choosing) return null;
  return <LibraryDialog from={choosing} onClose={() => layout.setState({ libraryMode: null })} />;
}
