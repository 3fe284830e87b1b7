import type { ImportedAction } from '../trace.ts';
import { isRejection, type LogStatement, type RawVote } from './statement.ts';

/** Two JSON values with the same text, of which one is a string, such as 7 and "7". */
export interface TypeDifference {
  readonly text: string;
  readonly line: number;
  readonly stringLine: number;
  /** Such strings stand only on kinds of line whose every value is a string. */
  readonly mayBeStringified: boolean;
}

type LoggedValue = Pick<RawVote, 'value' | 'isString'>;

/**
 * Puts quotes around each string of a JSON run that reads like one of its other values, so that the
 * two differ. If a log call may have made those strings, they stay equal, and other faults still show.
 */
export function separateValueTypes(statements: readonly LogStatement[]): {
  statements: readonly LogStatement[];
  difference: TypeDifference | null;
} {
  const typedLines = new Map<string, number>();
  const typedActs = new Set<ImportedAction>();
  forEachValue(statements, false, (text, { line, kind }) => {
    if (!typedLines.has(text)) typedLines.set(text, line);
    typedActs.add(kind.act);
  });
  let difference = null as TypeDifference | null;
  forEachValue(statements, true, (text, { line: stringLine, kind }) => {
    const line = typedLines.get(text);
    if (line === undefined) return;
    const mayBeStringified = !typedActs.has(kind.act);
    if (!difference || (difference.mayBeStringified && !mayBeStringified))
      difference = { text, line, stringLine, mayBeStringified };
  });
  if (!difference || difference.mayBeStringified) return { statements, difference };

  function quote<T extends LoggedValue>(logged: T): T {
    const { value, isString } = logged;
    // A string with quotes of its own must not become equal to one that gets them here.
    const isAmbiguous = isString && value !== null && (typedLines.has(value) || value[0] === '"');
    return isAmbiguous ? { ...logged, value: JSON.stringify(value) } : logged;
  }
  const quoted = statements.map((it) => ({ ...quote(it), votes: it.votes?.map(quote) ?? null }));
  return { statements: quoted, difference };
}

/** Visits the strings, or else the other values. A rejection's value may be an unused field. */
function forEachValue(
  statements: readonly LogStatement[],
  wantsStrings: boolean,
  visit: (text: string, statement: LogStatement) => void,
): void {
  for (const statement of statements) {
    if (statement.kind.act === 'prepare' || isRejection(statement)) continue;
    const values = statement.kind.act === 'promise' ? (statement.votes ?? []) : [statement];
    for (const { value, isString } of values)
      if (value !== null && isString === wantsStrings) visit(value, statement);
  }
}
