import { sum } from 'd3-array';
import type { ActorSystem, SystemAction, SystemState } from '../actorSystem.ts';
import { ensureNonZero } from '../fingerprint.ts';
import type { SearchLimits } from '../limits.ts';
import {
  encodeStep,
  getStepId,
  getStepKind,
  type StateRow,
  type StateSpace,
} from '../stateSpace.ts';
import { createActorTables } from './actorTables.ts';
import { createRowHasher } from './rowHasher.ts';
import { createRowWriter, type StepPlan } from './rowWriter.ts';
import { createStepLister } from './stepLister.ts';
import { createVerdictCache } from './verdictCache.ts';

export interface ActorSpace<N, M, G> extends StateSpace<SystemAction<M>> {
  /**
   * Decodes a row (a state encoded as integers) back into nodes, messages and history variables.
   */
  world(row: StateRow): SystemState<N, M, G>;
}

/**
 * Creates the state space of an actor system, in which each state is encoded as a row of integers.
 * Handler results are cached, so repeating a step takes only arithmetic.
 */
export function createActorSpace<N, M, G>(
  system: ActorSystem<N, M, G>,
  limits: SearchLimits = {},
): ActorSpace<N, M, G> {
  const tables = createActorTables(system, limits);
  const { ghostAt, envelopesAt, nodes, ghosts, wires: envelopes, handlers } = tables;
  const sums = createRowHasher(tables);
  const rows = createRowWriter(system, tables);
  const stepLister = createStepLister(tables, sums);
  const verdicts = createVerdictCache(system);

  const nodesOf = ({ ids }: StateRow) => nodes.map((its, place) => its.value(ids[place] as number));
  const ghostOf = ({ ids }: StateRow) => ghosts.all.value(ids[ghostAt] as number);

  function action(code: number): SystemAction<M> {
    const type = getStepKind(code);
    if (type === 'deliver' || type === 'lose' || type === 'duplicate') {
      return { type, ...envelopes.value(getStepId(code)) };
    }
    return { type: 'move', ...handlers.moveOf(getStepId(code)) };
  }

  function code(it: SystemAction<M>): number {
    const id = it.type === 'move' ? handlers.moveId(it.place, it.move) : envelopes.find(it);
    return id < 0 ? -1 : encodeStep(it.type === 'move' ? it.move.kind : it.type, id);
  }

  return {
    roots: 1,
    root: (_index, out) => rows.first(out),
    list: stepLister.list,
    take: (row, step, out) => rows.after(row, stepLister.plans[step] as StepPlan, out),
    fingerprint: (row) => ensureNonZero(sums.all(row)),
    check(row) {
      const { high, low } = sums.head(row);
      return verdicts.check(
        high,
        low,
        () => nodesOf(row),
        () => ghostOf(row),
      );
    },
    verdict: verdicts.verdict,
    property: ghosts.property,
    action,
    code,
    cuts: tables.cuts,
    world(row) {
      const ids = [...row.ids.subarray(envelopesAt, row.length)];
      return { nodes: nodesOf(row), wires: ids.map(envelopes.value), ghost: ghostOf(row) };
    },
    get bytes() {
      return tables.bytes + verdicts.bytes;
    },
    get coverage() {
      return {
        handlerCalls: handlers.calls,
        nodes: sum(nodes, ({ size }) => size),
        wires: envelopes.size,
        ghosts: ghosts.all.size,
      };
    },
  };
}
