import type { ActorSystem } from '../actorSystem.ts';
import { type StateRow, setRowLength } from '../stateSpace.ts';
import type { ActorTables } from './actorTables.ts';
import type { CompiledReaction } from './handlerCache.ts';

/**
 * The changes needed to apply one step to an encoded state. These objects are reused each time that
 * a state's steps are listed.
 */
export interface StepPlan {
  /** The node's part of the step. It is null if the network only loses or duplicates a message. */
  reaction: CompiledReaction | null;
  ghost: number;
  /**
   * The index, in the encoded state, of the message that is consumed or dropped, or {@link
   * NO_INDEX}.
   */
  removed: number;
  /** The index, in the encoded state, of the message that is duplicated, or {@link NO_INDEX}. */
  doubled: number;
  /**
   * The index of the counter that this step increments, such as the number of crashes so far. It is
   * negative if there is none.
   */
  slot: number;
}

export const NO_INDEX = -1;

/** Writes the initial state and successor states as rows of integers. */
export interface RowWriter {
  first(out: StateRow): void;
  after(row: StateRow, plan: StepPlan, out: StateRow): void;
}

const NO_ENVELOPES = new Int32Array(0);

export function createRowWriter<N, M, G>(
  system: ActorSystem<N, M, G>,
  tables: ActorTables<N, M, G>,
): RowWriter {
  const {
    ghostAt,
    countsAt,
    envelopesAt,
    nodes,
    ghosts,
    budgets,
    wires: envelopes,
    handlers,
    removesIgnored,
  } = tables;

  function first(out: StateRow): void {
    const sent = system.wires.map(({ from, to, message }) => envelopes.intern(from, to, message));
    sent.sort((a, b) => a - b);
    const ids = [
      ...nodes.map((its, place) => its.intern(system.nodes[place] as N)),
      ghosts.all.intern(system.ghost),
      ...new Array<number>(budgets.slots).fill(0),
      ...sent,
    ];
    setRowLength(out, ids.length);
    out.ids.set(ids);
    if (removesIgnored) removeIgnored(out);
  }

  function after(row: StateRow, plan: StepPlan, out: StateRow): void {
    const { reaction, slot } = plan;
    const sent = reaction?.sent ?? NO_ENVELOPES;
    setRowLength(out, row.length + sent.length + 1);
    for (let at = 0; at < envelopesAt; at++) out.ids[at] = row.ids[at] as number;
    if (reaction !== null) out.ids[reaction.place] = reaction.after;
    out.ids[ghostAt] = plan.ghost;
    if (slot >= 0) out.ids[countsAt + slot] = (row.ids[countsAt + slot] as number) + 1;
    out.length = mergeEnvelopes(row, envelopesAt, plan, sent, out.ids);
    if (removesIgnored && reaction !== null) removeIgnored(out);
  }

  function removeIgnored(row: StateRow): void {
    let to = envelopesAt;
    for (let at = envelopesAt; at < row.length; at++) {
      const envelope = row.ids[at] as number;
      if (!handlers.ignores(row.ids[envelopes.to(envelope)] as number, envelope))
        row.ids[to++] = envelope;
    }
    row.length = to;
  }

  return { first, after };
}

/**
 * Writes the sorted message ids of a successor state to `out`. It copies them from `row`, applies
 * the step's removal and duplication, and merges in `sent`. Returns the index after the last id.
 */
function mergeEnvelopes(
  row: StateRow,
  from: number,
  { removed, doubled }: StepPlan,
  sent: Int32Array,
  out: Uint32Array,
): number {
  let to = from;
  let next = 0;
  for (let at = from; at < row.length; at++) {
    if (at === removed) continue;
    const envelope = row.ids[at] as number;
    while (next < sent.length && (sent[next] as number) < envelope)
      out[to++] = sent[next++] as number;
    out[to++] = envelope;
    if (at === doubled) out[to++] = envelope;
  }
  while (next < sent.length) out[to++] = sent[next++] as number;
  return to;
}
