/** The URL of this page with another hash, which includes its `#`, or with none. */
export const getOwnUrl = (hash = ''): string => location.href.replace(/#.*$/, '') + hash;

export const isOpenedFromFile = (): boolean => !location.protocol.startsWith('http');

/** A link to this page for other people. A local path is private, and of no use to them. */
export const getPageUrl = (hash = ''): string =>
  isOpenedFromFile() ? `paxoscope.html${hash}` : getOwnUrl(hash);

export const FILE_LINK_NOTE =
  'The recipient needs Paxoscope too: they open their own paxoscope.html or a hosted copy, and paste the link anywhere on the page.';

/** The status after a link has been copied. */
export const describeCopiedLink = (): string =>
  isOpenedFromFile() ? `Copied. ${FILE_LINK_NOTE}` : 'Copied.';

/** The hash of a link to any copy of Paxoscope; null for other text. */
export const getLinkHash = (text: string): string | null =>
  /^(?:(?:https?|file):\/\/[^\s#]+|paxoscope\.html)(#\S+)$/.exec(text)?.[1] ?? null;

/** Whether a URL is a file or localhost, which other devices cannot open. */
export function isLocalUrl(address: string): boolean {
  const { protocol, hostname } = new URL(address);
  return protocol === 'file:' || /^(localhost|127\..*|\[::1\]|.*\.localhost)$/.test(hostname);
}
