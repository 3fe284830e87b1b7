import { type Judgement, judgeForeign } from '../../scenarios/foreign/judge';
import { openForeignFiles } from '../../scenarios/foreign/open';
import type { Account, ForeignRead, ForeignRun, TextFile } from '../../scenarios/foreign/read';
import type { ForeignTrace } from '../../scenarios/foreign/trace';
import type { Problem } from '../session/state';
import type { KeptRules } from './keptRules';
import { nearestPreset, type OpenLines, readByAnyRules } from './logLines';

/** A run with what the safety properties say of it. */
export interface JudgedRun extends ForeignRun {
  readonly judgement: Judgement;
}

/** Somebody else's trace as the page shows it. */
export interface OpenForeign {
  /** Another number for each opening. */
  readonly opened: number;
  readonly runs: readonly JudgedRun[];
  /** The place of the shown run. */
  readonly shown: number;
  readonly account: Account;
  /** Where it came from, and the patterns by which its lines were read; null for those of our own form. */
  readonly files: readonly TextFile[];
  readonly rules: string | null;
  /** It is still being written, and this goes on with it. */
  readonly growing?: Growing;
}

/** How it stands with files that are followed while they are written. */
export interface Growing {
  /** Nobody tells of them at the moment. */
  readonly isCutOff: boolean;
}

/** Files that are followed, with nothing in them yet that could be shown. */
export interface AwaitedFiles extends Growing {
  readonly awaited: readonly string[];
  /** Why what stands in them is not shown. */
  readonly reason: string | null;
}

export type ForeignOpened =
  | { readonly foreign: OpenForeign }
  | { readonly lines: OpenLines }
  | { readonly problem: Problem };

let opened = 0;

const judged = (run: ForeignRun): JudgedRun => ({ ...run, judgement: judgeForeign(run.trace) });

/**
 * Reads and judges foreign traces: in our own form, else by patterns that are known. Lines that none of them fits are
 * opened to have patterns made for them; a refusal names the line and the reason.
 */
export function openForeign(
  files: readonly TextFile[],
  kept: KeptRules = { ofFile: null, last: null },
): ForeignOpened {
  const read = openForeignFiles(files);
  if (read.ok) return { foreign: shownOf(read, files, null) };
  const byRules = readByAnyRules(files, kept);
  if (byRules) return { foreign: shownOf(byRules.read, files, byRules.rules) };
  const reason = `${read.line === 0 ? '' : `line ${read.line}: `}${read.reason}`;
  if (read.isLog)
    return { lines: { files, rules: kept.ofFile ?? kept.last ?? nearestPreset(files), reason } };
  const title = read.line === 0 ? 'This cannot be opened' : 'This trace cannot be opened';
  return { problem: { title, reason } };
}

type Read = Extract<ForeignRead, { ok: true }>;

/** The first run that breaks a property, else the first that may; -1 for none. */
export function firstBroken(runs: readonly JudgedRun[]): number {
  const broken = runs.findIndex(({ judgement }) => judgement.violations.length > 0);
  return broken < 0 ? runs.findIndex(({ judgement }) => judgement.doubts.length > 0) : broken;
}

/** It begins with the first run that breaks a property. */
export function shownOf(
  { runs: all, account }: Read,
  files: readonly TextFile[],
  rules: string | null,
): OpenForeign {
  const runs = all.map(judged);
  const shown = Math.max(0, firstBroken(runs));
  return { opened: ++opened, runs, shown, account, files, rules };
}

/** What a person knows of a run better than its lines tell. */
export type Correction = Partial<Pick<ForeignTrace, 'voters' | 'shows'>>;

/** The same lines judged again. */
export function corrected(foreign: OpenForeign, correction: Correction): OpenForeign {
  const { runs, shown } = foreign;
  const run = runs[shown] as JudgedRun;
  const trace = { ...run.trace, ...correction };
  return { ...foreign, runs: runs.with(shown, judged({ ...run, trace })) };
}

/** A line of the files as it stands there. */
export function writtenAt({ files }: OpenForeign, line: number): string {
  let before = 0;
  for (const { text } of files) {
    const rows = text.split('\n');
    if (line <= before + rows.length) return (rows[line - before - 1] ?? '').trim();
    before += rows.length;
  }
  return '';
}
