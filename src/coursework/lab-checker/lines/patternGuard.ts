import { range } from 'd3-array';
import { LINE_RULE_PRESETS } from './lineRulePresets.ts';
import { matchLine, parseLineRules } from './lineRules.ts';
import { splitLines, type TextFile } from './logEntries.ts';

/**
 * Runs `match`, and stops it if it takes too long. A regular expression cannot be interrupted from
 * within, so the page ends its worker and the command line uses Node's script timeout.
 */
export type PatternGuard = (pattern: string, match: () => void) => void;

/**
 * The number of lines that a pattern is tried on under one timeout. Ordinary patterns need a few
 * milliseconds for this many lines.
 */
const BATCH_LINES = 2_000;
/**
 * The line length above which even a built-in pattern can be slow, and must be tried under a
 * timeout.
 */
const LONG_LINE_LENGTH = 100_000;

const BUILT_IN_PATTERNS = new Set(
  LINE_RULE_PRESETS.flatMap(({ rules }) =>
    parseLineRules(rules).rules.map(({ pattern }) => pattern.source),
  ),
);

function hasLongLine(text: string): boolean {
  for (const { length } of splitLines(text)) if (length > LONG_LINE_LENGTH) return true;
  return false;
}

/**
 * Tests the patterns that could be slow before the log is parsed, by running each on the lines that
 * the parser would give it. The test runs inside `guard`, which stops a pattern that takes too
 * long.
 */
export function probePatterns(
  files: readonly TextFile[],
  patterns: string,
  guard: PatternGuard,
): void {
  const { rules } = parseLineRules(patterns);
  const isBuiltIn = rules.every(({ pattern }) => BUILT_IN_PATTERNS.has(pattern.source));
  for (const { text } of files) {
    if (isBuiltIn && !hasLongLine(text)) continue;
    const lines = text.split('\n');
    for (let start = 0; start < lines.length; start += BATCH_LINES) {
      const length = Math.min(BATCH_LINES, lines.length - start);
      let unmatched = range(start, start + length).filter(
        (at) => !isBuiltIn || (lines[at] as string).length > LONG_LINE_LENGTH,
      );
      if (unmatched.length === 0) continue;
      for (const rule of rules)
        guard(rule.pattern.source, () => {
          unmatched = unmatched.filter((at) => !matchLine(lines, at, { rules: [rule] }));
        });
    }
  }
}
