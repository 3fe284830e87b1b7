import { MAX_FILE_BYTES } from '#engine/scenario/format/limits';
import { type DecodedText, decodeText } from '#lib/decodeText';

/** Reads a file that is parsed as a whole: a scenario, a playlist or a client history. */
export async function readDocument(file: Blob): Promise<DecodedText> {
  if (file.size > MAX_FILE_BYTES) return { ok: false, reason: 'expected at most 5 MiB' };
  try {
    return decodeText(new Uint8Array(await file.arrayBuffer()));
  } catch (error) {
    return { ok: false, reason: `cannot be read: ${(error as Error).message}` };
  }
}
