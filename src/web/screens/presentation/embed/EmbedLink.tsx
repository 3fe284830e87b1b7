import { ExternalLink } from 'lucide-react';
import type { ComponentProps, ReactElement } from 'react';

/** A link from an embed to a tab of its own. */
export function EmbedLink(props: ComponentProps<'a'>): ReactElement {
  return (
    <a className="embed-link" target="_blank" rel="noopener" {...props}>
      Open <span className="embed-link-place">in Paxoscope</span>{' '}
      <ExternalLink role="img" aria-label="(new tab)" />
    </a>
  );
}
