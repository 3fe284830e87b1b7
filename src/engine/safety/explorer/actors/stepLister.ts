import type { MoveKind } from '../actorSystem.ts';
import {
  type BudgetKind,
  encodeStep,
  type Fingerprint,
  type StateRow,
  type StepList,
} from '../stateSpace.ts';
import { addStep, createStepList } from '../stepList.ts';
import type { ActorTables } from './actorTables.ts';
import { BUDGET_FORBIDDEN, BUDGET_UNLIMITED } from './budgets.ts';
import type { CompiledReaction } from './handlerCache.ts';
import type { RowHasher } from './rowHasher.ts';
import { NO_INDEX, type StepPlan } from './rowWriter.ts';

/**
 * Lists the steps that are enabled in a state, with the fingerprints of their successors. Each call
 * of `list` overwrites its previous result and `plans`.
 */
export interface StepLister {
  list(row: StateRow): StepList;
  /** For each step in the latest list, the changes needed to apply it. */
  readonly plans: readonly StepPlan[];
}

const BUDGET_OF: Readonly<Record<MoveKind, BudgetKind | null>> = {
  timeout: 'timeouts',
  crash: 'crashes',
  call: 'calls',
  restart: null,
};
const NO_CHANGE: Fingerprint = { high: 0, low: 0 };

export function createStepLister<N, M, G>(
  tables: ActorTables<N, M, G>,
  sums: RowHasher,
): StepLister {
  const {
    nodeCount,
    ghostAt,
    countsAt,
    envelopesAt,
    ghosts,
    budgets,
    wires: envelopes,
    handlers,
    removesIgnored,
  } = tables;
  const lossSlot = budgets.slotOf('losses');
  const duplicationSlot = budgets.slotOf('duplications');
  const steps = createStepList();
  const plans: StepPlan[] = [];
  /** The fingerprint of the state whose steps are being listed. */
  let base: Fingerprint = NO_CHANGE;

  function list(row: StateRow): StepList {
    steps.count = 0;
    base = sums.all(row);
    if (row.length > envelopesAt) listEnvelopes(row);
    for (let place = 0; place < nodeCount; place++) listMoves(row, place);
    return steps;
  }

  function listEnvelopes(row: StateRow): void {
    const ghost = row.ids[ghostAt] as number;
    const loss = spend(row, lossSlot, 'losses');
    const duplication = spend(row, duplicationSlot, 'duplications');
    for (let at = envelopesAt; at < row.length; at++) {
      const envelope = row.ids[at] as number;
      // Copies of the same message lead to the same successors.
      if (at > envelopesAt && envelope === row.ids[at - 1]) continue;
      const [high, low] = [envelopes.high(envelope), envelopes.low(envelope)];
      const reaction = handlers.receive(row.ids[envelopes.to(envelope)] as number, envelope);
      if (reaction !== null)
        listReaction(row, encodeStep('deliver', envelope), reaction, at, BUDGET_UNLIMITED);
      if (loss !== BUDGET_FORBIDDEN) {
        plan(null, ghost, at, NO_INDEX, loss);
        add(row, encodeStep('lose', envelope), -high, -low, 0, loss);
      }
      if (duplication !== BUDGET_FORBIDDEN) {
        plan(null, ghost, NO_INDEX, at, duplication);
        add(row, encodeStep('duplicate', envelope), high, low, 0, duplication);
      }
    }
  }

  function listMoves(row: StateRow, place: number): void {
    const moves = handlers.moves(place, row.ids[place] as number);
    for (let i = 0; i < moves.length; i++) {
      const move = moves[i] as (typeof moves)[number];
      const budget = BUDGET_OF[move.kind];
      const slot = budget === null ? BUDGET_UNLIMITED : spend(row, budgets.slotOf(budget), budget);
      if (slot === BUDGET_FORBIDDEN) continue;
      listReaction(row, encodeStep(move.kind, move.id), move.reaction(), NO_INDEX, slot);
    }
  }

  /**
   * Checks whether another step of a limited kind, such as a crash, is allowed in this state.
   * Returns `slot`, the index of the kind's counter, or `BUDGET_FORBIDDEN` if the limit has been
   * reached.
   */
  function spend(row: StateRow, slot: number, budget: BudgetKind): number {
    if (slot < 0 || (row.ids[countsAt + slot] as number) < budgets.max(slot)) return slot;
    tables.cuts.add(budget);
    return BUDGET_FORBIDDEN;
  }

  /**
   * Adds a node's step to the list, unless it would exceed a bound of the model.
   * @param removed the index in `row` of the message that the step consumes
   */
  function listReaction(
    row: StateRow,
    code: number,
    reaction: CompiledReaction,
    removed: number,
    slot: number,
  ): void {
    if (reaction.isOutOfBounds) {
      tables.cuts.add('within');
      return;
    }
    let { high, low } = reaction;
    if (removed !== NO_INDEX) {
      const envelope = row.ids[removed] as number;
      high -= envelopes.high(envelope);
      low -= envelopes.low(envelope);
    }
    if (removesIgnored) {
      const ignored = sums.ignored(row, reaction, removed);
      high -= ignored.high;
      low -= ignored.low;
    }
    const before = row.ids[ghostAt] as number;
    const watched = ghosts.watch(before, reaction);
    const after = ghosts.after(watched);
    if (after !== before) {
      high += ghosts.all.high(after) - ghosts.all.high(before);
      low += ghosts.all.low(after) - ghosts.all.low(before);
    }
    plan(reaction, after, removed, NO_INDEX, slot);
    add(row, code, high, low, ghosts.broken(watched), slot);
  }

  /** Records how to apply the step that will be added to the list next. */
  function plan(
    reaction: CompiledReaction | null,
    ghost: number,
    removed: number,
    doubled: number,
    slot: number,
  ): void {
    const it = plans[steps.count];
    if (it === undefined) {
      plans.push({ reaction, ghost, removed, doubled, slot });
      return;
    }
    it.reaction = reaction;
    it.ghost = ghost;
    it.removed = removed;
    it.doubled = doubled;
    it.slot = slot;
  }

  /**
   * Adds a step to the list, with the fingerprint of its successor. `high` and `low` are the change
   * that the step makes to the fingerprint, excluding the change to the counter of limited steps.
   */
  function add(
    row: StateRow,
    code: number,
    high: number,
    low: number,
    broken: number,
    slot: number,
  ): void {
    const spent = slot < 0 ? NO_CHANGE : counterDelta(slot, row.ids[countsAt + slot] as number);
    addStep(
      steps,
      code,
      (base.high + high + spent.high) | 0,
      (base.low + low + spent.low) | 0,
      broken,
    );
  }

  function counterDelta(slot: number, count: number): Fingerprint {
    const [before, after] = [budgets.part(slot, count), budgets.part(slot, count + 1)];
    return { high: after.high - before.high, low: after.low - before.low };
  }

  return { list, plans };
}
