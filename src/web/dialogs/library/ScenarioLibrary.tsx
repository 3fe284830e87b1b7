import { useStore } from 'zustand';
import { useDownload, usePrefetch } from '../../hooks/useDownload';
import { useSessionPart } from '../../hooks/useSession';
import { loadSearchCommands } from './useSearchCommands';

export const loadLibraryDialog = () => import('./LibraryDialog');

/** Shows the library dialog when it is requested. No first screen needs it, so it is downloaded in the background. */
export function ScenarioLibrary() {
  const layout = useSessionPart('layout');
  const choosing = useStore(layout, (present) => present.libraryMode);
  const close = (): void => layout.setState({ libraryMode: null });
  const code = useDownload(choosing ? loadLibraryDialog : null, close);
  usePrefetch(loadLibraryDialog);
  usePrefetch(loadSearchCommands);
  return choosing && code && <code.LibraryDialog from={choosing} onClose={close} />;
}
