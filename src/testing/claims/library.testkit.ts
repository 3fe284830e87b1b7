// The MIT lab's definitions of Status, Min and Max, and the claims of the captions that use them.
// Everything here is computed from a run's calls and deliveries, and never from a server's state.

import { range } from 'd3-array';
import { listSlots } from './slots.testkit.ts';

/**
 * Computes what the MIT lab says that each server's Status, Min and Max must return after these
 * steps. It assumes correct servers and intact disks.
 */
export function followLibrary(steps, serverCount) {
  const servers = range(1, serverCount + 1);
  const peers = new Map(
    servers.map((one) => [one, { done: servers.map(() => -1), max: -1, decided: new Map() }]),
  );
  /** For each message, the highest Done that its sender had called when sending it. */
  const carried = new Map();
  const started = new Set();
  /** The servers that have voted, by instance, ballot and value. */
  const voters = new Map();
  const chosen = new Map();
  const getMin = (server) => Math.min(...peers.get(server).done) + 1;

  function vote(server, seq, ballot, value) {
    const key = JSON.stringify([seq, ballot.round, ballot.server]);
    voters.set(key, new Set([...(voters.get(key) ?? []), server]));
    if (2 * voters.get(key).size > serverCount) chosen.set(seq, value);
  }

  for (const { event, node, ended, posted, explanations } of steps) {
    const peer = peers.get(node);
    if (!peer) continue;
    const { request } = event;
    if (request?.type === 'done') peer.done[node - 1] = Math.max(peer.done[node - 1], request.seq);
    if (request?.type === 'start' && request.seq >= getMin(node)) {
      started.add(request.seq);
      peer.max = Math.max(peer.max, request.seq);
    }
    if (event.type === 'deliver' && ended?.how === 'received') {
      const { id, from, message } = ended.wire;
      peer.max = Math.max(peer.max, message.seq);
      peer.done[from - 1] = Math.max(peer.done[from - 1], carried.get(id));
      if (message.kind === 'decided' && message.seq >= getMin(node))
        peer.decided.set(message.seq, message.value);
    }
    for (const { wire } of posted) {
      carried.set(wire.id, peer.done[node - 1]);
      // A proposer tells the others as soon as it has counted a majority.
      if (wire.message.kind === 'decided') peer.decided.set(wire.message.seq, wire.message.value);
    }
    // A proposer calls its own acceptor without a message, so only the rule shows that vote.
    for (const { rule, because } of explanations)
      if (rule === 'acceptor.accept') vote(node, because.seq, because.ballot, because.value);
  }

  return {
    started,
    chosen,
    min: getMin,
    max: (server) => peers.get(server).max,
    done: (server) => peers.get(server).done[server - 1],
    status(server, seq) {
      if (seq < getMin(server)) return 'Forgotten';
      return peers.get(server).decided.has(seq) ? 'Decided' : 'Pending';
    },
    decided: (server, seq) => peers.get(server).decided.get(seq),
  };
}

const follow = (run, steps = run.steps) => followLibrary(steps, run.world.nodes.length);

/**
 * Returns the run's latest call of Start or Done, with the lab's expected Status, Min and Max just
 * before and just after that call.
 */
function findCall(run) {
  const index = run.steps.findLastIndex(({ event }) => event.type === 'call');
  const { event, posted } = run.steps[index];
  return {
    ...event.request,
    server: event.node,
    hasSent: posted.length > 0,
    before: follow(run, run.steps.slice(0, index)),
    after: follow(run, run.steps.slice(0, index + 1)),
  };
}

const toNumberOrText = (part) => (/^\d+$/.test(part) ? Number(part) : part);

/**
 * Creates the check for a sentence about the latest call of Start or Done. `check` receives that
 * call, followed by the numbers and values in the sentence.
 */
const ofCall =
  (check) =>
  (run, ...parts) =>
    check(findCall(run), ...parts.map(toNumberOrText));
/**
 * Creates the check for a sentence about the current state of the Paxos library. `check` receives
 * the expected state, then the numbers and values in the sentence, and then the run.
 */
const ofRun =
  (check) =>
  (run, ...parts) =>
    check(follow(run), ...parts.map(toNumberOrText), run);

const isCall = (call, type, server, seq) =>
  call.type === type && call.server === server && call.seq === seq;
const listServers = (names) => [...String(names).matchAll(/S(\d)/g)].map(([, one]) => Number(one));

export const LIBRARY_CLAIMS = [
  [
    /^S(\d) calls Start\((\d+), (\w+)\), which begins a round in instance \2 and returns at once$/,
    ofCall(
      (call, server, seq, value) =>
        isCall(call, 'start', server, seq) && call.value === value && call.hasSent,
    ),
  ],
  [
    /^S(\d) calls Start\((\d+), (\w+)\)$/,
    ofCall(
      (call, server, seq, value) => isCall(call, 'start', server, seq) && call.value === value,
    ),
  ],
  [
    /^The call is ignored, because instance (\d+) is below S(\d)’s Min, (\d+)$/,
    ofCall(
      (call, seq, server, min) =>
        isCall(call, 'start', server, seq) &&
        !call.hasSent &&
        call.after.min(server) === min &&
        seq < min,
    ),
  ],
  [
    /^The call is ignored, because S(\d) has already decided (\w+) in instance (\d+)$/,
    ofCall(
      (call, server, value, seq) =>
        isCall(call, 'start', server, seq) &&
        !call.hasSent &&
        call.before.decided(server, seq) === value,
    ),
  ],
  [
    /^The call is ignored, because S(\d) is already proposing in instance (\d+)$/,
    ofCall(
      (call, server, seq) =>
        isCall(call, 'start', server, seq) &&
        !call.hasSent &&
        call.before.started.has(seq) &&
        call.before.status(server, seq) === 'Pending',
    ),
  ],
  [/^S(\d) calls Done\((\d+)\)$/, ofCall((call, server, seq) => isCall(call, 'done', server, seq))],
  [
    /^S(\d) calls Done\((\d+)\), and forgets nothing yet$/,
    ofCall(
      (call, server, seq) =>
        isCall(call, 'done', server, seq) &&
        call.after.min(server) === call.before.min(server) &&
        call.before.status(server, seq) === 'Decided',
    ),
  ],
  [
    /^The others can learn of the call only from S(\d)’s next messages$/,
    ofCall((call, server) => call.server === server && !call.hasSent),
  ],
  [
    /^S(\d) calls Done\((\d+)\), although it has not seen instance (\d+) decided$/,
    ofCall(
      (call, server, seq, undecided) =>
        isCall(call, 'done', server, seq) &&
        undecided <= seq &&
        call.before.status(server, undecided) === 'Pending',
    ),
  ],
  [
    /^Nothing changes, because S(\d) has already called Done\((\d+)\)$/,
    ofCall((call, server, done) => call.before.done(server) === done && done >= call.seq),
  ],
  [
    /^Its Min moves to (\d+), so it forgets (instances? .+)$/,
    ofCall(
      ({ server, before, after }, min, slots) =>
        after.min(server) === min &&
        String(listSlots(slots)) === String(range(before.min(server), min)),
    ),
  ],
  [
    /^S(\d)\.Status\((\d+)\) returns Forgotten: instance \2 is below S\1’s Min, (\d+)$/,
    ofRun((library, server, seq, min) => library.min(server) === min && seq < min),
  ],
  [
    /^S(\d)\.Status\((\d+)\) returns Decided with the (?:value )?(\w+|no-op): S\1 has learned that (?:the )?\3 is chosen$/,
    ofRun(
      (library, server, seq, value) =>
        library.status(server, seq) === 'Decided' &&
        library.decided(server, seq) === value &&
        library.chosen.get(seq) === value,
    ),
  ],
  [
    /^S(\d)\.Status\((\d+)\) returns Pending: no server has started instance \2$/,
    ofRun(
      (library, server, seq) =>
        library.status(server, seq) === 'Pending' && !library.started.has(seq),
    ),
  ],
  [
    /^S(\d)\.Status\((\d+)\) returns Pending: no value is chosen in instance \2 yet$/,
    ofRun(
      (library, server, seq) =>
        library.status(server, seq) === 'Pending' && !library.chosen.has(seq),
    ),
  ],
  [
    /^S(\d)\.Status\((\d+)\) returns Pending: (\w+) is chosen, but S\1 (?:has not heard of it|does not know that)$/,
    ofRun(
      (library, server, seq, value) =>
        library.status(server, seq) === 'Pending' && library.chosen.get(seq) === value,
    ),
  ],
  [
    /^Only (.+) ha(?:s|ve) decided (\w+) in instance (\d+)$/,
    ofRun((library, names, value, seq, run) =>
      run.world.nodes.every(
        ({ address }) =>
          (library.decided(address, seq) === value) === listServers(names).includes(address),
      ),
    ),
  ],
  [
    /^Every server has decided (\w+) in instance (\d+)$/,
    ofRun((library, value, seq, run) =>
      run.world.nodes.every(({ address }) => library.decided(address, seq) === value),
    ),
  ],
  [
    /^(\w+) is decided in instance (\d+), and S(\d) has now heard every server’s Done, so its Min is (\d+)$/,
    ofRun(
      (library, value, seq, server, min, run) =>
        library.chosen.get(seq) === value &&
        library.min(server) === min &&
        findCall(run).after.min(server) < min,
    ),
  ],
  [
    /^(\w+) is decided in instance (\d+), but S(\d)’s Min stays (\d+), because (.+) ha(?:s|ve) not called Done(?:\(\4\))?$/,
    ofRun(
      (library, value, seq, server, min, names, run) =>
        library.chosen.get(seq) === value &&
        library.min(server) === min &&
        findCall(run).after.min(server) === min &&
        listServers(names).every((one) => library.done(one) < min),
    ),
  ],
];
