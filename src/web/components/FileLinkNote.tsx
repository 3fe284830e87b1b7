import { FILE_LINK_NOTE, isOpenedFromFile } from '../services/url/pageUrl.ts';

/** Goes with every shared link, and explains one that was made in a page opened from a file. */
export function FileLinkNote() {
  return isOpenedFromFile() ? <p>{FILE_LINK_NOTE}</p> : null;
}
