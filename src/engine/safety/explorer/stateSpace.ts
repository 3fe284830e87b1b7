/**
 * The graph a search explores: states are rows of integers, and steps are integer codes. Built from
 * an actor system (`actorSpace.ts`) or a row model (`modelSpace.ts`). A search lists a state's
 * steps, compares their fingerprints, and applies only those that lead to new states.
 */
export interface StateSpace<A> {
  readonly roots: number;
  /** Writes the initial state with this index. */
  root(index: number, out: StateRow): void;
  /** All enabled steps. The next call overwrites the list. */
  list(row: StateRow): StepList;
  /** Writes the successor for a step of the latest list, which must have been made for `row`. */
  take(row: StateRow, step: number, out: StateRow): void;
  fingerprint(row: StateRow): Fingerprint;
  /** Returns the id of the state's {@link verdict}; 0 is the empty verdict. */
  check(row: StateRow): number;
  verdict(id: number): StateVerdict;
  /** The property for an id in {@link StepList.broken}. */
  property(id: number): string;
  /** Decodes a step. */
  action(code: number): A;
  /** Encodes a step; -1 if it has not been enabled in any state so far. */
  code(action: A): number;
  /** The model bounds that have cut off steps so far. */
  readonly cuts: ReadonlySet<ModelBound>;
  /** Memory used by the space's tables, excluding those of the search. */
  readonly bytes: number;
  readonly coverage: SpaceCoverage;
}

/** A kind's index here is its numeric code. */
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

/** Packs a kind with an envelope id, move id or successor index. */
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
 * A bound of the model rather than of the search: a limit on node states (`within`) or a budget.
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

/** Discards the contents if the buffer has to grow. */
export function setRowLength(row: StateRow, length: number): void {
  if (row.ids.length < length) row.ids = new Uint32Array(2 * length);
  row.length = length;
}

/** A 64-bit fingerprint: two 32-bit lanes, as signed integers. Never both 0. */
export interface Fingerprint {
  readonly high: number;
  readonly low: number;
}

/** The steps enabled in a state, as parallel arrays with `count` valid entries. */
export interface StepList {
  count: number;
  codes: Int32Array;
  /** Fingerprint of the successor state. */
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
  /** Handler invocations so far, one per node state and message or move. 0 for a row model. */
  readonly handlerCalls: number;
  /** Numbers of distinct node states, envelopes and ghost states seen. */
  readonly nodes: number;
  readonly wires: number;
  readonly ghosts: number;
}
