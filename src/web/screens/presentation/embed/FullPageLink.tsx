import { type ReactElement, useState } from 'react';
import { onPlainClick } from '../../../design-system/onPlainClick.ts';
import { usePageSession } from '../../../hooks/useSession.ts';
import { openTab } from '../../../services/frameSandbox.ts';
import { getFullPageHash } from '../../../services/url/embedOptions.ts';
import { getOwnUrl } from '../../../services/url/pageUrl.ts';
import { encodePlaceLink } from '../../../services/url/placeLink.ts';
import { getDisplayUrlOptions } from '../../../services/url/urlOptions.ts';
import { EmbedLink } from './EmbedLink.tsx';

/** A link that continues the embedded lesson or sandbox in a new tab, at the current position. */
export function FullPageLink(): ReactElement {
  const page = usePageSession();
  const [hash, setHash] = useState(() => getFullPageHash(location.hash));

  /**
   * Updates the link to the current position and returns its hash, or null if the run is too large
   * for a link. It also runs on hover and focus, so that middle-clicking or copying the link works
   * too.
   */
  function update(): string | null {
    // An embed has only what its author chose to share, so nothing more is left out.
    page.sharing.includesPrivateParts.setState(true);
    const link = encodePlaceLink(page);
    if (!link.ok) return null;
    const { theme } = page.store.getState().preferences;
    const display = getDisplayUrlOptions(location.hash, page.layout.getState(), theme);
    const current = [link.hash, ...display].join('&');
    setHash(current);
    return current;
  }

  function open(): void {
    const current = update();
    if (!current)
      page.notices.showToast(
        'This run is too large for a link, so the new tab starts from the beginning.',
      );
    const problem = openTab(getOwnUrl(current ?? getFullPageHash(location.hash)));
    if (problem) page.notices.report(problem);
  }

  return (
    <EmbedLink href={hash} onPointerEnter={update} onFocus={update} onClick={onPlainClick(open)} />
  );
}
