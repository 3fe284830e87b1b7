import { closeSync, openSync, readSync } from 'node:fs';
import { type DecodedText, decodeText } from '../lib/decodeText';
import { MAX_FILE_BYTES } from '../scenario/format/limits';

/** Reads a command's input file. Stops just past the size limit, so huge files and endless pipes are refused at once. */
export function readText(file: string): DecodedText {
  let bytes: Uint8Array;
  try {
    bytes = readAtMost(file, MAX_FILE_BYTES + 1);
  } catch (error) {
    return { ok: false, reason: `cannot be read: ${(error as Error).message}` };
  }
  if (bytes.length > MAX_FILE_BYTES) return { ok: false, reason: 'expected at most 5 MiB' };
  const decoded = decodeText(bytes);
  return decoded.ok ? decoded : { ok: false, reason: `cannot be read: ${decoded.reason}` };
}

function readAtMost(file: string, maxBytes: number): Buffer {
  const handle = openSync(file, 'r');
  try {
    const buffer = Buffer.alloc(maxBytes);
    let length = 0;
    while (length < buffer.length) {
      const count = readSync(handle, buffer, length, buffer.length - length, null);
      if (count === 0) break;
      length += count;
    }
    return buffer.subarray(0, length);
  } finally {
    closeSync(handle);
  }
}
