import { describeUnknownField, type FieldPart, type UnknownField } from '../lines/fieldNames.ts';
import type { UnparsedLine } from '../lines/logEntries.ts';
import { getPhase, isReply, type LogStatement } from './statement.ts';

// A field with an unknown name matters only if its message needs a part that it may hold.

export const findUnknownField = (
  { unknownFields }: Pick<LogStatement, 'unknownFields'>,
  part: FieldPart,
): UnknownField | undefined => unknownFields?.find((it) => it.part === part && !it.isInEntry);

export const toUnparsedLine = (line: number, field: UnknownField): UnparsedLine => ({
  line,
  reason: describeUnknownField(field),
  field,
});

/**
 * Reports the statements that have unrecognized fields which matter, and removes those that could
 * be misread as a result. A statement that merely lacks some of its line's content is kept.
 */
export function screenUnknownFields(given: readonly LogStatement[]): {
  statements: readonly LogStatement[];
  problems: UnparsedLine[];
} {
  const problems: UnparsedLine[] = [];
  const doubtful = given.filter(({ unknownFields }) => unknownFields);
  if (doubtful.length === 0) return { statements: given, problems };
  const outcomes = findVaryingFields(doubtful, 'ok');
  const slots = findVaryingFields(doubtful, 'slot').filter((name) => namesSlots(given, name));
  const statements = given.filter((it) => {
    const misleading =
      // Without a success flag, only its ballot distinguishes a rejection from a promise or a vote.
      (isReply(it) && it.ballot === null && it.ok === null && findUnknownField(it, 'ballot')) ||
      narrow(findUnknownField(it, 'ok'), outcomes) ||
      (getPhase(it) === 1 && narrow(findUnknownField(it, 'slot'), slots));
    const field = misleading || it.unknownFields?.find(isContent);
    if (field) problems.push(toUnparsedLine(it.line, field));
    return !misleading;
  });
  return { statements, problems };
}

/** Whether the part is a value or a vote, rather than the message's own ballot, slot or outcome. */
const isContent = ({ part, isInEntry }: UnknownField): boolean =>
  isInEntry || !['ballot', 'slot', 'ok'].includes(part);

function narrow(field: UnknownField | undefined, names: readonly string[]): UnknownField | false {
  const candidates = field?.candidates.filter(([name]) => names.includes(name)) ?? [];
  return field !== undefined && candidates.length > 0 && { ...field, candidates };
}

/**
 * Returns the names of the unrecognized fields that may hold `part` and whose text varies between
 * messages. A field that is the same in every message cannot distinguish them.
 */
function findVaryingFields(statements: readonly LogStatement[], part: FieldPart): string[] {
  const [first, varying] = [new Map<string, string>(), new Set<string>()];
  for (const it of statements)
    for (const [name, text] of findUnknownField(it, part)?.candidates ?? [])
      if (!first.has(name)) first.set(name, text);
      else if (first.get(name) !== text) varying.add(name);
  return [...varying];
}

/**
 * Whether `field`, an unrecognized field of the promises, holds a slot number, so that each promise
 * covers only one slot. That is assumed if every accept request is matched by a promise with the
 * same ballot, and with the request's slot in `field`.
 */
function namesSlots(statements: readonly LogStatement[], field: string): boolean {
  const promised = new Set<string>();
  for (const it of statements) {
    const found = findUnknownField(it, 'slot')?.candidates.find(([name]) => name === field);
    if (found && it.kind.act === 'promise') promised.add(`${it.ballot?.text} ${found[1]}`);
  }
  return (
    promised.size > 0 &&
    statements.every(
      ({ kind, ballot, position }) =>
        kind.act !== 'accept' || promised.has(`${ballot?.text} ${position}`),
    )
  );
}
