import type { ReactNode } from 'react';
import { LAB_GUIDE } from '#coursework/lab-checker/labGuide';
import { isSingleFile } from '../services/scenarios/bundledFiles.ts';
import { OnlineLink } from './OnlineLink.tsx';

/**
 * Whether the manual's pages are served along with the app. The single-file build and the
 * development server do not include them.
 */
export const hasManual = (): boolean => import.meta.env?.PROD === true && !isSingleFile();

interface ManualLinkProps {
  /** The name of a file in `docs`, without its extension. The default is the contents page. */
  readonly page?: string;
  /** Text that the manual searches for as it opens. */
  readonly query?: string;
  readonly children: ReactNode;
}

/** A link that opens a page of the manual in a new tab. Without the manual, it is plain text. */
export function ManualLink({ page = 'index', query, children }: ManualLinkProps): ReactNode {
  if (!hasManual()) return children;
  // The query goes into the hash, which the browser does not send to the server.
  const hash = query ? `#${new URLSearchParams({ search: query })}` : '';
  return (
    <OnlineLink href={`manual/${page}.html${hash}`} target="_blank" rel="noreferrer">
      {children}
    </OnlineLink>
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
