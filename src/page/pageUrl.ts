/** The URL of this page with another hash, which includes its `#`, or with none. */
export const getPageUrl = (hash = ''): string => location.href.replace(/#.*$/, '') + hash;
