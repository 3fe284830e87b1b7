import { expect, test } from 'vitest';
import { recordFacts } from '#engine/safety/recordFacts';
import {
  type BasicMutant,
  createFactsBefore,
  createMutantStep,
} from '#testing/engine/safety/basicMutants.testkit';
import { chosen, voted } from '#testing/engine/safety/mutants.testkit';
import { checkStep } from '#testing/engine/safety/safetyChecker.testkit';
import { ballot } from '#testing/protocols/shared/ballot.testkit';
import { renderPhrase } from '../../shared/phrase.ts';
import { describeEvidence, describeQuorumOverlap } from './describeProof.ts';
import type { ViolationProof } from './proof.ts';

const describeDeeds = ({ deeds }: ViolationProof): string =>
  deeds.map((evidence) => renderPhrase(describeEvidence(evidence))).join('; ');

const NOTHING = { records: { 0: {} } };

/** The proof of the first property that the step violates. */
function proofIn(row: Partial<BasicMutant>): ViolationProof {
  const whole: BasicMutant = { breaks: '', by: '', was: NOTHING, is: NOTHING, ...row };
  const step = createMutantStep(whole);
  const [violation] = checkStep([], step, recordFacts(createFactsBefore(whole), step));
  if (!violation) throw new Error('nothing is broken');
  return violation.proof;
}

const TWICE = {
  is: { records: { 0: { learned: 'y' } } },
  known: {
    proposed: ['x', 'y'],
    ballots: [voted('1.S1:x', 1, 2), voted('2.S3:y', 3, 2)],
    chosen: [chosen('1.S1:x'), chosen('2.S3:y')],
    learned: [{ server: 2, value: 'x' }],
  },
};

test('two chosen values are proved by both majorities and their overlap', () => {
  const proof = proofIn(TWICE);
  expect(proof).toMatchObject({ position: 0, nodes: [1, 2, 3] });
  expect(proof.quorums.map(({ acceptors }) => acceptors)).toEqual([
    [1, 2],
    [2, 3],
  ]);
  expect(proof.quorums).toMatchObject([
    { did: 'voted', ballot: ballot('1.S1'), value: 'x' },
    { did: 'voted', ballot: ballot('2.S3'), value: 'y' },
  ]);
  expect(describeDeeds(proof)).toBe('S2 considered x decided; S1 considered y decided');
  expect(describeQuorumOverlap(proof.quorums)).toBe('The two majorities share S2');
});

test('disjoint majorities have no overlap', () => {
  const ballots = [voted('1.S1:x', 1), voted('2.S3:y', 3, 2)];
  const proof = proofIn({ ...TWICE, known: { ...TWICE.known, ballots } });
  expect(describeQuorumOverlap(proof.quorums)).toBe('The two majorities share no server');
});

test('the messages that carried the votes are named, and the one that was received', () => {
  const { messages } = proofIn(TWICE);
  const sign = { position: 0, ballot: ballot('1.S1') };
  expect(messages[0]).toEqual({ kind: 'accepted', from: 2, to: 1, ...sign });
  expect(messages).toContainEqual({ kind: 'accept', from: 1, to: 2, ...sign });
  // The received message is S2's vote, so it is listed only once.
  expect(messages.filter(({ ballot: number }) => number?.server === 1)).toHaveLength(2);
});

test('a promise that was broken is proved by both ballots', () => {
  const proof = proofIn({
    was: { records: { 0: { promised: '2.S2' } } },
    is: { records: { 0: { promised: '1.S3' } } },
  });
  expect(describeDeeds(proof)).toBe('S1 promised 2.S2; S1 now holds a promise for 1.S3');
  expect(proof).toMatchObject({ nodes: [1], quorums: [], calls: [] });
});

test('a long value is truncated', () => {
  const value = 'v'.repeat(100);
  const is = { records: { 0: { learned: value } } };
  const description = describeDeeds(proofIn({ is, known: { proposed: [value] } }));
  expect(description).toBe(`S1 considered ${'v'.repeat(12)}… (100 characters) decided`);
});
