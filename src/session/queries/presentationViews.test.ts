import { expect, test } from 'vitest';
import type { ClusterMessage } from '../../protocol-api/world';
import type { Snapshot } from '../../scenario/run';
import type { Envelope } from '../../sim/world';
import { getPresentationMessageName, simplifyForPresentation } from './presentationViews';

const snapshotOf = (protocol: Snapshot['protocol'], instances = 1) =>
  ({ protocol, world: {}, facts: { instances: { size: instances } } }) as unknown as Snapshot;

const ballot = { round: 1, server: 1 };
const envelope = (message: object) =>
  ({ from: 1, to: 2, message: { ballot, ...message } }) as unknown as Envelope<ClusterMessage>;

test('a message is named by its displayed label in both protocols', () => {
  const accept = { kind: 'accept', seq: 0, value: 'x' };
  expect(getPresentationMessageName(snapshotOf('basic'), envelope(accept))).toBe(
    'accept 1.S1, S1 to S2',
  );
  expect(getPresentationMessageName(snapshotOf('basic', 2), envelope(accept))).toBe(
    'accept 1.S1, S1 to S2, instance 0',
  );
  const p2a = { kind: 'p2a', slot: 1, value: 'x' };
  expect(getPresentationMessageName(snapshotOf('multi'), envelope(p2a))).toBe(
    'accept 1.S1, S1 to S2, slot 1',
  );
});

test('the sandbox’s narration is reworded in the presentation’s terms', () => {
  const sentence = 'S1 ignores S2’s P1B for 1.S1: the p2a of 2.S1 is out.';
  expect(simplifyForPresentation(snapshotOf('multi'), sentence)).toBe(
    'S1 ignores S2’s answer for 1.S1: the accept of 2.S1 is out.',
  );
  const started = 'S3 sends nothing for Start(0, Bob): it already knows the decision, Ann.';
  expect(simplifyForPresentation(snapshotOf('basic'), started)).toBe(
    'S3 does not propose Bob: it already knows the decision, Ann.',
  );
  const asked = 'S1 wants x in instance 0.';
  expect(simplifyForPresentation(snapshotOf('basic'), asked)).toBe('S1 wants x.');
  expect(simplifyForPresentation(snapshotOf('basic', 2), asked)).toBe(asked);
});
