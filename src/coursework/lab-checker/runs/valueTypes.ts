import type { ImportedAction } from '../trace.ts';
import { isRejection, type LogStatement, type RawVote } from './statement.ts';

/** Two JSON values with the same text, of which one is a string, such as 7 and "7". */
export interface TypeDifference {
  readonly text: string;
  readonly line: number;
  readonly stringLine: number;
  /**
   * Whether the difference may only come from a logging call that converts values to strings. That
   * is assumed if the string form occurs only on kinds of line whose values are all strings.
   */
  readonly mayBeStringified: boolean;
}

type LoggedValue = Pick<RawVote, 'value' | 'isString'>;

/**
 * Distinguishes logged values that differ only in their JSON type, such as 7 and "7", by putting
 * quotes around the string. If the logging call may have converted the values to strings, they are
 * left equal, so that other faults can still be found.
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

/**
 * Calls `visit` for each logged value that is a string or, if `wantsStrings` is false, for each one
 * that is not. Rejections are skipped, because their value may be an unused field.
 */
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
