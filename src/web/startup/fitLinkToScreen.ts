import { BREAKPOINTS } from '../design-system/breakpoints.ts';
import type { UrlOptions } from '../services/url/urlHash.ts';

/** A run that was shared with Details open shows a phone its picture, for which Details would leave no room. */
export function fitLinkToScreen(link: UrlOptions): UrlOptions {
  const isSharedWithDetails = link.view === 'bench' && link.run !== null;
  const namesPanels = link.regions !== null || link.full !== null;
  const isPhone = matchMedia(`${BREAKPOINTS.phone}, ${BREAKPOINTS.low}`).matches;
  return isSharedWithDetails && !namesPanels && isPhone ? { ...link, view: 'sandbox' } : link;
}
