/**
 * Returns the URL of this page with its hash replaced.
 * @param hash the new hash including its `#`, or an empty string for none
 */
export const getOwnUrl = (hash = ''): string => location.href.replace(/#.*$/, '') + hash;

export const isOpenedFromFile = (): boolean => !location.protocol.startsWith('http');

/**
 * Returns a link to this page that can be given to other people. If the page was opened from a
 * file, the local path is left out, because it is private and useless to them.
 */
export const getPageUrl = (hash = ''): string =>
  isOpenedFromFile() ? `paxoscope.html${hash}` : getOwnUrl(hash);

export const FILE_LINK_NOTE =
  'The recipient needs Paxoscope too: they open their own paxoscope.html or a hosted copy, and paste the link anywhere on the page.';

/** Returns the status message to show after a link has been copied. */
export const describeCopiedLink = (): string =>
  isOpenedFromFile() ? `Copied. ${FILE_LINK_NOTE}` : 'Copied.';

/** Returns the hash of a link to any copy of Paxoscope, or null if the text is not such a link. */
export const getLinkHash = (text: string): string | null =>
  /^(?:(?:https?|file):\/\/[^\s#]+|paxoscope\.html)(#\S+)$/.exec(text)?.[1] ?? null;

/** Whether a URL is a file or localhost, which other devices cannot open. */
export function isLocalUrl(address: string): boolean {
  const { protocol, hostname } = new URL(address);
  return protocol === 'file:' || /^(localhost|127\..*|\[::1\]|.*\.localhost)$/.test(hostname);
}
