import { decodeText, trimPartialLine } from '../lib/decodeText';
import { MAX_FILE_BYTES } from '../scenario/format/limits';
import type { Problem } from '../session/state';
import type { TextFile } from '../trace-import/parseLog';

type Bytes = Pick<Blob, 'arrayBuffer'>;

/** A file from a file picker or a drop. */
export interface OpenableFile extends Bytes {
  readonly name: string;
  readonly size: number;
  slice(start: number, end: number): Bytes;
}

type FileReadResult = TextFile & { readonly problem: Problem | null };

/** If the files exceed the size limit together, long ones are truncated at a line boundary. */
export function readTextFiles(files: readonly OpenableFile[]): Promise<FileReadResult[]> {
  const isOverLimit = files.reduce((sum, { size }) => sum + size, 0) > MAX_FILE_BYTES;
  return Promise.all(
    files.map((file) => readTextFile(file, isOverLimit ? MAX_FILE_BYTES / files.length : null)),
  );
}

/** Reports a problem if the encoding cannot be determined without guessing. */
async function readTextFile(file: OpenableFile, max: number | null): Promise<FileReadResult> {
  const { name } = file;
  const isLong = max !== null && file.size > max;
  const bytes = new Uint8Array(await (isLong ? file.slice(0, max) : file).arrayBuffer());
  const decoded = decodeText(isLong ? trimPartialLine(bytes) : bytes);
  if (decoded.ok) return { name, text: decoded.text, isLong, problem: null };
  const problem = { title: `${name} cannot be opened`, reason: decoded.reason };
  return { name, text: '', isLong, problem };
}
