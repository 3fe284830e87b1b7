import { readFileSync } from 'node:fs';
import { range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { renderPhrase } from '#protocols/shared/phrase';
import { playToEnd } from '#testing/engine/branch.testkit';
import { createPicker } from '#testing/engine/randomFaults.testkit';
import { IS_FULL_DEPTH, sampleCases } from '#testing/lib/scale.testkit';
import { getLapse } from '../../history/traceQueries.ts';
import { getFirstViolation, getMainHarm } from '../../safety/mainViolation.ts';
import { getAvailableBugs } from '../../scenario/bugCatalogue.ts';
import { findRunChanges } from './runChanges.ts';
import { getProofView } from './violationProof.ts';

function playBug(id: string, change = (file) => file) {
  const file = JSON.parse(readFileSync(`public/scenarios/bugs/${id}.json`, 'utf8'));
  const { cluster, script } = change(file);
  return playToEnd(
    script.filter((step) => !step.expect && !step.say),
    { delivery: 'auto', ...cluster },
  );
}

/** The bug `amnesia-vote`, with a correct acceptor that loses its disk instead. */
const playLostDisk = () =>
  playBug('amnesia-vote', ({ cluster, script }) => ({
    cluster: { ...cluster, broken: [] },
    script: script.map((step) =>
      step.restart ? { restart: { peer: 'S2', storage: 'lost' } } : step,
    ),
  }));

function getLines({ snapshot, trace, snapshotAt }, question: 'first' | 'harm') {
  const violation = (question === 'first' ? getFirstViolation : getMainHarm)(snapshot.violations);
  return getProofView(violation, trace, snapshotAt).lines;
}

const readLine = ({ quorum, text }) =>
  quorum ? `${quorum.did} ${quorum.acceptors.join(' ')}` : renderPhrase(text);

const readLines = (branch, question: 'first' | 'harm') => getLines(branch, question).map(readLine);

describe('a proof', () => {
  test.each([
    ['hides-vote', [false, false]],
    ['no-window', [false, true]],
  ])('of %s says which majorities are of another configuration', (id, expected) => {
    const quorums = getLines(playBug(id), 'harm').flatMap(({ quorum }) => quorum ?? []);
    expect(quorums.map(({ isMajority }) => isMajority)).toEqual([true, true]);
    expect(quorums.map(({ isOtherConfiguration }) => isOtherConfiguration)).toEqual(expected);
  });

  test('puts a lost disk between the vote and what the server holds now', () => {
    const branch = playLostDisk();
    expect(readLines(branch, 'first')).toEqual([
      'S2 accepted A in 1.S1',
      'S2 restarted with an empty disk',
      'S2 promised 1.S3',
      'S2 now holds no vote',
    ]);
    expect(readLines(branch, 'harm')).toEqual([
      'A was accepted by 1 2',
      'S2 restarted with an empty disk',
      'B was accepted by 2 3',
      'The two majorities share S2',
    ]);
  });

  test('of a local read gives the right answer', () => {
    expect(readLines(playBug('local-read'), 'first')).toEqual([
      'The log up to instance 1 should give “2” for key a',
      'S3 answered C2’s get a with “1”',
      'S3 has not applied C2’s get a',
    ]);
  });

  test('shows only the keys in which a store differs', () => {
    const otherKey = { call: { clerk: 'C1', op: 'put', key: 'other', value: '1', wait: 9000 } };
    const branch = playBug('append-twice', ({ cluster, script }) => ({
      cluster,
      script: [otherKey, { run: 200 }, ...script],
    }));
    const stores = readLines(branch, 'first').filter((line) => line.includes('for key'));
    expect(stores).toEqual([
      expect.stringMatching(/give “x” for key k$/),
      expect.stringMatching(/has “xx” for key k$/),
    ]);
  });
});

/** Three clients on a lossy network, with one bug, while servers restart with or without their disks. */
function playAtRandom(protocol: string, bug: string) {
  const pick = createPicker(protocol, bug);
  const script = range(4).flatMap((round) => {
    const peer = pick(['S1', 'S2', 'S3']);
    const calls = ['C1', 'C2', 'C3'].map((clerk) => {
      const op = pick(['put', 'append', 'get']);
      return {
        call: { clerk, op, key: pick(['a', 'b']), value: op === 'get' ? undefined : `${round}` },
      };
    });
    const restart = { peer, storage: pick(['kept', 'kept', 'lost']) };
    return [...calls, { run: pick([60, 150, 600]) }, { kill: peer }, { run: 100 }, { restart }];
  });
  const network = { delay: [5, 60], loss: 0.1 };
  const cluster = { protocol, edition: 3, clerks: 3, seed: pick(1000), delivery: 'auto', network };
  return playToEnd([...script, { run: 1000 }], { ...cluster, broken: [bug] });
}

test.each(PROTOCOL_NAMES)(
  'in generated runs of %s, every violation has evidence',
  { tags: ['slow'] },
  (protocol) => {
    const proofs = sampleCases(getAvailableBugs({ protocol, clerks: 3 })).flatMap(({ id }) => {
      const { snapshot, trace, snapshotAt } = playAtRandom(protocol, id);
      return snapshot.violations.map((violation) => {
        const { lines } = getProofView(violation, trace, snapshotAt);
        return { name: `${id}: ${violation.property}`, text: lines.map(readLine).join('\n') };
      });
    });
    expect(proofs.filter(({ text }) => /^$|undefined|null|NaN|object|-1|S0/.test(text))).toEqual(
      [],
    );
    if (IS_FULL_DEPTH) expect(proofs.length).toBeGreaterThan(5);
  },
);

describe('the changes of a run', () => {
  const getChanges = ({ snapshot, trace }) =>
    findRunChanges(snapshot.protocol, snapshot.violations, trace, getLapse({ snapshot, trace }));
  const toIds = (bugs) => bugs.map(({ id }) => id);

  test('set the bug of the lapse apart from the others', () => {
    const { bugs, otherBugs } = getChanges(
      playBug('hides-vote', ({ cluster, script }) => ({
        cluster: { ...cluster, broken: ['gives-up', 'hides-vote', 'done-not-monotone'] },
        script,
      })),
    );
    expect(toIds(bugs)).toEqual(['hides-vote']);
    expect(toIds(otherBugs).sort()).toEqual(['done-not-monotone', 'gives-up']);
  });

  test('include a lost disk', () => {
    expect(getChanges(playLostDisk())).toMatchObject({ bugs: [], lostDisks: [{ server: 2 }] });
  });
});
