import { parseFilesWithPatterns } from '../checkFiles.ts';
import { LINE_RULE_PRESETS } from './lineRulePresets.ts';
import { type LineRules, matchLine, parseLineRules } from './lineRules.ts';
import type { UnparsedLine } from './logEntries.ts';
import type { PatternGuard } from './patternGuard.ts';
import { findUnknownMessageNames } from './readLines.ts';

/**
 * A part of a log line. `group` is the name of the capture group that matched it, or null if none
 * did.
 */
export interface LineSegment {
  readonly text: string;
  readonly group: string | null;
}

/** The result of trying the user's patterns on the first lines of a log. */
export interface PatternPreview {
  /**
   * Each line, split into the segments that the capture groups matched. An unmatched line is a
   * single segment.
   */
  readonly lines: readonly (readonly LineSegment[])[];
  readonly understood: number;
  /** Lines that match a pattern but lack a field. */
  readonly invalid: readonly UnparsedLine[];
  readonly unknownNames: readonly string[];
}

export function previewPatterns(
  lines: readonly string[],
  patterns: string,
  guard: PatternGuard,
): PatternPreview {
  // This comes first, because it stops slow patterns.
  const { result } = parseFilesWithPatterns(
    [{ name: '', text: `${lines.join('\n')}\n` }],
    patterns,
    guard,
  );
  const rules = parseLineRules(patterns);
  return {
    lines: highlightMatches(lines, rules),
    understood: result.ok ? result.lineStats.read : 0,
    invalid: result.ok ? result.lineStats.unread : result.line > 0 ? [result] : [],
    unknownNames: findUnknownMessageNames(lines, rules),
  };
}

/**
 * Returns the rules of the preset that matches the most lines, even if it recognizes none of the
 * message names. Returns an empty string if no preset matches.
 */
export function findClosestPreset(lines: readonly string[]): string {
  let [best, bestCount] = ['', 0];
  for (const preset of LINE_RULE_PRESETS) {
    const rules = parseLineRules(preset.rules);
    const count = lines.filter((_, at) => matchLine(lines, at, rules)).length;
    if (count > bestCount) [best, bestCount] = [preset.rules, count];
  }
  return best;
}

interface GroupSpan {
  readonly group: string;
  readonly from: number;
  readonly to: number;
}

function highlightMatches(lines: readonly string[], { rules }: LineRules): LineSegment[][] {
  const spans = lines.map((): GroupSpan[] => []);
  // Recording where each group matched is too slow for a whole log.
  const indexed = rules.map((rule) => ({ ...rule, pattern: new RegExp(rule.pattern, 'd') }));
  for (const [at, line] of lines.entries()) {
    const groups = matchLine(lines, at, { rules: indexed })?.match.indices?.groups ?? {};
    const { length } = line.trimEnd();
    for (const [group, span] of Object.entries(groups)) {
      if (!span) continue;
      const isOnNextLine = span[0] > length;
      const offset = isOnNextLine ? length + 1 : 0;
      spans[isOnNextLine ? at + 1 : at]?.push({
        group,
        from: span[0] - offset,
        to: span[1] - offset,
      });
    }
  }
  return lines.map((line, i) => splitIntoSegments(line, spans[i] ?? []));
}

function splitIntoSegments(line: string, spans: readonly GroupSpan[]): LineSegment[] {
  const segments: LineSegment[] = [];
  let at = 0;
  for (const { group, from, to } of spans.toSorted((a, b) => a.from - b.from)) {
    if (from < at) continue;
    if (from > at) segments.push({ text: line.slice(at, from), group: null });
    segments.push({ text: line.slice(from, to), group });
    at = to;
  }
  return [...segments, { text: line.slice(at), group: null }];
}
