import {
  entriesByRules,
  matchOf,
  readRules,
  unknownNames,
} from '../../scenarios/foreign/lineRules';
import { OWN_STRUCTS, PRESETS, type Preset } from '../../scenarios/foreign/presets';
import { type ForeignRead, readForeignFiles, type TextFile } from '../../scenarios/foreign/read';
import type { KeptRules } from './keptRules';

/** Files whose lines are read by patterns, while these are tried. */
export interface OpenLines {
  readonly files: readonly TextFile[];
  /** One a line. */
  readonly rules: string;
  /** Why they had to be opened so; null where a person asked for it. */
  readonly reason: string | null;
}

/** Reads files by patterns. What a log does not show may have happened all the same. */
export function readByRules(files: readonly TextFile[], rules: string): ForeignRead {
  const read = readRules(rules);
  return readForeignFiles(files, (text) => entriesByRules(text, read), 'some');
}

export interface ReadByRules {
  readonly read: Extract<ForeignRead, { ok: true }>;
  readonly rules: string;
}

/** By the file's own patterns, else by the known ones that read most lines; null where none reads any. */
export function readByAnyRules(files: readonly TextFile[], kept: KeptRules): ReadByRules | null {
  if (kept.ofFile !== null) {
    const read = readByRules(files, kept.ofFile);
    if (read.ok) return { read, rules: kept.ofFile };
  }
  const presets = PRESETS.filter(({ isTemplate }) => !isTemplate);
  const known = [...(kept.last === null ? [] : [kept.last]), ...presets.map(({ rules }) => rules)];
  let best: ReadByRules | null = null;
  for (const rules of known) {
    const read = readByRules(files, rules);
    if (read.ok && read.account.read > (best?.read.account.read ?? 0)) best = { read, rules };
  }
  return best;
}

/** The patterns that fit most of the first lines, though they know none of the messages in them; else none. */
export function nearestPreset(files: readonly TextFile[]): string {
  const lines = (files[0]?.text ?? '').split('\n', MOST_TRIED);
  const fitting = ({ rules }: Preset) => {
    const read = readRules(rules);
    return lines.filter((_, at) => matchOf(lines, at, read)).length;
  };
  const [best] = PRESETS.map((preset) => ({ preset, count: fitting(preset) })).sort(
    (a, b) => b.count - a.count,
  );
  return best && best.count > 0 ? best.preset.rules : '';
}

/** The messages of the first lines that patterns see and do not know. */
export function unknownMessages(text: string, rules: string): readonly string[] {
  return unknownNames(text.split('\n', MOST_TRIED), readRules(rules));
}

/** A stretch of a line, and the part of a pattern that it is; null for what no part says. */
export interface LitStretch {
  readonly text: string;
  readonly part: string | null;
}

const MOST_TRIED = 300;

/** The first lines with what the patterns see in them; a line that none fits is one stretch. */
export function litLines(text: string, rules: string): readonly (readonly LitStretch[])[] {
  const read = readRules(rules);
  const lines = text.trimEnd().split('\n', MOST_TRIED + 1);
  const marks = lines.map((): { part: string; from: number; to: number }[] => []);
  for (const at of lines.keys()) {
    const found = matchOf(lines, at, read);
    const ends = Object.entries(found?.match.indices?.groups ?? {});
    const length = (lines[at] ?? '').trimEnd().length;
    for (const [part, span] of ends) {
      if (!span) continue;
      const isNext = span[0] > length;
      const before = isNext ? length + 1 : 0;
      marks[isNext ? at + 1 : at]?.push({ part, from: span[0] - before, to: span[1] - before });
    }
  }
  return lines.slice(0, MOST_TRIED).map((line, i) => stretched(line, marks[i] ?? []));
}

function stretched(
  line: string,
  marks: readonly { part: string; from: number; to: number }[],
): LitStretch[] {
  const stretches: LitStretch[] = [];
  let at = 0;
  for (const { part, from, to } of marks.toSorted((a, b) => a.from - b.from)) {
    if (from < at) continue;
    if (from > at) stretches.push({ text: line.slice(at, from), part: null });
    stretches.push({ text: line.slice(from, to), part });
    at = to;
  }
  return [...stretches, { text: line.slice(at), part: null }];
}

export { OWN_STRUCTS, PRESETS, readRules };
