import { type CandidateList, createCandidateList } from './candidateList.ts';
import { NO_OPERATION } from './clientOrder.ts';
import { type ConfigurationCache, createConfigurationCache } from './configurationCache.ts';
import { createLookahead, type Lookahead } from './lookahead.ts';
import {
  INVALID_STATE,
  isReadOnly,
  observesState,
  type RegisterOperation,
  type RegisterState,
  stepRegister,
  UNWRITTEN_STATE,
} from './model.ts';
import type { SearchProblem } from './problem.ts';

export interface LinearizationLimits {
  /** The maximum number of operations that the search may try. */
  readonly steps: number;
  readonly bytes: number;
  isOutOfTime(): boolean;
}

export type ExhaustedResource = 'steps' | 'memory' | 'time';

export type LinearizationOutcome =
  /**
   * A linearization was found. `order` lists the problem's operations in an order that explains
   * every result.
   */
  | { readonly kind: 'placed'; readonly order: readonly number[] }
  | { readonly kind: 'impossible' }
  | { readonly kind: 'ran out'; readonly of: ExhaustedResource };

/**
 * How many search steps are taken between two checks of the clock. Reading the clock costs more
 * than a step.
 */
const CLOCK_CHECK_INTERVAL = 256;

export function findLinearization(
  problem: SearchProblem,
  limits: LinearizationLimits,
): LinearizationOutcome {
  return new Search(problem, limits).run();
}

/**
 * Wing and Gong's backtracking search for a linearization, written iteratively. It appends an
 * operation that may come next, continues, and undoes that operation at a dead end. Three things
 * prune the search: the configuration cache, the lookahead, and appending read-only operations as
 * soon as the key's value fits. The last is safe because such an operation can always be moved up
 * to this point: its predecessors are already in the order, and it leaves the value unchanged.
 */
class Search {
  private readonly problem: SearchProblem;
  private readonly limits: LinearizationLimits;
  private readonly timeline: CandidateList;
  private readonly memo: ConfigurationCache;
  private readonly lookahead: Lookahead;
  private readonly order: number[] = [];
  /** The state before each operation of the order. */
  private readonly states: RegisterState[] = [];
  private state: RegisterState = UNWRITTEN_STATE;
  /** True if nothing has observed the key since a pending operation changed it. */
  private unseen = false;
  private readonly unseens: boolean[] = [];
  /** The operation undone last; the search resumes with the next candidate. */
  private tried = NO_OPERATION;
  private steps = 0;
  private ranOutOf: ExhaustedResource | null = null;

  constructor(problem: SearchProblem, limits: LinearizationLimits) {
    this.problem = problem;
    this.limits = limits;
    this.timeline = createCandidateList(problem);
    this.memo = createConfigurationCache(problem);
    this.lookahead = createLookahead(problem);
  }

  run(): LinearizationOutcome {
    for (;;) {
      this.placeReadOnly();
      if (this.timeline.isComplete()) return { kind: 'placed', order: this.order };
      while (!this.placeWriter()) {
        if (this.ranOutOf !== null) return { kind: 'ran out', of: this.ranOutOf };
        if (!this.backtrack()) return { kind: 'impossible' };
      }
    }
  }

  /**
   * Appends to the linearization all read-only operations whose results fit the key's current
   * value.
   */
  private placeReadOnly(): void {
    const { completed } = this.problem;
    let operation = this.timeline.first();
    while (operation !== NO_OPERATION && operation < completed) {
      const fits = this.isReadOnly(operation) && this.after(operation) !== INVALID_STATE;
      if (fits) this.place(operation, this.state);
      // An earlier candidate may have been waiting for this one.
      const isAwaited = fits && this.problem.awaitedBefore.has(operation);
      operation = isAwaited ? this.timeline.first() : this.timeline.after(operation);
    }
  }

  /**
   * Appends to the linearization the next write that leads to a configuration not explored before.
   * Returns false if there is none.
   */
  private placeWriter(): boolean {
    const { timeline, tried } = this;
    let operation = tried === NO_OPERATION ? timeline.first() : timeline.after(tried);
    for (; operation !== NO_OPERATION; operation = timeline.after(operation)) {
      if (this.isOverLimit()) return false;
      if (!this.isReadOnly(operation) && this.tryWriter(operation)) return true;
    }
    return false;
  }

  private tryWriter(operation: number): boolean {
    const state = this.after(operation);
    if (state === INVALID_STATE || this.wipesUnseen(operation)) return false;
    this.place(operation, state);
    if (this.lookahead.allows(state) && this.memo.isNew(state, this.unseen)) {
      this.tried = NO_OPERATION;
      return true;
    }
    this.undo();
    return false;
  }

  /**
   * Whether this operation would overwrite a pending operation that nothing has observed. That is
   * equivalent to omitting the pending operation, so the search need not try this order.
   */
  private wipesUnseen(operation: number): boolean {
    return this.unseen && this.moveOf(operation).op === 'put';
  }

  /**
   * Removes operations from the end of the order, up to and including the latest write. Returns
   * false if there is no write left to remove.
   */
  private backtrack(): boolean {
    while (this.order.length > 0) {
      const operation = this.undo();
      if (this.isReadOnly(operation)) continue;
      this.tried = operation;
      return true;
    }
    return false;
  }

  private place(operation: number, state: RegisterState): void {
    this.order.push(operation);
    this.states.push(this.state);
    this.unseens.push(this.unseen);
    this.state = state;
    if (operation >= this.problem.completed) this.unseen = true;
    else if (observesState(this.moveOf(operation))) this.unseen = false;
    this.timeline.place(operation);
    this.memo.place(operation);
    this.lookahead.place(operation);
  }

  private undo(): number {
    const operation = this.order.pop() as number;
    this.state = this.states.pop() as RegisterState;
    this.unseen = this.unseens.pop() as boolean;
    this.timeline.undo(operation);
    this.memo.undo(operation);
    this.lookahead.undo(operation);
    return operation;
  }

  private isReadOnly(operation: number): boolean {
    return isReadOnly(this.moveOf(operation));
  }

  private after(operation: number): RegisterState {
    return stepRegister(this.problem.texts, this.state, this.moveOf(operation));
  }

  private moveOf(operation: number): RegisterOperation {
    return this.problem.moves[operation] as RegisterOperation;
  }

  private isOverLimit(): boolean {
    this.steps++;
    if (this.steps > this.limits.steps) this.ranOutOf = 'steps';
    else if (this.memo.bytes > this.limits.bytes) this.ranOutOf = 'memory';
    else if (this.steps % CLOCK_CHECK_INTERVAL === 0 && this.limits.isOutOfTime()) {
      this.ranOutOf = 'time';
    }
    return this.ranOutOf !== null;
  }
}
