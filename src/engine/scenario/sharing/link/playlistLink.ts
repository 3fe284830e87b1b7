import { decodePlaylist } from '../../format/playlist.ts';
import {
  catchLinkErrors,
  type EncodedLink,
  type LinkError,
  packLinkJson,
  unpackLinkJson,
} from './codec.ts';

/** Encodes the text of a playlist file as the value of `#order=`. */
export function encodePlaylistLink(file: string): EncodedLink {
  // Never hand out a link that could not be opened again.
  const decoded = decodePlaylist(file);
  if (!decoded.ok) return decoded;
  return catchLinkErrors(() => {
    const json = JSON.stringify(JSON.parse(file));
    return { ok: true, text: packLinkJson(json, TOO_LARGE) };
  });
}

const TOO_LARGE = 'this playlist is too large for a link; save it as a file';

/**
 * Decodes the value of `#order=` to the text of a playlist file, which the caller still has to
 * validate.
 */
export function decodePlaylistLink(
  link: string,
): { readonly ok: true; readonly file: string } | LinkError {
  return catchLinkErrors(() => ({ ok: true, file: unpackLinkJson(link).json }));
}
