import { ExternalLink } from 'lucide-react';
import { getFullPageHash } from '../../../page/url/embedOptions';

/** Opens the embedded lesson or sandbox in a tab of its own. */
export function FullPageLink() {
  return (
    <a className="embed-link" href={getFullPageHash(location.hash)} target="_blank" rel="noopener">
      Open <span className="embed-link-place">in Paxoscope</span>{' '}
      <ExternalLink role="img" aria-label="(new tab)" />
    </a>
  );
}
