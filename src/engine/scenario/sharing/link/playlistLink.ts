import {
  catchLinkErrors,
  type EncodedLink,
  type LinkError,
  packLinkJson,
  unpackLinkJson,
} from './codec';

/** Encodes the text of a playlist file as the value of `#order=`. */
export function encodePlaylistLink(file: string): Promise<EncodedLink> {
  return catchLinkErrors(async () => {
    const json = JSON.stringify(JSON.parse(file));
    return { ok: true, text: await packLinkJson(json, TOO_LARGE) };
  });
}

const TOO_LARGE = 'this playlist is too large for a link; save it as a file';

/** Returns the text of the playlist file, which still has to be validated. */
export function decodePlaylistLink(
  link: string,
): Promise<{ readonly ok: true; readonly file: string } | LinkError> {
  return catchLinkErrors(async () => ({ ok: true, file: (await unpackLinkJson(link)).json }));
}
