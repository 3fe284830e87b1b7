import { sum } from 'd3-array';
import { createDecoder, isUnmarkedUtf16, stripColours, UNMARKED_UTF16 } from '#lib/decodeText';
import type { TextFile } from '../lines/logEntries.ts';
import { parseLogEntries } from '../lines/logEntries.ts';
import { describesPaxosEvent, hasEventKey, hasMessageShape } from '../lines/messageShapes.ts';
import { detectFileKind, FILE_HEAD_LENGTH, type FileKind } from './fileKind.ts';
import {
  MAX_KEPT_LENGTH,
  MAX_LINE_LENGTH,
  MAX_TRACE_BYTES,
  MAX_TRACE_LINES,
  TOO_MANY_BYTES,
  TRY_FEWER_TESTS,
} from './limits.ts';
import { shortenLongValues } from './shortenValues.ts';

/** A file, pipe or download. */
export interface LogSource {
  readonly name: string;
  /** The size in bytes, or 0 if it is unknown. */
  readonly size: number;
  /** Whether the file is still being written, in which case its last line may be incomplete. */
  readonly isGrowing?: boolean;
  read(): AsyncIterable<Uint8Array>;
}

/** Input that cannot be checked. The message is meant for the user. */
export class InvalidInputError extends Error {
  /** The name of the invalid file, or null if the error concerns all files together. */
  readonly file: string | null;
  /**
   * The detected kind of the file, such as a scenario, if it was refused for not being a trace.
   * Otherwise null.
   */
  readonly fileKind: FileKind | null;

  constructor(message: string, file: string | null = null, fileKind: FileKind | null = null) {
    super(message);
    this.file = file;
    this.fileKind = fileKind;
  }
}

interface Totals {
  bytes: number;
  lines: number;
  keptLength: number;
}

/**
 * Streams the files and keeps their text with long values shortened.
 * @throws InvalidInputError as soon as a limit is exceeded or a file turns out not to be a trace
 */
export async function readLogs(
  sources: readonly LogSource[],
  onBytesRead: (bytes: number) => void = () => {},
): Promise<TextFile[]> {
  if (sum(sources, ({ size }) => size) > MAX_TRACE_BYTES)
    throw new InvalidInputError(TOO_MANY_BYTES);
  const totals: Totals = { bytes: 0, lines: 0, keptLength: 0 };
  const files: TextFile[] = [];
  for (const source of sources) {
    const collector = createLineCollector(source, totals);
    let decoder: TextDecoder | null = null;
    for await (const bytes of readChunks(source)) {
      totals.bytes += bytes.length;
      if (totals.bytes > MAX_TRACE_BYTES) throw new InvalidInputError(TOO_MANY_BYTES);
      decoder ??= createDecoder(bytes);
      collector.add(decoder.decode(bytes, { stream: true }));
      onBytesRead(totals.bytes);
    }
    collector.add(decoder?.decode() ?? '');
    files.push(collector.finish());
  }
  return files;
}

/**
 * Yields the bytes of the source in chunks. The first chunk is made long enough to detect the
 * file's encoding and kind.
 */
async function* readChunks(source: LogSource): AsyncGenerator<Uint8Array> {
  let head: Uint8Array[] | null = [];
  let headLength = 0;
  try {
    for await (const bytes of source.read()) {
      if (!head) {
        yield bytes;
        continue;
      }
      head.push(bytes);
      headLength += bytes.length;
      if (headLength < FILE_HEAD_LENGTH) continue;
      yield concat(head, headLength);
      head = null;
    }
  } catch (error) {
    throw new InvalidInputError(`cannot be read: ${(error as Error).message}`, source.name);
  }
  if (head) yield concat(head, headLength);
}

function concat(chunks: readonly Uint8Array[], length: number): Uint8Array {
  const joined = new Uint8Array(length);
  let at = 0;
  for (const chunk of chunks) {
    joined.set(chunk, at);
    at += chunk.length;
  }
  return joined;
}

interface LineCollector {
  add(text: string): void;
  finish(): TextFile;
}

function createLineCollector({ name, isGrowing }: LogSource, totals: Totals): LineCollector {
  const blocks: string[] = [];
  const undecodableLines: number[] = [];
  const undecodableMessages: number[] = [];
  let format: TextFormat | null = null;
  let partialLine = '';
  let lineCount = 0;

  function keep(raw: string): string {
    lineCount++;
    if (++totals.lines > MAX_TRACE_LINES)
      throw new InvalidInputError(`expected at most 1,000,000 lines: ${TRY_FEWER_TESTS}`);
    // Invalid bytes all decode to this character, which could make different values look equal.
    if (raw.includes('\uFFFD')) {
      undecodableLines.push(lineCount);
      if (hasEventKey(raw) || hasMessageShape(raw) || describesPaxosEvent(raw))
        undecodableMessages.push(lineCount);
      return '';
    }
    const line = stripColours(raw.endsWith('\r') ? raw.slice(0, -1) : raw);
    const kept = format?.kind === 'states' ? line : shortenLongValues(line);
    totals.keptLength += kept.length;
    if (totals.keptLength > MAX_KEPT_LENGTH)
      throw new InvalidInputError(
        `expected at most 256 MiB without the long values: ${TRY_FEWER_TESTS}`,
      );
    return kept;
  }

  return {
    add(text) {
      format ??= detectFormat(text, name);
      const lines = text.split(format.lineBreak);
      lines[0] = partialLine + lines[0];
      if (lines[0].length > MAX_LINE_LENGTH)
        throw new InvalidInputError(
          `line ${lineCount + 1}: expected at most 32 MiB on a line`,
          name,
        );
      partialLine = lines.pop() as string;
      if (lines.length > 0) blocks.push(lines.map(keep).join('\n'));
    },
    finish() {
      const isPending = isGrowing === true && !isCompleteLine(partialLine);
      blocks.push(isPending || partialLine === '' ? '' : keep(partialLine));
      return {
        name,
        text: blocks.join('\n'),
        undecodableLines,
        undecodableMessages,
        hasPendingLine: isPending,
      };
    },
  };
}

interface TextFormat {
  readonly kind: FileKind | null;
  readonly lineBreak: '\n' | '\r';
}

function detectFormat(head: string, name: string): TextFormat {
  if (isUnmarkedUtf16(head)) throw new InvalidInputError(UNMARKED_UTF16, name);
  const lineBreak = !head.includes('\n') && /\r./.test(head) ? '\r' : '\n';
  const kind = detectFileKind(stripColours(head).replaceAll(lineBreak, '\n'));
  if (kind === 'tlc-text') throw new InvalidInputError(TLC_ADVICE, name);
  if (kind !== null && kind !== 'trace' && kind !== 'states')
    throw new InvalidInputError(`this is a ${kind}, not a trace`, name, kind);
  return { kind, lineBreak };
}

const TLC_ADVICE =
  'this is TLC’s trace as text: run TLC with "-dumpTrace json trace.json" and open that file';

/**
 * Whether the last line of a growing file is complete although it has no line break yet. This is
 * known only if the line is blank or is valid JSON.
 */
function isCompleteLine(line: string): boolean {
  if (line.trim() === '') return true;
  const { entries, unread } = parseLogEntries(line);
  return unread.length === 0 && [...entries].length > 0;
}
