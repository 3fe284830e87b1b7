import type { FieldPart } from '../lines/fieldNames.ts';
import type { UnparsedLine } from '../lines/logEntries.ts';
import type { ImportedAction } from '../trace.ts';
import { isRejection, type LogStatement } from './statement.ts';

// A wrong mapping of a message or field name can make a correct run look broken, or a broken run
// look correct.

interface Contradiction {
  readonly problem: UnparsedLine;
  /** What the user's rules map wrongly: a message part, or the kind of a message class. */
  readonly part: FieldPart | 'kind';
}

/**
 * If a DSLabs run contradicts one of the user's name mappings, removes and reports every statement
 * that depends on that mapping.
 */
export function screenMappings(given: readonly LogStatement[]): {
  statements: readonly LogStatement[];
  problems: UnparsedLine[];
} {
  const mayBeMapped = given.some(({ reading }) => reading?.isDslabs);
  const found =
    mayBeMapped && (findSharedClass(given) ?? findMisfit(given) ?? findStraySlot(given));
  if (!found) return { statements: given, problems: [] };
  const { problem, part } = found;
  const reason = 'the log contradicts a mapping that it needs';
  const leftOut = given.filter((it) => restsOn(it, part)).map(({ line }) => ({ line, reason }));
  const rest = screenMappings(given.filter((it) => !restsOn(it, part)));
  return { statements: rest.statements, problems: [...leftOut, ...rest.problems, problem] };
}

function restsOn({ reading }: LogStatement, part: Contradiction['part']): boolean {
  if (!reading) return false;
  return part === 'kind' ? reading.isKindMapped : reading.mappedParts.includes(part);
}

function findMisfit(statements: readonly LogStatement[]): Contradiction | null {
  for (const { line, reading } of statements) {
    if (!reading?.misfit) continue;
    const { part, reason } = reading.misfit;
    return { part, problem: { line, reason, obstacle: 'unsound-mapping' } };
  }
  return null;
}

/**
 * Finds a vote for a slot that no accept request names. That indicates that the user has mapped
 * some other counter to the slot.
 */
function findStraySlot(statements: readonly LogStatement[]): Contradiction | null {
  const requests = statements.filter(
    ({ kind, position }) => kind.act === 'accept' && position !== null,
  );
  if (requests.length === 0) return null;
  const requested = new Set(requests.map(({ position }) => position));
  const areRequestsMapped = requests.some((it) => restsOn(it, 'slot'));
  for (const statement of statements) {
    const { line, kind, position } = statement;
    const isVote = kind.act === 'accepted' && !isRejection(statement);
    const isMapped = areRequestsMapped || restsOn(statement, 'slot');
    const isStray = position !== null && !requested.has(position);
    if (!isVote || !isMapped || !isStray) continue;
    const reason = `your patterns give a vote in slot ${position}, but no accept request for that slot`;
    return { part: 'slot', problem: { line, reason, obstacle: 'unsound-mapping' } };
  }
  return null;
}

const IN_OTHER_PHASE: Partial<Record<ImportedAction, ImportedAction>> = {
  prepare: 'accept',
  accept: 'prepare',
  promise: 'accepted',
  accepted: 'promise',
};

/**
 * Finds a message class that the user has mapped to one phase but that seems to serve both. That is
 * assumed if its messages come in two forms within one ballot, and no class is mapped to the other
 * phase.
 */
function findSharedClass(statements: readonly LogStatement[]): Contradiction | null {
  const acts = new Set(statements.map(({ kind }) => kind.act));
  const firstTexts = new Map<string, string>();
  for (const { line, kind, ballot, from, reading } of statements) {
    const other = IN_OTHER_PHASE[kind.act];
    const isOtherMissing = other !== undefined && !acts.has(other);
    if (!reading || !isOtherMissing) continue;
    for (const [name, text] of reading.markers) {
      const key = `${reading.className} ${from} ${ballot?.text} ${name}`;
      if (!firstTexts.has(key)) firstTexts.set(key, text);
      if (firstTexts.get(key) === text) continue;
      const reason = `${reading.className} seems to serve both phases: its "${name}" changes within one ballot, and no message is read as "${other}"`;
      return { part: 'kind', problem: { line, reason, obstacle: 'shared-class' } };
    }
  }
  return null;
}
