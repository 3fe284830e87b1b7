import { ExternalLink } from 'lucide-react';
import type { ComponentProps, ReactElement } from 'react';

/**
 * The *Open in Paxoscope* link, which leads from an embedded copy of the app to the full app in a
 * new tab.
 */
export function EmbedLink(props: ComponentProps<'a'>): ReactElement {
  return (
    <a className="embed-link" target="_blank" rel="noopener" {...props}>
      Open <span className="embed-link-place">in Paxoscope</span>{' '}
      <ExternalLink role="img" aria-label="(new tab)" />
    </a>
  );
}
