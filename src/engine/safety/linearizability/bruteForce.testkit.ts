import type { HistoryOperation, LinearizationPoint } from '#protocols/api/callHistory';

export type Precedes = (a: HistoryOperation, b: HistoryOperation) => boolean;

/**
 * Applies the definition directly: tries every real-time-respecting order of all completed and any
 * pending operations, across all keys. It shares no code with the checker and prunes only on a
 * wrong result. With `memory` it skips repeated configurations and handles slightly longer
 * histories.
 */
export function isLinearizableByBruteForce(
  history: readonly HistoryOperation[],
  isBefore: Precedes = getRealTimeOrder(history),
  memory?: Set<string>,
): boolean {
  return canFinish({ history, memory, isBefore }, new Set(), new Map());
}

type Registers = ReadonlyMap<string, string>;

interface Question {
  readonly history: readonly HistoryOperation[];
  readonly memory: Set<string> | undefined;
  readonly isBefore: Precedes;
}

function canFinish(
  question: Question,
  placed: ReadonlySet<HistoryOperation>,
  registers: Registers,
): boolean {
  const { history, memory, isBefore } = question;
  const open = history.filter((operation) => !placed.has(operation));
  if (open.every((operation) => operation.return === null)) return true;
  if (memory !== undefined) {
    const here = JSON.stringify([open.map((it) => history.indexOf(it)), [...registers].sort()]);
    if (memory.has(here)) return false;
    memory.add(here);
  }
  return open.some((operation) => {
    if (open.some((other) => isBefore(other, operation))) return false;
    return outcomes(registers, operation).some((after) =>
      canFinish(question, new Set([...placed, operation]), after),
    );
  });
}

/**
 * One operation precedes another if it returned earlier, or at the same instant from the same
 * client.
 */
export function getRealTimeOrder(history: readonly HistoryOperation[]): Precedes {
  const ofSeveral = new Set(
    history.flatMap((it) => (history.some((other) => isDuring(it, other)) ? [it.client] : [])),
  );
  return (a, b) => {
    if (a === b || a.return === null || a.return > b.call) return false;
    if (a.return < b.call) return true;
    if (a.client !== b.client || ofSeveral.has(a.client)) return false;
    // If both are instantaneous, their order in the file decides.
    const isInstant = a.call === b.call && (b.return ?? b.call) === b.call;
    return !isInstant || history.indexOf(a) < history.indexOf(b);
  };
}

/** Overlapping calls under one client name mean that there are several callers. */
function isDuring(it: HistoryOperation, other: HistoryOperation): boolean {
  if (it === other || it.client !== other.client || other.return === null) return false;
  if (it.call === other.call) return (it.return ?? 0) > it.call && other.return > it.call;
  return it.call > other.call && it.call < other.return;
}

/**
 * The possible registers after an operation: none if its result is wrong, several if it may have
 * failed or succeeded.
 */
function outcomes(registers: Registers, operation: HistoryOperation): Registers[] {
  const held = registers.get(operation.key);
  const write = (value: string) => new Map([...registers, [operation.key, value]]);
  const isPending = operation.return === null;
  switch (operation.op) {
    case 'put':
      return [write(operation.value)];
    case 'append': {
      const after = `${held ?? ''}${operation.value}`;
      const reportedResult = isPending ? null : (operation.result ?? null);
      return reportedResult === null || reportedResult === after ? [write(after)] : [];
    }
    case 'get':
      return isPending || looksLike(held, operation.result ?? null) ? [registers] : [];
    case 'cas': {
      const [expected, wanted] = operation.value;
      const canSwap = looksLike(held, expected);
      const canFail = held === undefined || held !== expected;
      const after: Registers[] = [];
      if (canSwap && (isPending || operation.result === true)) after.push(write(wanted));
      if (canFail && (isPending || operation.result !== true)) after.push(registers);
      return after;
    }
  }
}

/** An unwritten key reads as null or ''. */
function looksLike(held: string | undefined, seen: string | null): boolean {
  return held === undefined ? seen === null || seen === '' : held === seen;
}

/** Describes what is wrong with an order returned by the checker; null if it is valid. */
export function findOrderError(
  history: readonly HistoryOperation[],
  order: readonly LinearizationPoint[],
): string | null {
  const placed = order.map((place) => history[place.operation] as HistoryOperation);
  if (new Set(placed).size !== placed.length) return 'an operation is placed twice';
  if (history.some((it) => it.return !== null && !placed.includes(it))) return 'one is left out';
  return findPartialOrderError(history, order);
}

/** The same for an order of some of the operations. */
export function findPartialOrderError(
  history: readonly HistoryOperation[],
  order: readonly LinearizationPoint[],
): string | null {
  let registers: Registers = new Map();
  let now = Number.NEGATIVE_INFINITY;
  const isBefore = getRealTimeOrder(history);
  let simultaneous: HistoryOperation[] = [];
  for (const { operation: index, at } of order) {
    const operation = history[index] as HistoryOperation;
    if (at > now) simultaneous = [];
    if (simultaneous.some((it) => isBefore(operation, it))) return `${index} comes too late`;
    simultaneous.push(operation);
    const end = operation.return ?? Number.POSITIVE_INFINITY;
    if (at < now || at < operation.call || at > end) return `${index} takes effect at ${at}`;
    // A pending operation is placed because it took effect.
    const done = operation.op === 'cas' && operation.return === null;
    const [after] = outcomes(
      registers,
      done ? { ...operation, return: at, result: true } : operation,
    );
    if (after === undefined) return `${index} gives another answer`;
    registers = after;
    now = at;
  }
  return null;
}
