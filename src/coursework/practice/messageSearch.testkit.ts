/**
 * Returns every table of the acceptors' latest votes that Paxos can reach when messages are
 * reordered, lost or duplicated. The search shares no code with the solver or the simulator, and
 * does not assume that ballots run in order.
 */
export function searchMessages(size: number, ballots: number, values: string[]): Set<string> {
  interface State {
    promised: number[];
    /** The ballot of each acceptor's latest vote, or 0 if it has not voted. */
    voted: number[];
    /**
     * The value in each ballot's accept message, indexed by ballot. It is null until that message
     * is sent.
     */
    accepts: (string | null)[];
    /**
     * The ballot of the vote that each promise reports, indexed by the promised ballot and then by
     * acceptor. It is -1 until the promise is sent.
     */
    promises: number[][];
  }
  const acceptors = [...Array(size).keys()];
  const noPromises = acceptors.map(() => -1);
  const set = <T>(list: T[], at: number, item: T): T[] =>
    list.map((old, i) => (i === at ? item : old));
  const seen = new Map<string, State>();
  const add = (state: State): unknown => {
    const key = `${state.promised} ${state.voted} ${state.accepts} ${state.promises}`;
    return seen.has(key) || seen.set(key, state);
  };
  add({
    promised: acceptors.map(() => 0),
    voted: acceptors.map(() => 0),
    accepts: Array(ballots + 1).fill(null),
    promises: Array(ballots + 1).fill(noPromises),
  });
  const tables = new Set<string>();
  for (const state of seen.values()) {
    const { promised, voted, accepts, promises } = state;
    tables.add(voted.map((n) => (n ? `${n}:${accepts[n]}` : 'none')).join());
    for (let n = 1; n <= ballots; n++) {
      const isSent = accepts[n] !== null;
      for (const a of acceptors) {
        // Promises no longer matter once their ballot has sent its accept.
        const reports = isSent ? noPromises : set(promises[n], a, voted[a]);
        if (n > promised[a])
          add({ ...state, promised: set(promised, a, n), promises: set(promises, n, reports) });
        if (isSent && n >= promised[a])
          add({ ...state, promised: set(promised, a, n), voted: set(voted, a, n) });
      }
      for (let heard = 0; heard < 2 ** size && !isSent; heard++) {
        const reports = promises[n].filter((report, a) => heard & (1 << a) && report >= 0);
        if (2 * reports.length <= size) continue;
        const highest = Math.max(...reports);
        for (const value of highest ? [accepts[highest]] : values)
          add({
            ...state,
            accepts: set(accepts, n, value),
            promises: set(promises, n, noPromises),
          });
      }
    }
  }
  return tables;
}
