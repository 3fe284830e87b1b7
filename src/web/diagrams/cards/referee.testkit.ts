// Works out what each server of a correct Multi-Paxos cluster holds, from a run's events alone. It
// reads no server's state, so the cards can be checked against it.

const rank = (ballot) => (ballot ? ballot.round * 100 + ballot.server : 0);
export const nameBallot = (ballot) => (ballot ? `${ballot.round}.S${ballot.server}` : 'nothing');

export function createReferee(count) {
  const servers = Array.from({ length: count }, (_, i) => ({
    id: i + 1,
    isUp: true,
    promised: null,
    accepted: new Map(),
    decided: new Map(),
    cleared: 0,
    /** Its ballot, who has promised it and who has voted in each slot, until it gives it up. */
    term: null,
  }));
  const waiting = new Map();
  const voters = new Map();
  const chosen = new Map();
  const isMajority = (set) => set.size > count / 2;

  function promise(server, ballot) {
    if (rank(ballot) > rank(server.promised)) server.promised = ballot;
  }

  function vote(server, { ballot, slot, value }) {
    if (rank(ballot) !== rank(server.promised) || slot <= server.cleared) return;
    server.accepted.set(slot, { ballot, value });
    const key = `${slot} ${rank(ballot)}`;
    voters.set(key, (voters.get(key) ?? new Set()).add(server.id));
    if (isMajority(voters.get(key))) chosen.set(slot, value);
  }

  function receive(server, from, message) {
    const highest = Math.max(rank(message.ballot), rank(message.promised));
    if (server.term && highest > rank(server.term.ballot)) server.term = null;
    const { term } = server;
    const isCurrent = term && rank(message.ballot) === rank(term.ballot);
    if (message.kind === 'p1a') promise(server, message.ballot);
    if (message.kind === 'p2a') vote(server, message);
    if (message.kind === 'p2b' && isCurrent && message.accepted)
      term.votes.get(message.slot)?.add(from);
    if (message.kind !== 'p1b' || !isCurrent) return;
    term.promises.add(from);
    if (isMajority(term.promises)) term.majority ??= [...term.promises];
  }

  /** A server takes part in its own ballot without a message, as it sends the others theirs. */
  function send(server, message) {
    if (message.kind === 'p1a' && rank(message.ballot) > rank(server.term?.ballot)) {
      server.term = { ballot: message.ballot, promises: new Set([server.id]), votes: new Map() };
      promise(server, message.ballot);
    }
    if (message.kind !== 'p2a' || server.term.votes.has(message.slot)) return;
    server.term.votes.set(message.slot, new Set([server.id]));
    vote(server, message);
  }

  function note(event, { node, ended, posted, explanations }) {
    const server = servers[(node ?? event.node) - 1];
    if (event.type === 'crash') Object.assign(server, { isUp: false, term: null });
    if (event.type === 'restart') server.isUp = true;
    if (ended) waiting.delete(ended.wire.id);
    for (const { wire, fate } of posted) if (fate === 'underWay') waiting.set(wire.id, wire);
    if (node === null || !server) return;
    if (ended) receive(server, ended.wire.from, ended.wire.message);
    for (const { wire } of posted) send(server, wire.message);
    for (const { rule, because } of explanations) {
      if (rule === 'learner.decide') server.decided.set(because.slot, because.value);
      if (rule === 'log.clear') server.cleared = because.last;
      if (rule === 'leader.leaveLead') server.term = null;
    }
  }

  /** Returns the values that a server has applied, in order. */
  function listApplied({ decided }) {
    const values = [];
    while (decided.has(values.length + 1)) values.push(decided.get(values.length + 1));
    return values;
  }

  const isOlder = ({ ballot, promised }) =>
    ballot !== undefined &&
    servers.some((one) => rank(one.promised) > Math.max(rank(ballot), rank(promised)));

  const isRefusal = ({ kind, ballot, promised, accepted }) =>
    accepted === false || (kind === 'p1b' && rank(promised) !== rank(ballot));

  return { servers, waiting, chosen, note, listApplied, isOlder, isRefusal };
}
