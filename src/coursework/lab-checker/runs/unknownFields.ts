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

/** Leaves out the statements that could be misread. One that only says less than its line stays. */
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
      // Without a yes or no, only its ballot tells a rejection from a promise or a vote.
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

/** A field that is the same in every message does not tell them apart. */
function findVaryingFields(statements: readonly LogStatement[], part: FieldPart): string[] {
  const [first, varying] = [new Map<string, string>(), new Set<string>()];
  for (const it of statements)
    for (const [name, text] of findUnknownField(it, part)?.candidates ?? [])
      if (!first.has(name)) first.set(name, text);
      else if (first.get(name) !== text) varying.add(name);
  return [...varying];
}

/** Whether each proposal has a promise with its slot in this field, so that promises are per slot. */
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
