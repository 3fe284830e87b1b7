import type { RunCorrection } from '#coursework/lab-checker/checkFiles';
import type { TextFile } from '#coursework/lab-checker/lines/logEntries';
import type { CheckedLog } from '#coursework/lab-checker/verdict/verdict';
import type { OpenedHistory } from './openHistory.ts';

/** The user's own files, shown in place of the cluster. */
export type ImportedContent = (OpenedTrace | UnrecognizedLog | OpenedHistory | AwaitedFiles) & {
  /** Set while `paxoscope watch` keeps the content up to date. */
  readonly watch?: WatchStatus | undefined;
};

export interface WatchStatus {
  /** Identifies the state of the files that is shown; null if the connection is lost. */
  readonly version: string | null;
}

/** The files, and how the user wants them read. */
export interface TraceInput {
  /** A new id for each time that files are opened. */
  readonly id: number;
  readonly files: readonly TextFile[];
  /** Null for JSON, and before the format is known. */
  readonly patterns: string | null;
  /** The value of `--acceptors`, for watched files. */
  readonly acceptors?: string | undefined;
  /** By run index. */
  readonly corrections: Readonly<Record<number, RunCorrection>>;
}

export interface OpenedTrace extends TraceInput {
  readonly type: 'trace';
  readonly log: CheckedLog;
  /** The index of the run that the user chose, if any. */
  readonly chosenRun: number | null;
}

/** A log in the pattern editor. */
export interface UnrecognizedLog extends TraceInput {
  readonly type: 'patterns';
  /** Why the files could not be parsed; null if the user asked to edit the patterns. */
  readonly reason: string | null;
}

/** Watched files that contain nothing to show yet. */
export interface AwaitedFiles {
  readonly type: 'waiting';
  readonly names: readonly string[];
  /** Why their contents cannot be shown. */
  readonly reason: string | null;
}

/** The run that the user chose, or else the one that most needs attention. */
export function getShownRunIndex({ log, chosenRun }: OpenedTrace, isGrowing: boolean): number {
  const { runs } = log.verdict;
  const isTestRunning = isGrowing && runs.at(-1)?.testResult === null;
  const candidates = [
    chosenRun !== null && chosenRun < runs.length ? chosenRun : -1,
    // A violation that a safe design could explain must not hide one in a later run.
    runs.findIndex(({ violations }) => violations.some(({ exception }) => exception === null)),
    runs.findIndex(({ violations }) => violations.length > 0),
    isTestRunning ? -1 : runs.findIndex(({ testResult }) => testResult === 'failed'),
    runs.findIndex(({ possibleViolations }) => possibleViolations.length > 0),
    runs.findIndex(({ validity }) => validity.status === 'warning'),
    isGrowing ? runs.length - 1 : -1,
    runs.findIndex(({ verdict }) => verdict === 'inconclusive'),
    runs.findIndex(({ leads }) => leads.length > 0),
    log.runs.findIndex(({ checkResult }) => checkResult.notes.length > 0),
  ];
  return candidates.find((index) => index >= 0) ?? 0;
}

const MAX_SOURCE_LENGTH = 2_000;

/** The text of a line, counted through all files. */
export function getSourceLine({ files, log }: OpenedTrace, line: number): string {
  const index = log.files.findLastIndex(({ before }) => before < line);
  const text = files[index]?.text ?? '';
  let start = 0;
  for (let at = (log.files[index]?.before ?? 0) + 1; at < line; at++)
    start = text.indexOf('\n', start) + 1;
  const [content = ''] = text.slice(start, start + MAX_SOURCE_LENGTH).split('\n', 1);
  return content.trim();
}
