import type { HistoryOperation, LinearizationPoint } from '#protocols/api/callHistory';

export type Precedes = (a: HistoryOperation, b: HistoryOperation) => boolean;

/**
 * Whether the history is linearizable, by the definition. It tries every order of all completed and
 * any pending operations that respects real time, across all keys. It shares no code with the real
 * checker, and prunes only on a wrong result.
 * @param memory a set in which to record visited configurations. Skipping repeats makes slightly
 *   longer histories feasible.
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
 * Returns a function that says whether operation `a` precedes `b` in real time. It does if `a`
 * returned before `b` was called, or at the same instant if both come from the same sequential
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

/**
 * Whether the operation `it` was called while `other`, with the same client name, was still
 * running. Such an overlap means that several callers share that name.
 */
function isDuring(it: HistoryOperation, other: HistoryOperation): boolean {
  if (it === other || it.client !== other.client || other.return === null) return false;
  if (it.call === other.call) return (it.return ?? 0) > it.call && other.return > it.call;
  return it.call > other.call && it.call < other.return;
}

/**
 * Returns the possible contents of the registers after an operation. The list is empty if the
 * operation's result is wrong, and has several entries if it may have either failed or succeeded.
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

/**
 * Whether a read of a register that holds `held` may return `seen`. An unwritten key reads as null
 * or ''.
 */
function looksLike(held: string | undefined, seen: string | null): boolean {
  return held === undefined ? seen === null || seen === '' : held === seen;
}

/**
 * Describes what is wrong with a linearization that the checker returned, or returns null if it is
 * valid.
 */
export function findOrderError(
  history: readonly HistoryOperation[],
  order: readonly LinearizationPoint[],
): string | null {
  const placed = order.map((place) => history[place.operation] as HistoryOperation);
  if (new Set(placed).size !== placed.length) return 'an operation is placed twice';
  if (history.some((it) => it.return !== null && !placed.includes(it))) return 'one is left out';
  return findPartialOrderError(history, order);
}

/**
 * Describes what is wrong with a linearization that may cover only some of the operations, or
 * returns null if it is valid.
 */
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
