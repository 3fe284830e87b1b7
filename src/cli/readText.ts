import { closeSync, openSync, readSync } from 'node:fs';
import { detectFileKind, FILE_HEAD_LENGTH } from '#coursework/lab-checker/input/fileKind';
import { MAX_FILE_BYTES } from '#engine/scenario/format/limits';
import { createDecoder, type DecodedText, decodeText } from '#lib/decodeText';
import { suggestCommand } from './suggestCommand.ts';

/**
 * Reads a command's input file as text. It stops just past the size limit, so huge files and
 * endless pipes are refused at once.
 * @param expected the kind of file that the command takes. If the file is of another kind, the
 *   error names the command that handles it.
 */
export function readText(file: string, expected?: 'scenario' | 'history'): DecodedText {
  let bytes: Uint8Array;
  try {
    bytes = readAtMost(file, MAX_FILE_BYTES + 1);
  } catch (error) {
    return { ok: false, reason: `cannot be read: ${(error as Error).message}` };
  }
  const head = createDecoder(bytes).decode(bytes.subarray(0, FILE_HEAD_LENGTH));
  const kind = expected && detectFileKind(head);
  if (kind && kind !== expected) return { ok: false, reason: suggestCommand(kind) };
  if (bytes.length > MAX_FILE_BYTES) return { ok: false, reason: 'expected at most 5 MiB' };
  const decoded = decodeText(bytes);
  return decoded.ok ? decoded : { ok: false, reason: `cannot be read: ${decoded.reason}` };
}

export function readAtMost(file: string, maxBytes: number): Buffer {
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
