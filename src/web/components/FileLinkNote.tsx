import { FILE_LINK_NOTE, isOpenedFromFile } from '../services/url/pageUrl.ts';

/**
 * A note to show beside any link that the user shares. It appears only if the app was opened from a
 * local file, and explains what that means for the link.
 */
export function FileLinkNote() {
  return isOpenedFromFile() ? <p>{FILE_LINK_NOTE}</p> : null;
}
