import type {
  ActorSystem,
  MoveKind,
  NodeReaction,
  NodeTransition,
  SystemAction,
  SystemEnvelope,
} from '#engine/safety/explorer/actorSystem';
import { getBudgetLimit, type SearchLimits } from '#engine/safety/explorer/limits';
import type { RowModel } from '#engine/safety/explorer/rowModel';
import type { BudgetKind } from '#engine/safety/explorer/stateSpace';
import { canonicalJson } from '#lib/json';

/**
 * The result of the simplest possible search, against which the model checker is tested. That
 * search copies whole states and keeps a `Set` of their JSON. It shares only the definition of a
 * system with the model checker.
 */
export interface NaiveResult {
  readonly states: number;
  readonly generated: number;
  /** The number of levels of the breadth-first search. The initial state is level 1. */
  readonly depth: number;
  readonly broken: string | null;
  /** The number of steps from the initial state to the violation, or 0 if there is none. */
  readonly steps: number;
}

export interface NaiveWorld<N, M, G> {
  nodes: N[];
  wires: SystemEnvelope<M>[];
  ghost: G;
  counts: Partial<Record<BudgetKind, number>>;
}

interface Successor<N, M, G> {
  readonly world: NaiveWorld<N, M, G>;
  readonly action: SystemAction<M>;
  readonly broken: string | null;
}

type Order = 'breadth' | 'depth';

export function naiveWorld<N, M, G>(system: ActorSystem<N, M, G>): NaiveWorld<N, M, G> {
  const { nodes, wires: envelopes, ghost } = system;
  const world = { nodes: [...nodes], wires: [...envelopes], ghost, counts: {} };
  return withoutIgnored(system, structuredClone(world));
}

function withoutIgnored<N, M, G>(
  { ignores = () => false }: ActorSystem<N, M, G>,
  world: NaiveWorld<N, M, G>,
): NaiveWorld<N, M, G> {
  const { nodes, wires: envelopes } = world;
  const kept = envelopes.filter(
    ({ from, to, message }) => !ignores(to, nodes[to] as N, from, message),
  );
  return { ...world, wires: kept };
}

export function naiveSearch<N, M, G>(
  system: ActorSystem<N, M, G>,
  limits: SearchLimits = {},
  order: Order = 'breadth',
): NaiveResult {
  return visit(
    [naiveWorld(system)],
    (world) =>
      naiveSteps(system, world, limits).map(({ world, broken }) => ({ state: world, broken })),
    ({ nodes, ghost }) => system.check?.(nodes, ghost) ?? null,
    ({ wires: envelopes, ...rest }) => canonicalJson([rest, envelopes.map(canonicalJson).sort()]),
    order,
  );
}

export function naiveModelSearch(model: RowModel, order: Order = 'breadth'): NaiveResult {
  const canonical = (row: readonly number[]) => model.canonical?.(row) ?? row;
  return visit(
    model.initial().map(canonical),
    (row) => {
      const successors: { state: readonly number[]; broken: null }[] = [];
      model.expand(row, (next) => successors.push({ state: canonical(next), broken: null }));
      return successors;
    },
    (row) => model.broken?.(row) ?? null,
    (row) => row.join(),
    order,
  );
}

function visit<S>(
  initial: readonly S[],
  expand: (state: S) => readonly { state: S; broken: string | null }[],
  findViolation: (state: S) => string | null,
  key: (state: S) => string,
  order: Order,
): NaiveResult {
  const met = new Set<string>();
  const waiting: { state: S; level: number }[] = [];
  let [generated, depth, next] = [0, 0, 0];
  const toResult = (broken: string | null, steps: number): NaiveResult => {
    return { states: met.size, generated, depth, broken, steps };
  };
  const meet = (state: S, level: number): string | null => {
    generated++;
    const text = key(state);
    if (met.has(text)) return null;
    met.add(text);
    depth = Math.max(depth, level);
    waiting.push({ state, level });
    return findViolation(state);
  };

  for (const state of initial) {
    const broken = meet(state, 1);
    if (broken !== null) return toResult(broken, 0);
  }
  while (order === 'depth' ? waiting.length > 0 : next < waiting.length) {
    const { state, level } = (order === 'depth' ? waiting.pop() : waiting[next++]) as {
      state: S;
      level: number;
    };
    for (const successor of expand(state)) {
      const broken = successor.broken ?? meet(successor.state, level + 1);
      if (broken !== null) return toResult(broken, level);
    }
  }
  return toResult(null, 0);
}

const BUDGET_OF: Readonly<Partial<Record<MoveKind, BudgetKind>>> = {
  timeout: 'timeouts',
  crash: 'crashes',
  call: 'calls',
};

/** Returns every step that is possible in this state, each with the state that it leads to. */
export function naiveSteps<N, M, G>(
  system: ActorSystem<N, M, G>,
  world: NaiveWorld<N, M, G>,
  limits: SearchLimits,
): Successor<N, M, G>[] {
  const successors: Successor<N, M, G>[] = [];

  /**
   * Returns a copy of the state that has used one more of a limited kind of step, such as a crash
   * or a lost message. Returns null if that limit is already reached.
   */
  function copyAfter(budget: BudgetKind | undefined): NaiveWorld<N, M, G> | null {
    if (budget === undefined) return structuredClone(world);
    const used = (world.counts[budget] ?? 0) + 1;
    if (used > getBudgetLimit(limits, budget)) return null;
    const next = structuredClone(world);
    if (getBudgetLimit(limits, budget) !== Number.POSITIVE_INFINITY) next.counts[budget] = used;
    return next;
  }

  function react(
    next: NaiveWorld<N, M, G>,
    place: number,
    reaction: NodeReaction<N, M>,
    action: SystemAction<M>,
  ): void {
    const before = next.nodes[place] as N;
    const { node: after, sent, extra } = structuredClone(reaction);
    if (system.within?.(place, after) === false) return;
    next.nodes[place] = after;
    next.wires.push(...sent.map(({ to, message }) => ({ from: place, to, message })));
    const transition: NodeTransition<N, M> = { place, before, after, cause: action, sent, extra };
    const watched = system.watch?.(next.ghost, transition);
    if (watched) next.ghost = structuredClone(watched.ghost);
    const broken = watched?.broken ?? null;
    successors.push({ world: withoutIgnored(system, next), action, broken });
  }

  const texts = world.wires.map(canonicalJson);
  const different = world.wires.filter((_, i) => texts.indexOf(texts[i] as string) === i);
  for (const envelope of different) {
    const index = texts.indexOf(canonicalJson(envelope));
    const { from, to, message } = structuredClone(envelope);
    const reaction = system.receive(to, structuredClone(world.nodes[to] as N), from, message);
    if (reaction !== null) {
      const delivered = structuredClone(world);
      delivered.wires.splice(index, 1);
      react(delivered, to, reaction, { type: 'deliver', ...envelope });
    }
    const lost = copyAfter('losses');
    if (lost !== null) {
      lost.wires.splice(index, 1);
      successors.push({ world: lost, action: { type: 'lose', ...envelope }, broken: null });
    }
    const doubled = copyAfter('duplications');
    if (doubled !== null) {
      doubled.wires.push(structuredClone(envelope));
      successors.push({ world: doubled, action: { type: 'duplicate', ...envelope }, broken: null });
    }
  }
  world.nodes.forEach((node, place) => {
    for (const move of system.moves(place, structuredClone(node))) {
      const next = copyAfter(BUDGET_OF[move.kind]);
      if (next === null) continue;
      const reaction = system.move(place, next.nodes[place] as N, move);
      react(next, place, reaction, { type: 'move', place, move });
    }
  });
  return successors;
}
