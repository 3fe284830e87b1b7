import { useStore } from 'zustand';
import { useSessionPart } from '../../hooks/useSession';
import { LibraryDialog } from './LibraryDialog';

/** Shows the library dialog when it is requested. */
export function ScenarioLibrary() {
  const layout = useSessionPart('layout');
  const choosing = useStore(layout, (present) => present.libraryMode);
  if (!choosing) return null;
  return <LibraryDialog from={choosing} onClose={() => layout.setState({ libraryMode: null })} />;
}
