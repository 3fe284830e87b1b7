import {
  CUSTOM_STRUCTS_PRESET,
  LINE_RULE_PRESETS,
  type LineRulePreset,
} from '../../trace-import/lineRulePresets';
import {
  findUnknownMessageNames,
  matchLine,
  parseEntriesWithRules,
  parseLineRules,
} from '../../trace-import/lineRules';
import { type ImportResult, parseLogFiles, type TextFile } from '../../trace-import/parseLog';
import type { SavedLineRules } from './savedLineRules';

/** Log files for which the user is editing line rules. */
export interface OpenedLogLines {
  readonly files: readonly TextFile[];
  /** One rule per line. */
  readonly rules: string;
  /** Why the files could not be parsed otherwise; null if the user asked to edit the rules. */
  readonly reason: string | null;
}

/** Treats the log as incomplete: events that it does not show may still have happened. */
export function parseFilesWithRules(files: readonly TextFile[], rules: string): ImportResult {
  const read = parseLineRules(rules);
  return parseLogFiles(files, (text) => parseEntriesWithRules(text, read), 'some');
}

export interface RulesParseResult {
  readonly read: Extract<ImportResult, { ok: true }>;
  readonly rules: string;
}

/**
 * Tries the rules saved for this file, then the known rules that parse the most lines. Returns null
 * if none parses any.
 */
export function parseWithBestRules(
  files: readonly TextFile[],
  savedRules: SavedLineRules,
): RulesParseResult | null {
  if (savedRules.forFile !== null) {
    const read = parseFilesWithRules(files, savedRules.forFile);
    if (read.ok) return { read, rules: savedRules.forFile };
  }
  const presets = LINE_RULE_PRESETS.filter(({ isTemplate }) => !isTemplate);
  const known = [
    ...(savedRules.last === null ? [] : [savedRules.last]),
    ...presets.map(({ rules }) => rules),
  ];
  let best: RulesParseResult | null = null;
  for (const rules of known) {
    const read = parseFilesWithRules(files, rules);
    if (read.ok && read.lineStats.read > (best?.read.lineStats.read ?? 0)) best = { read, rules };
  }
  return best;
}

/**
 * The preset whose patterns match the most of the first lines, even if it recognizes no message.
 * Empty if none matches.
 */
export function findClosestPresetRules(files: readonly TextFile[]): string {
  const lines = (files[0]?.text ?? '').split('\n', MAX_PREVIEW_LINES);
  const fitting = ({ rules }: LineRulePreset) => {
    const read = parseLineRules(rules);
    return lines.filter((_, at) => matchLine(lines, at, read)).length;
  };
  const [best] = LINE_RULE_PRESETS.map((preset) => ({ preset, count: fitting(preset) })).sort(
    (a, b) => b.count - a.count,
  );
  return best && best.count > 0 ? best.preset.rules : '';
}

/** Message names in the first lines that the rules match but cannot map to a kind. */
export function findUnrecognizedMessages(text: string, rules: string): readonly string[] {
  return findUnknownMessageNames(text.split('\n', MAX_PREVIEW_LINES), parseLineRules(rules));
}

/** Part of a line, and the named group that matched it; null for unmatched text. */
export interface LineSegment {
  readonly text: string;
  readonly part: string | null;
}

const MAX_PREVIEW_LINES = 300;

/** Splits the first lines into segments by group. An unmatched line is a single segment. */
export function highlightRuleMatches(
  text: string,
  rules: string,
): readonly (readonly LineSegment[])[] {
  const read = parseLineRules(rules);
  const lines = text.trimEnd().split('\n', MAX_PREVIEW_LINES + 1);
  const marks = lines.map((): { part: string; from: number; to: number }[] => []);
  for (const at of lines.keys()) {
    const found = matchLine(lines, at, read);
    const ends = Object.entries(found?.match.indices?.groups ?? {});
    const length = (lines[at] ?? '').trimEnd().length;
    for (const [part, span] of ends) {
      if (!span) continue;
      const isNext = span[0] > length;
      const before = isNext ? length + 1 : 0;
      marks[isNext ? at + 1 : at]?.push({ part, from: span[0] - before, to: span[1] - before });
    }
  }
  return lines
    .slice(0, MAX_PREVIEW_LINES)
    .map((line, i) => splitIntoSegments(line, marks[i] ?? []));
}

function splitIntoSegments(
  line: string,
  marks: readonly { part: string; from: number; to: number }[],
): LineSegment[] {
  const segments: LineSegment[] = [];
  let at = 0;
  for (const { part, from, to } of marks.toSorted((a, b) => a.from - b.from)) {
    if (from < at) continue;
    if (from > at) segments.push({ text: line.slice(at, from), part: null });
    segments.push({ text: line.slice(from, to), part });
    at = to;
  }
  return [...segments, { text: line.slice(at), part: null }];
}

export { CUSTOM_STRUCTS_PRESET, LINE_RULE_PRESETS, parseLineRules };
