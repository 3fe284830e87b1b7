import type { ReactNode } from 'react';
import { useDownload } from '../hooks/useDownload.ts';

interface DownloadedProps<Module> {
  /** Imports the module. It must be the same function on every render. */
  load(): Promise<Module>;
  /** Called if the download fails. It should close the part of the UI that needed the module. */
  onFailure(): unknown;
  children(module: Module): ReactNode;
}

/** Downloads a module on demand. It renders nothing until the module has arrived. */
export function Downloaded<Module>({
  load,
  onFailure,
  children,
}: DownloadedProps<Module>): ReactNode {
  const module = useDownload(load, onFailure);
  return module && children(module);
}
