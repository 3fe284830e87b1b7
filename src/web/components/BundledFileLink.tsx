import type { MouseEvent, ReactNode } from 'react';
import { downloadFile } from '../design-system/downloadFile.ts';
import { fetchText } from '../services/scenarios/bundledFiles.ts';

interface BundledFileLinkProps {
  readonly path: string;
  readonly children: ReactNode;
}

/**
 * A link that downloads a text file bundled with the app. It also works offline and in the
 * single-file build.
 */
export function BundledFileLink({ path, children }: BundledFileLinkProps) {
  async function download(event: MouseEvent): Promise<void> {
    event.preventDefault();
    downloadFile(path.replace(/^.*\//, ''), 'text/plain', await fetchText(path));
  }
  return (
    <a href={path} download onClick={(event) => void download(event)}>
      {children}
    </a>
  );
}
