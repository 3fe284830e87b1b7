import { groups, sort, sum } from 'd3-array';
import type { StepLine } from '#engine/session/views/roleStep';
import { isMinorLine } from '#protocols/shared/pseudocode';

export interface ShownLine extends StepLine {
  /** Whether this is the first line of a collapsed handler, and represents the whole handler. */
  readonly isFolded?: boolean;
}

/**
 * Returns the lines of pseudo-code to show in a height of `room`, keeping as much as possible of
 * the handlers that ran. Lines marked as details or safeguards are dropped first, and then the
 * lines furthest from those that ran. A line that ran is always kept, along with the lines that
 * enclose it. An `else` never appears without its `if`, and a branch that did not run appears whole
 * or not at all. If space is left, each other handler gets one line.
 * @param extraGap the extra height that every line must get before any other handler is added
 */
export function foldLines(
  lines: readonly StepLine[],
  room: number,
  getHeight: (line: ShownLine) => number,
  extraGap = 0,
): readonly ShownLine[] {
  const needed = lines.filter(({ hasRun, value }) => hasRun || value);
  if (needed.length === 0) return lines;

  function withAncestors(line: StepLine): readonly StepLine[] {
    const parent = lines.findLast(
      ({ index, indent }) => index < line.index && indent < line.indent,
    );
    return parent ? [...withAncestors(parent), line] : [line];
  }
  function withEarlierConditions(line: StepLine): readonly StepLine[] {
    if (!line.text.startsWith('else')) return [line];
    const above = lines.findLast(
      ({ index, indent }) => index < line.index && indent <= line.indent,
    );
    return above ? [...withEarlierConditions(above), line] : [line];
  }
  const withContext = (line: StepLine): readonly StepLine[] =>
    withAncestors(line).flatMap(withEarlierConditions);
  const kept = new Set<ShownLine>(needed.flatMap(withContext));
  const getDistance = ({ index }: StepLine): number =>
    Math.min(...needed.map((one) => Math.abs(one.index - index)));
  const hasBody = (line: StepLine): boolean => lines[lines.indexOf(line) + 1]?.indent === 1;
  const inOpenHandlers = lines.filter((line) => withAncestors(line).some((one) => kept.has(one)));
  const otherHandlers = lines.filter(
    (line) => line.indent === 0 && !kept.has(line) && !isMinorLine(line),
  );

  const isInside = (line: StepLine, outer: StepLine): boolean =>
    line !== outer && withAncestors(line).includes(outer);
  const isUntaken = (branch: StepLine): boolean =>
    branch.indent > 0 && !needed.some((one) => isInside(one, branch));
  function withBranch(line: StepLine): readonly StepLine[] {
    const branch = kept.has(line) ? undefined : withAncestors(line).find(isUntaken);
    if (!branch) return [line];
    return lines.filter((one) => one === line || (!isMinorLine(one) && isInside(one, branch)));
  }

  const candidates = [
    ...sort(inOpenHandlers, isMinorLine, getDistance),
    ...sort(otherHandlers, getDistance).map((line) => ({ ...line, isFolded: hasBody(line) })),
  ];
  for (const line of candidates) {
    const added = [...new Set(withContext(line).flatMap(withBranch))].filter(
      (one) => !kept.has(one),
    );
    const gap = inOpenHandlers.includes(line) ? 0 : extraGap;
    if (sum([...kept, ...added], (one) => getHeight(one) + gap) > room) break;
    for (const one of added) kept.add(one);
  }
  return sort(kept, ({ index }) => index);
}

/**
 * Collapses handlers that ran to their first lines, until the lines that ran fit in a height of
 * `room`. The handler that ran the fewest lines is collapsed first, and in a tie the later one. One
 * handler always stays expanded.
 */
export function foldHandlersThatRan(
  lines: readonly StepLine[],
  room: number,
  getHeight: (line: ShownLine) => number,
): readonly ShownLine[] {
  const findHead = (line: StepLine): StepLine =>
    lines.findLast(({ index, indent }) => index <= line.index && indent === 0) ?? line;
  const linesThatRan = lines.filter(({ hasRun }) => hasRun);
  const handlers = sort(
    groups(linesThatRan, findHead),
    ([, ran]) => ran.length,
    ([head]) => -head.index,
  );
  let shown: readonly ShownLine[] = lines;
  for (const [head, ran] of handlers.slice(0, -1)) {
    const leastHeight = sum(foldLines(shown, 0, getHeight), getHeight);
    if (leastHeight <= room) break;
    if (ran.every((line) => line === head)) continue;
    const others = shown.filter((line) => findHead(line) !== head);
    const folded = { ...head, hasRun: true, value: null, isFolded: true };
    shown = sort([...others, folded], ({ index }) => index);
  }
  return shown;
}
