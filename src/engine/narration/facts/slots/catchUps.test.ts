import { range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { getSlotFacts } from '#protocols/api/historyVariables';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { anyOf, asText, joined, says, startsWith } from '#testing/captions.testkit';
import { findFalseSentences, observeRun } from '#testing/claims/outcome.testkit';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { listLackingSlots } from '../../../history/lagTrace.ts';
import { listCatchUps, listOpenLags } from './catchUps.ts';

const SLOW = { tags: ['slow'] };
const MINORITY = {
  type: 'partition',
  groups: [
    [1, 2, 3],
    [4, 5],
  ],
};

function put(run, count) {
  for (const index of range(count)) {
    run.call(0, 'put', `v${index}`);
    run.rest();
  }
}

function missRequests(options, fault, count) {
  const run = openRun(options);
  put(run, 3);
  run.act(fault);
  put(run, count);
  return run;
}

/** This reads the history variables, which know nothing of forgetting. */
const listUnlearned = (run, server) =>
  range(40).filter((slot) => {
    const { learned } = getSlotFacts(run.state().snapshot.facts, slot);
    return learned.length > 0 && learned.every((one) => one.server !== server);
  });

const listCaptions = (run) => run.goByPhase().map(({ caption }) => caption);

function expectTrueOutcome(run, pattern) {
  run.rest();
  expect(run.caption()).toMatch(pattern);
  expect(findFalseSentences(run.caption(), observeRun(run))).toEqual([]);
}

describe.each(PROTOCOL_NAMES)('a catch-up in %s', (protocol) => {
  test('has the slots that the server never learned, however often it is interrupted', SLOW, () => {
    const run = missRequests({ protocol }, { type: 'crash', node: 3 }, 6);
    const missed = listUnlearned(run, 3);
    for (let steps = 2; listUnlearned(run, 3).length > 0; steps *= 2) {
      run.act({ type: 'restart', node: 3 });
      const expected = {
        server: 3,
        since: run.state().eventIndex,
        missed,
        until: null,
      };
      for (const _ of range(steps)) {
        run.step();
        const { eventIndex } = run.state();
        const lacking = listUnlearned(run, 3).length;
        if (lacking === 0) expected.until ??= eventIndex;
        expect(listCatchUps(run.state())).toMatchObject([expected]);
        expect(listOpenLags(run.state()).flatMap(listLackingSlots)).toHaveLength(lacking);
      }
      run.act({ type: 'crash', node: 3 });
    }
  });

  test.each([2, 6])(
    'of %i slots ends on the catch-up, and on no adoption',
    { tags: ['slow'] },
    (count) => {
      const run = missRequests({ protocol }, { type: 'crash', node: 3 }, count);
      run.act({ type: 'restart', node: 3 });
      expect(listCaptions(run).slice(0, -1).join()).not.toMatch(
        anyOf(says.garbageCollects(), says.severalCollect()),
      );
      expectTrueOutcome(run, startsWith(says.caughtUp({ server: 'S3' })));
      expect(run.caption()).not.toContain('adopt');
    },
  );

  test.each([false, true])(
    'of two servers has one stop and one outcome, with a request: %s',
    SLOW,
    (hasRequest) => {
      // With these checks, neither of the two has begun an election that it would win.
      const run = missRequests({ protocol, peers: 5, hasFreeChecks: true }, MINORITY, 6);
      if (hasRequest) run.call();
      run.act({ type: 'heal' });
      const captions = listCaptions(run);
      // In Multi-Paxos the catch-up takes one instant, so its stop is the last and has the outcome.
      const isLastStop = protocol === 'multi' && !hasRequest;
      expect(captions.filter((one) => one.includes('they missed'))).toEqual(
        isLastStop
          ? []
          : [
              expect.stringMatching(
                startsWith(
                  'S4 and S5 are ',
                  says.catchingUp(),
                  / on the (\d+ )?\w+ that they missed/,
                ),
              ),
            ],
      );
      if (!hasRequest)
        expect(captions.join()).toMatch(
          isLastStop ? 'slots 4 to 9' : asText(says.catchingUp(), ' on the 6 '),
        );
      expect(captions.slice(0, -1).join()).not.toMatch(says.caughtUp());
      expectTrueOutcome(run, joined('S4 and S5 have ', says.caughtUp()));
    },
  );
});

test.each(['basic', 'multi'])(
  'in %s, nobody catches up on what the others have forgotten',
  { tags: ['slow'] },
  (protocol) => {
    for (const count of [2, 6]) {
      const run = missRequests({ protocol }, { type: 'crash', node: 3 }, count);
      run.act({ type: 'restart', node: 3, storage: 'lost' });
      const captions = listCaptions(run);
      const claim = captions.join().match(/S3 cannot catch up: [^.,]+/);
      expect(captions.join()).not.toMatch(
        anyOf('catches up', says.catchingUp(), says.caughtUp(), 'began to'),
      );
      expect(findFalseSentences(`${claim}.`, observeRun(run))).toEqual([]);
    }
  },
);

// In Multi-Paxos, a deaf server elects itself and so misses nothing.
test.each([
  ['basic', 3],
  ['pmmc', 1],
])('in %s, a heal ends on the catch-up of a server that was deaf', (protocol, server) => {
  const run = missRequests({ protocol }, { type: 'deaf', nodes: [server] }, 2);
  run.call();
  run.act({ type: 'heal' });
  expect(listCatchUps(run.state())).toMatchObject([{ server, missed: listUnlearned(run, server) }]);
  expectTrueOutcome(run, says.caughtUp({ server: `S${server}` }));
});

test('with three clients, the outcome of a leader’s crash names the takeover', SLOW, () => {
  for (const steps of range(0, 12, 2)) {
    const run = openRun({ protocol: 'multi', clerks: 3 });
    for (const client of range(3)) run.call(client, 'put', `v${client}`);
    run.step(steps);
    run.act({ type: 'crash', node: 2 });
    expectTrueOutcome(run, anyOf(says.tookOver({ server: /S[13]/ }), /new leader S[13]/));
  }
});

test(
  'a minority’s attempts in slots that it has missed are no catch-up, so each request ends',
  SLOW,
  () => {
    const run = openRun({ peers: 5 });
    run.act(MINORITY);
    for (const index of range(5)) {
      run.act({
        type: 'call',
        node: 101,
        request: {
          type: 'call',
          call: { op: 'put', key: 'a', value: `v${index}`, servers: [4, 5, 1] },
        },
      });
      if (index < 3) run.rest();
      else expect(listCaptions(run).join()).not.toMatch(/catch(es)? up/);
      expect(run.state().snapshot.facts.calls[index].returnedAt).not.toBeNull();
    }
  },
);
