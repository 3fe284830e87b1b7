import { MAX_FILE_BYTES } from '../scenario/format/limits.ts';

/**
 * The text of an exported run, and how much of the run it covers. An export that would exceed its
 * size limit is truncated at the end.
 */
export interface ExportResult {
  readonly text: string;
  /**
   * The number of entries that were written, out of the total in `of`. An entry is an event of the
   * run, or an event of the client history in a Jepsen export.
   */
  readonly told: number;
  readonly of: number;
}

/**
 * The size limit of an export, in bytes of UTF-8. It equals the import limit, so that every export
 * can be read back.
 */
export const MAX_EXPORT_BYTES = MAX_FILE_BYTES;

/** A string builder with a size limit. */
export interface BoundedBuffer {
  /**
   * Appends the piece and returns true. If the piece would exceed the size limit, it adds nothing
   * and returns false.
   */
  add(piece: string): boolean;
  text(): string;
}

export function createBoundedBuffer(maxBytes: number): BoundedBuffer {
  const pieces: string[] = [];
  let bytes = 0;
  return {
    add(piece) {
      const size = utf8Length(piece);
      if (bytes + size > maxBytes) return false;
      bytes += size;
      pieces.push(piece);
      return true;
    },
    text: () => pieces.join(''),
  };
}

const encoder = new TextEncoder();

export function utf8Length(text: string): number {
  return encoder.encode(text).length;
}
