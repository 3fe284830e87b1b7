/**
 * A state of the system being model-checked, as plain values. In an {@link ActorSystem}, these
 * fields hold the initial state.
 */
export interface SystemState<N, M, G> {
  /**
   * The state of each node. A node is identified by its index in this list, which is called its
   * `place`.
   */
  readonly nodes: readonly N[];
  /** Messages in flight: a multiset, delivered in any order. */
  readonly wires: readonly SystemEnvelope<M>[];
  /** History variables, recorded outside the protocol. */
  readonly ghost: G;
}

/**
 * The model checker's input: a set of nodes that react to messages and take spontaneous steps
 * (moves), such as timing out. All data must be plain JSON and all functions must be pure, because
 * their results are cached.
 */
export interface ActorSystem<N, M, G = null> extends SystemState<N, M, G> {
  /**
   * Handles a delivery. Returns null if nothing would happen, in which case the message stays in
   * flight.
   */
  receive(place: number, node: N, from: number, message: M): NodeReaction<N, M> | null;
  /**
   * Whether the message can never affect this node, in this or any later state. Such messages are
   * removed at once, which cuts the state count severalfold. No other function may depend on their
   * being in flight.
   */
  ignores?(place: number, node: N, from: number, message: M): boolean;
  /**
   * Returns the steps that a node can take without receiving a message, such as a timeout or a
   * crash. Each must have a unique kind and name.
   */
  moves(place: number, node: N): readonly NodeMove[];
  move(place: number, node: N, move: NodeMove): NodeReaction<N, M>;
  /**
   * False if the node exceeds a bound of the model, such as a maximum ballot. Steps to such states
   * are cut off, and the result reports it.
   */
  within?(place: number, node: N): boolean;
  /**
   * Updates the history variables (`ghost`) for one node's step, and reports any property that the
   * step violates.
   */
  watch?(ghost: G, transition: NodeTransition<N, M>): GhostUpdate<G>;
  /** The property violated in this state, or null. */
  check?(nodes: readonly N[], ghost: G): string | null;
  goal?(nodes: readonly N[], ghost: G): boolean;
  /**
   * Returns the names of the "sometimes" conditions that hold in this state, which are conditions
   * that some run is expected to reach. If they never hold, the search may have passed only because
   * nothing happened.
   */
  facts?(nodes: readonly N[], ghost: G): readonly string[];
}

/**
 * A message in flight. `to` is a node index; `from` can be any number that `receive` understands.
 */
export interface SystemEnvelope<M> {
  readonly from: number;
  readonly to: number;
  readonly message: M;
}

/** A node's new state and the messages it sends. */
export interface NodeReaction<N, M> {
  readonly node: N;
  readonly sent: readonly { readonly to: number; readonly message: M }[];
  /**
   * Extra data for {@link ActorSystem.watch}. The model checker passes it through without reading
   * it.
   */
  readonly extra?: unknown;
}

/**
 * The kinds of step that a node can take without receiving a message. `SearchLimits` limits how
 * many of each kind a run may take, except restarts, which are limited by the crashes before them.
 */
export type MoveKind = 'timeout' | 'crash' | 'restart' | 'call';

export interface NodeMove {
  readonly kind: MoveKind;
  readonly name: string;
}

/**
 * One step of a path through the state space. The network loses and duplicates messages, and all
 * other steps happen at a node.
 */
export type SystemAction<M> =
  | ({ readonly type: 'deliver' | 'lose' | 'duplicate' } & SystemEnvelope<M>)
  | { readonly type: 'move'; readonly place: number; readonly move: NodeMove };

/** A node's step, as passed to {@link ActorSystem.watch}. */
export interface NodeTransition<N, M> {
  readonly place: number;
  readonly before: N;
  readonly after: N;
  /** What caused the step: the delivery of a message, or a spontaneous move such as a timeout. */
  readonly cause: SystemAction<M>;
  readonly sent: NodeReaction<N, M>['sent'];
  readonly extra: unknown;
}

export interface GhostUpdate<G> {
  readonly ghost: G;
  /** The property this step violates, or null. */
  readonly broken: string | null;
}
