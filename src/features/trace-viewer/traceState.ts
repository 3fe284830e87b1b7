import type { Problem } from '../../session/state';
import { checkImportedTrace, type TraceCheckResult } from '../../trace-import/checkTrace';
import { importTraceFiles } from '../../trace-import/importTrace';
import type { ImportedRun, ImportResult, LineStats, TextFile } from '../../trace-import/parseLog';
import type { ImportedTrace } from '../../trace-import/trace';
import { findClosestPresetRules, type OpenedLogLines, parseWithBestRules } from './logLines';
import type { SavedLineRules } from './savedLineRules';

export interface CheckedRun extends ImportedRun {
  readonly checkResult: TraceCheckResult;
}

/** An imported trace that is open in the viewer. */
export interface OpenedTrace {
  /** A unique id for each time a trace is opened. */
  readonly opened: number;
  readonly runs: readonly CheckedRun[];
  /** Index of the displayed run. */
  readonly shown: number;
  readonly lineStats: LineStats;
  /**
   * The source files and the line rules used to parse them. `rules` is null for Paxoscope's own
   * format.
   */
  readonly files: readonly TextFile[];
  readonly rules: string | null;
  /** Set while the files are being watched. */
  readonly growing?: WatchStatus;
}

export interface WatchStatus {
  /** The connection to the watch server is lost. */
  readonly isDisconnected: boolean;
}

/** Watched files that contain nothing to show yet. */
export interface AwaitedFiles extends WatchStatus {
  readonly awaited: readonly string[];
  /** Why their contents cannot be shown. */
  readonly reason: string | null;
}

export type OpenTraceResult =
  | { readonly imported: OpenedTrace }
  | { readonly lines: OpenedLogLines }
  | { readonly problem: Problem };

let opened = 0;

const checkRun = (run: ImportedRun): CheckedRun => ({
  ...run,
  checkResult: checkImportedTrace(run.trace),
});

/**
 * Parses and checks traces, trying Paxoscope's format and then known line rules. If none fits,
 * opens the lines so that the user can write rules. A problem gives the line and the reason.
 */
export function openTraceFiles(
  files: readonly TextFile[],
  savedRules: SavedLineRules = { forFile: null, last: null },
): OpenTraceResult {
  const read = importTraceFiles(files);
  if (read.ok) return { imported: createOpenedTrace(read, files, null) };
  const byRules = parseWithBestRules(files, savedRules);
  if (byRules) return { imported: createOpenedTrace(byRules.read, files, byRules.rules) };
  const reason = `${read.line === 0 ? '' : `line ${read.line}: `}${read.reason}`;
  if (read.isLog)
    return {
      lines: {
        files,
        rules: savedRules.forFile ?? savedRules.last ?? findClosestPresetRules(files),
        reason,
      },
    };
  const title = read.line === 0 ? 'This cannot be opened' : 'This trace cannot be opened';
  return { problem: { title, reason } };
}

type Read = Extract<ImportResult, { ok: true }>;

/** Index of the first run with a violation, else the first with a possible one, else -1. */
export function findFirstViolatingRun(runs: readonly CheckedRun[]): number {
  const broken = runs.findIndex(({ checkResult }) => checkResult.violations.length > 0);
  return broken < 0
    ? runs.findIndex(({ checkResult }) => checkResult.possibleViolations.length > 0)
    : broken;
}

/** Initially shows the first run with a violation. */
export function createOpenedTrace(
  { runs: all, lineStats }: Read,
  files: readonly TextFile[],
  rules: string | null,
): OpenedTrace {
  const runs = all.map(checkRun);
  const shown = Math.max(0, findFirstViolatingRun(runs));
  return { opened: ++opened, runs, shown, lineStats, files, rules };
}

/** Facts about a run that the user supplies because the log does not show them. */
export type TraceCorrection = Partial<Pick<ImportedTrace, 'voters' | 'shows'>>;

/** Rechecks the displayed run with the correction applied. */
export function applyTraceCorrection(
  imported: OpenedTrace,
  correction: TraceCorrection,
): OpenedTrace {
  const { runs, shown } = imported;
  const run = runs[shown] as CheckedRun;
  const trace = { ...run.trace, ...correction };
  return { ...imported, runs: runs.with(shown, checkRun({ ...run, trace })) };
}

export function getSourceLine({ files }: OpenedTrace, line: number): string {
  let before = 0;
  for (const { text } of files) {
    const rows = text.split('\n');
    if (line <= before + rows.length) return (rows[line - before - 1] ?? '').trim();
    before += rows.length;
  }
  return '';
}
