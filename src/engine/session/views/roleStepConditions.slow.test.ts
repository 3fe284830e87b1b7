import { range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { getAt } from '#lib/intMap';
import { getMessageBallot } from '#protocols/registry/messages';
import { compareBallots } from '#protocols/shared/ballot';
import { PROTOCOLS } from '#testing/engine/faultyRuns.testkit';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { createFaults, createPicker } from '#testing/engine/randomFaults.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { getServerView } from '../../snapshot/serverView.ts';
import { getRoleCode, getRoleStep } from './roleStep.ts';

// The Inspector's marks come from what the rules report. These checks work out each condition from
// the server's state before the event and from the message that arrived.

/** Whether one more reply gives these servers a majority. */
const completes = ({ from, peers }, servers) => 2 * new Set([...servers, from]).size > peers;
const getSenders = (replies) => replies.map((reply) => reply.from ?? reply);
const getProposer = ({ was, slot }) => getAt(was.instances, slot).proposer.context;
const comparePromise = ({ message, promised }) =>
  compareBallots(getMessageBallot(message), promised);
function listAnswered(workers, { message, peers }) {
  const { waitfor } = workers.find(
    ({ context }) =>
      compareBallots(context.ballot, message.ballot) === 0 && context.slot === message.slot,
  ).context;
  return range(1, peers + 1).filter((server) => !waitfor.includes(server));
}

/** The lines that get a tick or a cross: the kinds of message that they test, and the condition. */
const CONDITIONS = {
  'if ballot > promised:': [/prepare|p1a/, (event) => comparePromise(event) > 0],
  'if ballot ≥ promised:': [/prepare|p1a|accept$/, (event) => comparePromise(event) >= 0],
  'if ballot = promised:': [/p2a/, (event) => comparePromise(event) === 0],
  'else if ballot = promised:': [/p2a/, (event) => comparePromise(event) === 0],
  'if a phase times out, or too many reject it:': [
    /reject/,
    ({ is, slot }) =>
      !['preparing', 'accepting'].includes(getAt(is.instances, slot).proposer.value),
  ],
  'wait for promises from a majority': [
    /promise/,
    (event) => completes(event, getSenders(getProposer(event).promises)),
  ],
  'if any promise reports a vote:': [
    /promise/,
    (event) => [...getProposer(event).promises, event.message].some(({ vote }) => vote),
  ],
  'wait for a majority to accept this ballot': [
    /accepted/,
    (event) => completes(event, getProposer(event).acceptances),
  ],
  'if majority(promises) and state ≠ leader:': [
    /p1b/,
    (event) =>
      completes(event, getSenders(event.was.leader.context.reports)) &&
      event.was.leader.value !== 'leading',
  ],
  'if undecided and majority(voters[slot]):': [
    /p2b/,
    (event) =>
      getAt(event.was.learner.context.decided, event.slot) === undefined &&
      completes(event, getAt(event.was.leader.context.proposals, event.slot).votes),
  ],
  'if majority(promises):': [
    /p1b/,
    (event) => completes(event, listAnswered(event.was.scouts, event)),
  ],
  'if majority(voters):': [
    /p2b/,
    (event) => completes(event, listAnswered(event.was.commanders, event)),
  ],
};

const isIn =
  (...states) =>
  ({ was }) =>
    states.includes(was.leader.value);

/** What must have held if a line is marked: its handler's guard, or the conditions around it. */
const PRECONDITIONS = {
  'on check timer, if state = follower:': isIn('following'),
  'on check timer, if state = candidate:': isIn('electing'),
  'on promise(b, votes), if state ≠ follower:': (event) =>
    isIn('electing', 'leading')(event) || event.isTimer,
  'to submit(command), if state = leader:': isIn('leading'),
  'to submit in any other state: do nothing': isIn('following', 'electing'),
  'on accepted(b, slot), if state = leader:': (event) =>
    isIn('leading')(event) || event.message.kind === 'p1b',
  'on heartbeat timer, if state = leader:': isIn('leading'),
  'on progress(b, n, p, a), if state = leader:': isIn('leading'),
  'reported[sender] = a': ({ was, message, from }) =>
    message.executed > was.leader.context.executedBy[from - 1],
  'to execute(command), if command ≠ no-op:': ({ was, is }) =>
    range(was.service.applied + 1, is.service.applied + 1).some(
      (slot) =>
        getAt(is.learner?.context.decided ?? is.replica.context.decisions, slot) !== 'no-op',
    ),
  'proposals[slot] = c': ({ was, message }) =>
    message?.kind !== 'propose' || getAt(was.leader.context.proposals, message.slot) === undefined,
  'on ping timer, if state = waiting:': (event) => isIn('waiting')(event) && event.isTimer,
  'if heard: heard = no; misses = 0': ({ was }) => was.leader.context.heard,
  'else: misses += 1': ({ was }) => !was.leader.context.heard,
  'if misses = 2: campaign()': ({ was }) => was.leader.context.misses === 1,
};

/** Several clients send, servers crash and return, and messages are lost or copied. */
function playRun(protocol, peers) {
  const pick = createPicker(protocol, peers);
  const run = openRun({ protocol, peers, clerks: 3 });
  const faults = createFaults(() => run.state().snapshot.world, run.act, pick);
  const leader = range(1, peers + 1).find(
    (server) => getServerView(run.state().snapshot, server, 1).leadership?.active,
  );
  for (const turn of range(8)) {
    run.call(turn % 3, 'put', `v${turn}`);
    run.call(pick(3), 'append', `w${turn}`);
    run.step(pick(6 * peers));
    faults.disturbMessages([null, null, null, null, 'drop', 'duplicate']);
    if (turn === 2 || turn === 6) faults.toggleServer(leader ?? 1);
    run.step(turn === 2 ? 12 * peers * peers : 10 * peers);
  }
  return run;
}

function checkEvent({ session: { record }, state }, at, seen) {
  const { node: server, ended } = record.recordAt(at);
  const before = record.snapshotAt(at - 1);
  const was = before.world.nodes[server - 1]?.state;
  if (!was) return;
  const { cluster } = state().scenario;
  const { message, from } = ended?.wire ?? {};
  const slot = message?.seq ?? message?.slot ?? 1;
  const event = {
    ...{ was, message, from, slot, peers: cluster.peers },
    is: record.snapshotAt(at).world.nodes[server - 1].state,
    isTimer: record.eventAt(at).type === 'fire',
    promised: getServerView(before, server, slot).promised,
  };
  const subject = { server, seq: slot, lastEvent: at, describedEvent: at, isPinned: true };
  const acting = new Set(record.recordAt(at).explanations.map(({ rule }) => rule.split('.')[0]));
  for (const { role } of getRoleCode(cluster).filter((code) => acting.has(code.role))) {
    const { lines, isEarlier } = getRoleStep(subject, role, record, cluster);
    for (const { text, value, index } of isEarlier ? [] : lines.filter(({ hasRun }) => hasRun)) {
      const about = `event ${at}: ${text}`;
      seen.add(text);
      expect(PRECONDITIONS[text]?.(event) ?? true, about).toBe(true);
      if (value?.holds === undefined) continue;
      const [kinds, holds] = CONDITIONS[text];
      // A server also handles its own messages in the same event. Their state lies within that event.
      const isOfArrival = kinds.test(message?.kind ?? '');
      if (isOfArrival) {
        expect(value.holds, about).toBe(holds(event));
        seen.add(`${role} ${value.holds}`);
      }
      if (value.holds) expect(lines[index + 1].hasRun, about).toBe(true);
    }
  }
}

const EXPECTED = {
  basic: ['proposer true', 'acceptor true'],
  multi: ['leader true', 'leader false', 'acceptor true', 'if misses = 2: campaign()'],
  pmmc: ['scout true', 'commander true', 'acceptor true', 'if misses = 2: campaign()'],
};

describe.each(PROTOCOLS)('in %s', (protocol) => {
  test.each(sampleCases(range(3, 10)))('the marks and ticks of %i servers are true', (peers) => {
    const run = playRun(protocol, peers);
    const seen = new Set();
    for (const at of range(1, run.state().length + 1)) checkEvent(run, at, seen);
    expect([...seen]).toEqual(expect.arrayContaining(EXPECTED[protocol]));
  });
});
