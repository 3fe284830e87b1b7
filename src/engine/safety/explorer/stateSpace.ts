/**
 * The graph a search explores: states are rows of integers, and steps are integer codes. Built from
 * an actor system (`actorSpace.ts`) or a row model (`modelSpace.ts`). A search lists a state's
 * steps, compares their fingerprints, and applies only those that lead to new states.
 */
export interface StateSpace<A> {
  readonly roots: number;
  /** Writes the initial state with this index. */
  root(index: number, out: StateRow): void;
  /** Returns all steps that are enabled in a state. The next call overwrites the list. */
  list(row: StateRow): StepList;
  /**
   * Writes to `out` the state that follows `row` after a step. `step` is an index into the latest
   * result of `list`, which must have been called with `row`.
   */
  take(row: StateRow, step: number, out: StateRow): void;
  fingerprint(row: StateRow): Fingerprint;
  /**
   * Checks a state for violations and goals, and returns an id to pass to {@link verdict}. The id 0
   * means that there is nothing to report.
   */
  check(row: StateRow): number;
  verdict(id: number): StateVerdict;
  /** Returns the name of the violated property for an id in {@link StepList.broken}. */
  property(id: number): string;
  /** Converts a step's integer code back into an action. */
  action(code: number): A;
  /**
   * Converts an action into its integer code. Returns -1 if the action has not been enabled in any
   * state so far.
   */
  code(action: A): number;
  /**
   * The bounds of the model, such as the maximum number of crashes, that have kept the search from
   * taking some step so far.
   */
  readonly cuts: ReadonlySet<ModelBound>;
  /** Memory used by the space's tables, excluding those of the search. */
  readonly bytes: number;
  readonly coverage: SpaceCoverage;
}

/** The kinds of step that a search can take. A kind's index in this list is its numeric code. */
export const STEP_KINDS = [
  'deliver',
  'lose',
  'duplicate',
  'timeout',
  'crash',
  'restart',
  'call',
  'step',
] as const;
export type StepKind = (typeof STEP_KINDS)[number];

const KIND_BITS = 3;
export const STEP_KIND_MASK = (1 << KIND_BITS) - 1;

/**
 * Packs a step's kind and id into one integer. The id identifies a message, a move or a successor,
 * depending on the kind.
 */
export function encodeStep(kind: StepKind, id: number): number {
  return (id << KIND_BITS) | STEP_KINDS.indexOf(kind);
}

export function getStepKind(code: number): StepKind {
  return STEP_KINDS[code & STEP_KIND_MASK] as StepKind;
}

export function getStepId(code: number): number {
  return code >>> KIND_BITS;
}

/**
 * A bound of the model rather than of the search: either the limit on node states (`within`), or
 * the maximum number of steps of one kind, such as crashes.
 */
export type ModelBound = 'within' | BudgetKind;
export type BudgetKind = 'crashes' | 'losses' | 'duplications' | 'timeouts' | 'calls';

/** A reusable buffer holding one state in its first `length` integers. */
export interface StateRow {
  ids: Uint32Array;
  length: number;
}

export function createStateRow(): StateRow {
  return { ids: new Uint32Array(64), length: 0 };
}

/** Sets the length of a state buffer. If the buffer has to grow, its contents are discarded. */
export function setRowLength(row: StateRow, length: number): void {
  if (row.ids.length < length) row.ids = new Uint32Array(2 * length);
  row.length = length;
}

/**
 * A 64-bit fingerprint, stored as two signed 32-bit halves. A state's fingerprint never has both
 * halves 0.
 */
export interface Fingerprint {
  readonly high: number;
  readonly low: number;
}

/** The steps enabled in a state, as parallel arrays with `count` valid entries. */
export interface StepList {
  count: number;
  codes: Int32Array;
  /**
   * For each step, the high half of the successor state's fingerprint. `lows` has the low halves.
   */
  highs: Int32Array;
  lows: Int32Array;
  /** Id of the property the step violates (see {@link StateSpace.property}), or 0. */
  broken: Int32Array;
}

export interface StateVerdict {
  readonly broken: string | null;
  readonly isGoal: boolean;
  readonly facts: readonly string[];
}

export const EMPTY_VERDICT: StateVerdict = {
  broken: null,
  isGoal: false,
  facts: [],
};

export interface SpaceCoverage {
  /**
   * The number of handler invocations so far, which is one for each pair of a node state and a
   * message or move. It is 0 for a `RowModel`, which has no handlers.
   */
  readonly handlerCalls: number;
  /**
   * The number of distinct node states seen. `wires` counts the distinct messages, and `ghosts` the
   * distinct values of the history variables.
   */
  readonly nodes: number;
  readonly wires: number;
  readonly ghosts: number;
}
