import type { ReactNode } from 'react';
import { LAB_GUIDE } from '#coursework/lab-checker/labGuide';
import { isSingleFile } from '../services/scenarios/bundledFiles.ts';

/**
 * Whether the manual's pages are served along with the app. The single-file build and the
 * development server do not include them.
 */
export const hasManual = (): boolean => import.meta.env?.PROD === true && !isSingleFile();

interface ManualLinkProps {
  /** The name of a file in `docs`, without its extension. The default is the contents page. */
  readonly page?: string;
  readonly children: ReactNode;
}

/** A link that opens a page of the manual in a new tab. Without the manual, it is plain text. */
export function ManualLink({ page = 'index', children }: ManualLinkProps): ReactNode {
  if (!hasManual()) return children;
  return (
    <a href={`manual/${page}.html`} target="_blank" rel="noreferrer">
      {children}
    </a>
  );
}

/**
 * Renders a message from the lab checker. If the message mentions the manual's lab guide, that
 * mention becomes a link.
 */
export function TextWithManualLink({ text }: { readonly text: string }): ReactNode {
  const at = text.indexOf(LAB_GUIDE);
  if (at < 0) return text;
  return (
    <>
      {text.slice(0, at)}
      <ManualLink page="importing-traces">{LAB_GUIDE}</ManualLink>
      {text.slice(at + LAB_GUIDE.length)}
    </>
  );
}
