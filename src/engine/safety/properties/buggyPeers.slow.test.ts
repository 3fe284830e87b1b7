import { describe, expect, test } from 'vitest';
import { getAt, setAt } from '#lib/intMap';
import type { BasicCall, BasicMessage, Peer } from '#protocols/basic/index';
import type { Ballot } from '#protocols/shared/ballot';
import type { Actor } from '#simulator/actor';
import { BASIC_MESSAGE_TRAITS } from '#testing/engine/safety/basicMutants.testkit';
import {
  CheckedRun,
  createLossyWorld,
  createTestKernel,
  getViolationIds,
} from '#testing/engine/safety/mutants.testkit';
import { defaultPeer } from '#testing/protocols/testCluster.testkit';

// Basic Paxos servers with one bug each, and a correct one, on unreliable networks.

type Server = Actor<Peer, BasicMessage, BasicCall>;

/** The violations found over many runs. */
function violatedBy(server: Server): Set<string> {
  const kernel = createTestKernel(server, BASIC_MESSAGE_TRAITS);
  const all = new Set<string>();
  for (let seed = 0; seed < 60; seed++) {
    const run = new CheckedRun(kernel, createLossyWorld(kernel, { seed }));
    const call = (node: number, request: BasicCall) => run.act({ type: 'call', node, request });
    for (const node of [1, 2, 3]) call(node, { type: 'start', seq: 0, value: `v${node}` });
    for (const seq of [0, 1, 2]) call(1, { type: 'done', seq });
    call(1, { type: 'start', seq: 1, value: 'w' });
    run.rest(300);
    for (const id of getViolationIds(run.violations)) all.add(id);
  }
  return all;
}

/** The acceptor ignores its promise when asked to vote. */
const forgetful: Server = {
  ...defaultPeer,
  receive(state, from, message) {
    const held = getAt(state.instances, message.seq);
    if (message.kind !== 'accept' || !held) return defaultPeer.receive(state, from, message);
    const none: Ballot | null = null;
    const acceptor = { ...held.acceptor, context: { ...held.acceptor.context, promised: none } };
    const instances = setAt(state.instances, message.seq, { ...held, acceptor });
    return defaultPeer.receive({ ...state, instances }, from, message);
  },
};

/** The proposer never sees earlier votes. */
const stubborn: Server = {
  ...defaultPeer,
  receive: (state, from, message) =>
    defaultPeer.receive(
      state,
      from,
      message.kind === 'promise' ? { ...message, vote: null } : message,
    ),
};

/** Min considers only servers that have been heard from. */
const hasty: Server = {
  ...defaultPeer,
  receive(state, from, message) {
    const step = defaultPeer.receive(state, from, message);
    const heard = step.state.done.filter((done) => done >= 0);
    const min = heard.length > 0 ? 1 + Math.min(...heard) : 0;
    return { ...step, state: { ...step.state, min } };
  },
};

describe('a buggy server is detected:', () => {
  test.each<[string, string[], Server]>([
    ['that votes below its promise', ['SD-accept-guard', 'SD-agreement'], forgetful],
    ['that ignores reported votes', ['SD-future', 'SD-agreement'], stubborn],
    ['whose Min follows only those it heard', ['GC-min-bound'], hasty],
  ])('one %s', (_what, broken, server) => {
    expect([...violatedBy(server)]).toEqual(expect.arrayContaining(broken));
  });

  test('a correct one is not', () => {
    expect([...violatedBy(defaultPeer)]).toEqual([]);
  });
});
