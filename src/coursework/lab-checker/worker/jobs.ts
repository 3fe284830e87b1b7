import { sum } from 'd3-array';
import { type CheckOptions, type CheckOutcome, checkFiles } from '../checkFiles.ts';
import type { FileKind } from '../input/fileKind.ts';
import { InvalidInputError, type LogSource, readLogs } from '../input/readLog.ts';
import type { TextFile } from '../lines/logEntries.ts';
import type { PatternGuard } from '../lines/patternGuard.ts';
import { type PatternPreview, previewPatterns } from '../lines/previewPatterns.ts';

/** A dropped, pasted or downloaded file. */
export interface LogBlob {
  readonly name: string;
  readonly blob: Blob;
  readonly isGrowing?: boolean;
}

/**
 * A range of bytes in one of the files of a `read` job. `file` is the file's index in the job's
 * input.
 */
export interface ByteRange {
  readonly file: number;
  readonly start: number;
  readonly end: number;
}

export type ReadResult =
  | { readonly ok: true; readonly files: readonly TextFile[] }
  | {
      readonly ok: false;
      readonly reason: string;
      readonly file: string | null;
      readonly fileKind: FileKind | null;
    };

/** The work that the page hands to its worker. Inputs and outputs are plain data. */
export interface Jobs {
  read: { input: readonly LogBlob[]; output: ReadResult };
  check: { input: CheckOptions & { readonly files: readonly TextFile[] }; output: CheckOutcome };
  preview: {
    input: { readonly lines: readonly string[]; readonly patterns: string };
    output: PatternPreview;
  };
}

export type JobName = keyof Jobs;

interface JobHooks {
  readonly guard: PatternGuard;
  /**
   * Reports the job's progress.
   * @param fraction the share of the job that is done, from 0 to 1
   */
  onProgress(fraction: number): void;
  /**
   * Asks the page for a range of bytes from an input file. The worker does not read them itself,
   * because in WebKit a worker of a `file:` page cannot read any blob.
   */
  readRange(range: ByteRange): Promise<ArrayBuffer>;
}

type Handlers = {
  readonly [K in JobName]: (
    input: Jobs[K]['input'],
    hooks: JobHooks,
  ) => Promise<Jobs[K]['output']> | Jobs[K]['output'];
};

const HANDLERS: Handlers = {
  read: readBlobs,
  check: ({ files, ...options }, { guard }) => checkFiles(files, options, guard),
  preview: ({ lines, patterns }, { guard }) => previewPatterns(lines, patterns, guard),
};

export async function runJob<K extends JobName>(
  name: K,
  input: Jobs[K]['input'],
  hooks: JobHooks,
): Promise<Jobs[K]['output']> {
  return HANDLERS[name](input, hooks);
}

async function readBlobs(
  blobs: readonly LogBlob[],
  { onProgress, readRange }: JobHooks,
): Promise<ReadResult> {
  const total = sum(blobs, ({ blob }) => blob.size);
  const sources = blobs.map((blob, file) => toLogSource(blob, file, readRange));
  try {
    const files = await readLogs(sources, (bytes) => onProgress(bytes / (total || 1)));
    return { ok: true, files };
  } catch (error) {
    if (!(error instanceof InvalidInputError)) throw error;
    return { ok: false, reason: error.message, file: error.file, fileKind: error.fileKind };
  }
}

const CHUNK_BYTES = 1024 * 1024;

function toLogSource(
  { blob, ...source }: LogBlob,
  file: number,
  readRange: JobHooks['readRange'],
): LogSource {
  return {
    ...source,
    size: blob.size,
    async *read() {
      for (let start = 0; start < blob.size; start += CHUNK_BYTES)
        yield new Uint8Array(await readRange({ file, start, end: start + CHUNK_BYTES }));
    },
  };
}
