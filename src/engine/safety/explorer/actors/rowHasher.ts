import type { Fingerprint, StateRow } from '../stateSpace.ts';
import type { ActorTables } from './actorTables.ts';
import type { CompiledReaction } from './handlerCache.ts';
import type { Interner } from './interner.ts';

/**
 * Fingerprints a row (a state encoded as integers), or part of one, by summing the fingerprints of
 * its entries.
 */
export interface RowHasher {
  /**
   * Returns the fingerprint of only the node states and the history variables, without the messages
   * and counters.
   */
  head(row: StateRow): Fingerprint;
  all(row: StateRow): Fingerprint;
  /**
   * Returns the summed fingerprints of the messages that can no longer affect their receivers after
   * a node's step. It checks the messages addressed to the changed node, and any that the node
   * sends.
   * @param removed the index in `row` of the message that the step consumes, or a negative number
   *   if there is none
   */
  ignored(row: StateRow, reaction: CompiledReaction, removed: number): Fingerprint;
}

export function createRowHasher<N, M, G>(tables: ActorTables<N, M, G>): RowHasher {
  const {
    nodeCount,
    ghostAt,
    countsAt,
    envelopesAt,
    nodes,
    budgets,
    wires: envelopes,
    handlers,
  } = tables;
  const ghosts = tables.ghosts.all;

  function head({ ids }: StateRow): Fingerprint {
    const ghost = ids[ghostAt] as number;
    let high = ghosts.high(ghost);
    let low = ghosts.low(ghost);
    for (let place = 0; place < nodeCount; place++) {
      const node = ids[place] as number;
      const its = nodes[place] as Interner<N>;
      high += its.high(node);
      low += its.low(node);
    }
    return { high: high | 0, low: low | 0 };
  }

  function all(row: StateRow): Fingerprint {
    let { high, low } = head(row);
    for (let slot = 0; slot < budgets.slots; slot++) {
      const part = budgets.part(slot, row.ids[countsAt + slot] as number);
      high += part.high;
      low += part.low;
    }
    for (let at = envelopesAt; at < row.length; at++) {
      const envelope = row.ids[at] as number;
      high = (high + envelopes.high(envelope)) | 0;
      low = (low + envelopes.low(envelope)) | 0;
    }
    return { high: high | 0, low: low | 0 };
  }

  function ignored(
    row: StateRow,
    { place, after, sent }: CompiledReaction,
    removed: number,
  ): Fingerprint {
    let [high, low] = [0, 0];
    const from = row.ids[place] === after ? row.length : envelopesAt;
    for (let at = from; at < row.length; at++) {
      const envelope = row.ids[at] as number;
      if (at === removed || envelopes.to(envelope) !== place || !handlers.ignores(after, envelope))
        continue;
      high += envelopes.high(envelope);
      low += envelopes.low(envelope);
    }
    for (let i = 0; i < sent.length; i++) {
      const envelope = sent[i] as number;
      const to = envelopes.to(envelope);
      if (!handlers.ignores(to === place ? after : (row.ids[to] as number), envelope)) continue;
      high += envelopes.high(envelope);
      low += envelopes.low(envelope);
    }
    return { high, low };
  }

  return { head, all, ignored };
}
