import { MAX_FILE_BYTES } from '../scenario/format/limits.ts';

/** An export that exceeds its size limit is truncated at the end. */
export interface ExportResult {
  readonly text: string;
  /** Number of entries written (events of the run or of the client history), out of `of`. */
  readonly told: number;
  readonly of: number;
}

/** In UTF-8. Equals the import limit, so that exports can be read back. */
export const MAX_EXPORT_BYTES = MAX_FILE_BYTES;

/** A string builder with a size limit. */
export interface BoundedBuffer {
  /** Returns false and adds nothing if the piece does not fit. */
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
