import { BREAKPOINTS } from '../design-system/breakpoints.ts';
import type { UrlOptions } from '../services/url/urlHash.ts';

/**
 * Adapts a shared link for a phone. If the run was shared with the *Details* panel open, it opens
 * without that panel, which would leave no space for the diagrams.
 */
export function fitLinkToScreen(link: UrlOptions): UrlOptions {
  const isSharedWithDetails = link.view === 'bench' && link.run !== null;
  const namesPanels = link.regions !== null || link.full !== null;
  const isPhone = matchMedia(`${BREAKPOINTS.phone}, ${BREAKPOINTS.low}`).matches;
  return isSharedWithDetails && !namesPanels && isPhone ? { ...link, view: 'sandbox' } : link;
}
