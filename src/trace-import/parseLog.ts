import type { ProtocolName } from '../cluster/settings';
import { ParseError } from '../scenario/format/parseError';
import { assembleTrace, getStatementBallots } from './assemble';
import { type DeclaredCluster, parseDeclaredCluster } from './declaredCluster';
import { convertPerSlotPromises } from './inferProtocol';
import { CLUSTER_LINE_KIND } from './lineKinds';
import { type ParsedLogEntries, parseLogEntries, type UnparsedLine } from './logEntries';
import { MAX_IMPORTED_PEERS } from './peers';
import {
  getRunWriters,
  getTestMarkers,
  type RawRun,
  type RunMarker,
  splitIntoRuns,
} from './splitRuns';
import { type LogStatement, parseLogStatement } from './statement';
import type { ImportedFile, ImportedTrace, TraceCompleteness } from './trace';

/** One run, from a single file or merged from several. */
export interface ImportedRun {
  /** The name of its test or file; null if there is only one run. */
  readonly title: string | null;
  readonly trace: ImportedTrace;
}

export interface LineStats {
  /** Non-empty lines. */
  readonly lines: number;
  readonly read: number;
  /** Lines that look like events but could not be parsed. */
  readonly unread: readonly UnparsedLine[];
  /** Most frequent first. */
  readonly unknownMessages: readonly UnknownMessage[];
}

/** A message name that a pattern found but that maps to no kind. */
export interface UnknownMessage {
  readonly name: string;
  /** The number of lines that use it. */
  readonly count: number;
}

export interface ImportedLog {
  readonly runs: readonly ImportedRun[];
  readonly lineStats: LineStats;
  readonly files: readonly ImportedFile[];
}

/** The runs, or the first invalid line with a one-sentence reason. */
export type ImportResult =
  | ({ readonly ok: true } & ImportedLog)
  /** `line` is 1-based; 0 refers to the whole text. */
  | {
      readonly ok: false;
      readonly line: number;
      readonly reason: string;
      /** The text has lines in another format, which line rules might parse. */
      readonly isLog?: true;
    };

export interface TextFile {
  readonly name: string;
  readonly text: string;
  /** The file exceeds the size limit and was truncated. */
  readonly isLong?: boolean;
  /** Lines that were blanked because they contain invalid bytes. */
  readonly undecodableLines?: readonly number[];
  /** The file is being written, and its incomplete last line was held back. */
  readonly hasPendingLine?: boolean;
}

/**
 * Parses untrusted text. Lenient about everything except the meaning of events. Never throws.
 */
export function parseLogText(text: string): ImportResult {
  return parseLogFiles([{ name: '', text }]);
}

/** Files written by different peers are merged into one run. Other files become separate runs. */
export function parseLogFiles(
  files: readonly TextFile[],
  findEntries: (text: string) => ParsedLogEntries = parseLogEntries,
  completeness: TraceCompleteness = 'what is written',
): ImportResult {
  let before = 0;
  const parsedFiles = files.map(({ name, text }) => {
    const parsedFile = { file: { name, before }, ...parseFile(findEntries(text), before) };
    before += text.split('\n').length;
    return parsedFile;
  });
  const lines = sum(parsedFiles.map((parsedFile) => parsedFile.lines));
  const problems = parsedFiles.flatMap(({ unread }) => unread);
  const read = sum(
    parsedFiles.flatMap(({ runs }) => runs.map(({ statements }) => statements.length)),
  );
  if (read === 0) {
    if (problems[0]) return toFailure(problems[0]);
    const other = toFailure(
      parsedFiles.find((parsedFile) => parsedFile.other)?.other ?? noEventsError(lines),
    );
    return lines > 1 ? { ...other, isLog: true } : other;
  }
  const lineStats = {
    lines,
    read: read + sum(parsedFiles.map(({ clusters }) => clusters)),
    unread: problems,
    unknownMessages: countNames(parsedFiles.flatMap(({ unknownNames }) => unknownNames)),
  };
  const seen = problems.length > 0 ? 'some' : completeness;
  const runs = groupRuns(parsedFiles).map(({ title, parts, from }): ImportedRun => {
    return { title, trace: assembleTrace(parts, seen, from) };
  });
  const oversized = runs.find(({ trace }) => trace.peers > MAX_IMPORTED_PEERS);
  if (oversized)
    return toFailure({
      line: 0,
      reason: `expected at most ${MAX_IMPORTED_PEERS} peers, found ${oversized.trace.peers}`,
    });
  return { ok: true, runs, lineStats, files: parsedFiles.map(({ file }) => file) };
}

function countNames(names: readonly string[]): UnknownMessage[] {
  const counts = new Map<string, number>();
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
  return [...counts].map(([name, count]) => ({ name, count })).sort((a, b) => b.count - a.count);
}

function toFailure({ line, reason }: UnparsedLine): Extract<ImportResult, { ok: false }> {
  return { ok: false, line, reason };
}

const noEventsError = (lines: number): UnparsedLine => ({
  line: 0,
  reason:
    lines === 0
      ? 'the file is empty'
      : 'it is no scenario, no history of calls, and no line tells what a peer did, as {"kind":…} does',
});

const sum = (numbers: readonly number[]) => numbers.reduce((a, b) => a + b, 0);

interface ParsedFile {
  readonly runs: readonly RawRun[];
  readonly unread: readonly UnparsedLine[];
  /** The first object that is not an event at all, such as another tool's output. */
  readonly other: UnparsedLine | null;
  readonly unknownNames: readonly string[];
  readonly clusters: number;
  readonly lines: number;
}

function parseFile(
  { entries, unread, tests, lines, unknownNames = [] }: ParsedLogEntries,
  before: number,
): ParsedFile {
  const marks: RunMarker[] = getTestMarkers(tests);
  const problems: UnparsedLine[] = [...unread];
  const statements: LogStatement[] = [];
  const checkConsistency = createConsistencyCheck();
  let other: UnparsedLine | null = null;
  for (const entry of convertPerSlotPromises(entries)) {
    const { line, fields } = entry;
    const reason = attempt(() => {
      const kind = fields.get('kind');
      if (typeof kind === 'string' && kind.toLowerCase() === CLUSTER_LINE_KIND) {
        const cluster: DeclaredCluster = parseDeclaredCluster(entry);
        marks.push({ line, title: null, cluster });
      } else statements.push(checkConsistency(parseLogStatement(entry)));
    });
    if (reason === null) continue;
    if (fields.has('kind') || fields.has('ballot')) problems.push({ line, reason });
    else other ??= { line, reason };
  }
  const last = unread.at(-1);
  // A killed process leaves a partial last line, which does not mean that events are missing.
  const isCut =
    last?.isTruncated === true && last.line > (entries.at(-1)?.line ?? 0) && statements.length > 0;
  const kept = isCut ? problems.filter((problem) => problem !== last) : problems;
  return {
    runs: splitIntoRuns(assignDefaultSlots(statements, kept), marks).map((run) =>
      offsetLines(run, before),
    ),
    unread: kept.sort((a, b) => a.line - b.line).map((it) => ({ ...it, line: it.line + before })),
    other,
    unknownNames,
    clusters: marks.length - tests.length,
    lines,
  };
}

function offsetLines(run: RawRun, by: number): RawRun {
  if (by === 0) return run;
  return { ...run, statements: run.statements.map((it) => ({ ...it, line: it.line + by })) };
}

/** Returns the reason for a parse error, or null on success. */
function attempt(read: () => void): string | null {
  try {
    read();
    return null;
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    const { pointer, reason } = error;
    return pointer === '' ? reason : `${JSON.stringify(pointer.slice(1))}: ${reason}`;
  }
}

/** Requires one protocol and one ballot format throughout a file. */
function createConsistencyCheck(): (statement: LogStatement) => LogStatement {
  let protocol: { readonly name: ProtocolName; readonly line: number } | null = null;
  let ballots: { readonly parts: number; readonly line: number } | null = null;
  return (statement) => {
    const { kind, line } = statement;
    if (kind.protocol !== null) {
      if (protocol && protocol.name !== kind.protocol)
        throw new ParseError(
          '/kind',
          `"${kind.name}" belongs to another protocol than what line ${protocol.line} tells of`,
        );
      protocol ??= { name: kind.protocol, line };
    }
    for (const { text, parts } of getStatementBallots(statement)) {
      // Loggers that fill in every field write 0 for no ballot.
      if (text === '0') continue;
      if (ballots && ballots.parts !== parts.length)
        throw new ParseError(
          '/ballot',
          `${text} is written in another way than the ballot of line ${ballots.line}`,
        );
      ballots ??= { parts: parts.length, line };
    }
    return statement;
  };
}

/**
 * If no line names an instance, all are about instance 0. Otherwise a line without one is an error.
 */
function assignDefaultSlots(
  statements: readonly LogStatement[],
  problems: UnparsedLine[],
): readonly LogStatement[] {
  const lacksSlot = ({ kind, position }: LogStatement) => kind.hasSlot && position === null;
  if (!statements.some(lacksSlot)) return statements;
  const isNamed = statements.some(({ kind, position }) => kind.hasSlot && position !== null);
  if (!isNamed) return statements.map((it) => (lacksSlot(it) ? { ...it, position: 0 } : it));
  problems.push(
    ...statements
      .filter(lacksSlot)
      .map(({ line }) => ({ line, reason: 'missing "seq" (or "slot")' })),
  );
  return statements.filter((it) => !lacksSlot(it));
}

interface RunGroup {
  readonly title: string | null;
  readonly parts: readonly RawRun[];
  readonly from: readonly ImportedFile[];
}

function groupRuns(
  parsedFiles: readonly (ParsedFile & { readonly file: ImportedFile })[],
): RunGroup[] {
  const files = parsedFiles.map(({ file }) => file);
  const nonEmpty = parsedFiles.filter(({ runs }) => runs.length > 0);
  const count = nonEmpty[0]?.runs.length ?? 0;
  const isOne =
    nonEmpty.length > 1 &&
    nonEmpty.every(({ runs }) => runs.length === count && haveDisjointWriters(nonEmpty));
  if (isOne)
    return Array.from({ length: count }, (_, i) => {
      const parts = nonEmpty.map(({ runs }) => runs[i] as RawRun);
      return { title: parts[0]?.title ?? null, parts, from: files };
    });
  return nonEmpty.flatMap(({ runs, file }) =>
    runs.map((run) => ({
      title: run.title ?? (nonEmpty.length > 1 ? file.name : null),
      parts: [run],
      from: nonEmpty.length > 1 ? files : [],
    })),
  );
}

function haveDisjointWriters(parsedFiles: readonly ParsedFile[]): boolean {
  const seen = new Set<unknown>();
  return parsedFiles.every(({ runs }) => {
    const writers = new Set(runs.flatMap((run) => [...getRunWriters(run)]));
    const isFresh = [...writers].every((writer) => !seen.has(writer));
    for (const writer of writers) seen.add(writer);
    return isFresh;
  });
}
