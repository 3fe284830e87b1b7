// A decision reaches a leader via a lower ballot while its own ballot proposes another value for
// the slot. Delivery is manual, messages to self go over the network, and some are delayed.

/**
 * The part that each of the nine servers plays in the script. `late`, `preempted` and `winner` have
 * ballots in increasing order.
 */
export interface LateDecisionRoles {
  /**
   * The server with the lowest ballot. Its last promise comes from a server that already knows the
   * decision. It then leads, and passes the decision to `preempted`.
   */
  readonly late: number;
  /** The server that leads and proposes W, and then learns that V is decided. */
  readonly preempted: number;
  /** The server that leads with the highest ballot and gets V chosen. */
  readonly winner: number;
  /**
   * The servers that form a majority together with `winner`. They promise the three ballots in
   * turn.
   */
  readonly majority: readonly number[];
  /**
   * The server that learns the decision from `winner`, while its own acceptor has promised nothing.
   */
  readonly taught: number;
  /** The server that hears only from the `preempted` leader, and votes for its proposal. */
  readonly misled: number;
}

export const DEFAULT_LATE_DECISION_ROLES: LateDecisionRoles = {
  late: 1,
  preempted: 2,
  winner: 3,
  majority: [4, 5, 6, 7],
  taught: 8,
  misled: 9,
};

export const NINE_SERVER_CLUSTER = {
  protocol: 'multi',
  peers: 9,
  delivery: 'manual',
  toSelf: 'message',
} as const;

const peer = (server: number) => `S${server}`;
const fire = (server: number, timer: string) => ({ fire: { peer: peer(server), timer } });
const propose = (server: number, value: string) => ({ propose: { peer: peer(server), value } });

const runs = (server: number) => [fire(server, 'heartbeatCheck'), fire(server, 'heartbeatCheck')];

/**
 * Returns the script steps that deliver a request with `owner`'s ballot to each of `others`, and
 * then that server's reply.
 */
const exchange = (owner: number, ask: string, answer: string, others: readonly number[]) =>
  others.flatMap((other) => [
    { deliver: { kind: ask, ballot: `1.S${owner}`, to: peer(other) } },
    { deliver: { kind: answer, ballot: `1.S${owner}`, from: peer(other) } },
  ]);

const deliverStep = (owner: number, kind: string, to: number) => ({
  deliver: { kind, ballot: `1.S${owner}`, to: peer(to) },
});

/**
 * Returns the script's steps in two parts. `before` ends when the preempted leader learns the
 * decision. In `after`, that leader announces the slot to the `misled` server.
 */
export function createLateDecisionScript({
  late,
  preempted,
  winner,
  majority,
  taught,
  misled,
}: LateDecisionRoles) {
  const everybody = [winner, ...majority];
  const before = [
    ...[late, preempted, winner].flatMap(runs),
    ...exchange(late, 'p1a', 'p1b', [late, ...majority.slice(1)]),
    ...exchange(preempted, 'p1a', 'p1b', everybody),
    propose(preempted, 'W'),
    ...exchange(winner, 'p1a', 'p1b', everybody),
    propose(winner, 'V'),
    ...exchange(winner, 'p2a', 'p2b', everybody),
    fire(winner, 'heartbeat'),
    ...exchange(winner, 'heartbeat', 'heartbeat-reply', [taught]),
    deliverStep(winner, 'decision', taught),
    ...exchange(late, 'p1a', 'p1b', [taught]),
    fire(late, 'heartbeat'),
    ...exchange(late, 'heartbeat', 'heartbeat-reply', [preempted]),
    deliverStep(late, 'decision', preempted),
  ];
  const after = [
    deliverStep(preempted, 'p1a', misled),
    deliverStep(preempted, 'p2a', misled),
    fire(preempted, 'heartbeat'),
    deliverStep(preempted, 'heartbeat', misled),
  ];
  return { before, after };
}
