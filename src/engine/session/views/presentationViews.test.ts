import { expect, test } from 'vitest';
import type { ClusterMessage } from '#protocols/api/world';
import type { Envelope } from '#simulator/world';
import { asText, says } from '#testing/captions.testkit';
import type { Snapshot } from '../../scenario/run.ts';
import { getPresentationMessageName, narrateForPresentation } from './presentationViews.ts';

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

const narrate = (headline, snapshot) =>
  narrateForPresentation({ headline, instance: null }, snapshot, 'papers');

test('a presentation translates the labs’ notation', () => {
  const said = 'S1 ignores S2’s P1B for 1.S1: the p2a of 2.S1 is out.';
  expect(narrate({ said }, snapshotOf('multi'))).toBe(
    'S1 ignores S2’s answer for 1.S1: the accept of 2.S1 is out.',
  );
});

test.each([
  [1, ''],
  [2, ' in instance 0'],
])('with %i instances, a presentation tells Start as a proposal', (instances, where) => {
  const because = { seq: 0, value: 'Bob', known: 'Ann', waitedMs: 50 };
  const tell = (rule) => narrate({ rule, node: 3, because }, snapshotOf('basic', instances));
  expect(tell('library.startDecided')).toBe(
    asText(`S3 does not propose Bob${where}: `, says.decisionKnown({ value: 'Ann' }), '.'),
  );
  expect(tell('replica.fillHole')).toContain(`it proposes a no-op${where}, to learn`);
});

test('a presentation keeps a value that reads like the label of an instance', () => {
  const because = { seq: 0, own: 'x in instance 7', ballot };
  expect(narrate({ rule: 'proposer.start', node: 1, because }, snapshotOf('basic'))).toBe(
    asText(
      says.roundStarted({ server: 'S1', value: 'x' }),
      ' in instance 7: ',
      says.prepareSent({ ballot: '1.S1' }),
      '.',
    ),
  );
});
