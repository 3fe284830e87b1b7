import { describe, expect, test } from 'vitest';
import { playToEnd } from '../../session/branch.testkit';
import { getProtocolLabels } from '../../session/selectors/protocolLabels';
import { areCardLabelsEqual, describeCard, getCardLabels } from './cardLabels';

const check = (peer: string) => ({ fire: { peer, timer: 'heartbeatCheck' } });
const deliver = (kind: string, from: string, to: string) => ({ deliver: { kind, from, to } });
const elected = [check('S1'), check('S1'), deliver('p1a', 'S1', 'S2'), deliver('p1b', 'S2', 'S1')];
const asked = [...elected, { propose: { peer: 'S1', value: 'pear' } }];

const cardOf = (server: number, script: readonly unknown[], cluster: object = {}) =>
  getCardLabels(playToEnd(script, cluster).snapshot, server, 1);
const sentenceOf = (server: number, script: readonly unknown[], cluster: object = {}) =>
  describeCard(cardOf(server, script, cluster), 1, getProtocolLabels('multi'));

describe('a Multi-Paxos server’s card', () => {
  test('has the same accessible name as other cards', () => {
    expect(cardOf(1, asked).name).toBe('S1, up');
    expect(cardOf(1, [...asked, { kill: 'S1' }]).name).toBe('S1, crashed');
  });

  test('shows whether the server leads, is electing or follows', () => {
    expect(cardOf(1, elected)).toMatchObject({
      part: 'leading',
      ownBallot: '1.S1',
      promised: '1.S1',
    });
    expect(cardOf(2, elected)).toMatchObject({
      part: 'following',
      leader: 'S1',
      promised: '1.S1',
    });
    expect(cardOf(3, elected)).toMatchObject({
      part: 'alone',
      promised: '–',
      missed: false,
    });
    expect(cardOf(3, [check('S3')])).toMatchObject({ part: 'alone', missed: true });
    expect(cardOf(1, elected.slice(0, 2))).toMatchObject({
      part: 'electing',
      ownBallot: '1.S1',
      counted: 'promises',
      tally: '1 of 2',
    });
  });

  test('counts the slot’s votes until it is decided', () => {
    expect(cardOf(1, asked)).toMatchObject({
      state: 'accepted',
      votedAt: '1.S1',
      value: 'pear',
      counted: 'votes',
      tally: '1 of 2',
      decided: null,
      applied: '–',
    });
    const voted = [...asked, deliver('p2a', 'S1', 'S2'), deliver('p2b', 'S2', 'S1')];
    expect(cardOf(1, voted)).toMatchObject({
      state: 'decided',
      decided: 'pear',
      counted: null,
      applied: '1',
    });
    expect(cardOf(2, voted)).toMatchObject({ state: 'accepted', decided: null, applied: '–' });
  });

  test('is described in one sentence', () => {
    expect(sentenceOf(1, asked)).toBe(
      'Believes it leads, with 1.S1; its acceptor promised 1.S1; slot 1: accepted pear at 1.S1, votes 1 of 2; nothing applied.',
    );
    expect(sentenceOf(3, [...asked, check('S3')])).toBe(
      'Knows no leader, missed one heartbeat check; its acceptor promised no ballot; slot 1: accepted nothing; nothing applied.',
    );
    expect(sentenceOf(1, [...asked, { kill: 'S1' }])).toBe(
      'On its disk: its acceptor promised 1.S1; slot 1: accepted pear at 1.S1; nothing applied.',
    );
    const lost = sentenceOf(1, [...asked, { kill: 'S1' }], { storage: 'volatile' });
    expect(lost).toBe('Its disk is empty.');
  });

  test('describes a decision in the given vocabulary', () => {
    const decided = [...asked, deliver('p2a', 'S1', 'S2'), deliver('p2b', 'S2', 'S1')];
    const said = (vocabulary: 'papers' | 'dslabs') =>
      describeCard(cardOf(1, decided), 1, getProtocolLabels('multi', vocabulary));
    expect(said('papers')).toContain('accepted pear at 1.S1, decided pear; applied up to slot 1.');
    expect(said('dslabs')).toContain('accepted pear at 1.S1, chosen pear; executed up to slot 1.');
  });

  test('is equal for two snapshots exactly when its content is', () => {
    expect(areCardLabelsEqual(cardOf(3, elected), cardOf(3, asked))).toBe(true);
    expect(areCardLabelsEqual(cardOf(1, elected), cardOf(1, asked))).toBe(false);
  });
});

test('a basic Paxos server’s card describes its registers', () => {
  const script = [
    { start: { peer: 'S1', seq: 1, value: 'pear' } },
    deliver('prepare', 'S1', 'S2'),
    deliver('promise', 'S2', 'S1'),
  ];
  expect(sentenceOf(1, script, { protocol: 'basic' })).toBe(
    'Instance 1: n_p 1.S1, n_a 1.S1, v_a pear; accepting 1.S1, votes 1 of 2.',
  );
});
