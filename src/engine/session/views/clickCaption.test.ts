import { expect, test } from 'vitest';
import { getSlotFacts } from '#protocols/api/historyVariables';
import { compareBallots } from '#protocols/shared/ballot';
import { renderPhrase } from '#protocols/shared/phrase';
import { asText, endsWith, says } from '#testing/captions.testkit';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { ballot } from '#testing/protocols/shared/ballot.testkit';
import {
  getAcceptorState,
  getNextBallot,
  listWaitingMessages,
  nameWaitingMessage,
} from '../../snapshot/singleValue.ts';
import { beginBallot, createNetworkScenario, handleMessage } from '../sandbox/networkRun.ts';

// A sentence that is true of its speaker can be false of the cluster. These runs reach such states, and compare the
// caption with all the servers.

function openNetwork(peers = 3) {
  const { session, state, caption } = openRun({});
  session.open(createNetworkScenario(peers), null);
  const snapshot = () => state().snapshot;
  const listWaiting = (name) =>
    listWaitingMessages(snapshot()).filter((one) => renderPhrase(nameWaitingMessage(one)) === name);

  /** A number is a server's button, a text a waiting message, and an object any other action. */
  function click(...targets) {
    for (const target of targets) {
      if (typeof target === 'number') beginBallot(session, getNextBallot(snapshot(), target));
      else if (typeof target === 'object') session.actions.performByHand(target, '');
      else handleMessage(session, 'deliver', listWaiting(target)[0].id);
    }
    return caption();
  }
  return { session, snapshot, caption, click, listWaiting };
}

const roundTrip = (request, reply) => (name, to) => {
  const from = name.split('.')[1];
  return [`${request} ${name}, ${from} to ${to}`, `${reply} ${name}, ${to} to ${from}`];
};
const promise = roundTrip('prepare', 'promise');
const vote = roundTrip('accept', 'accepted');
const rejection = roundTrip('accept', 'reject');

test('a ballot that no majority can accept is given no chance', () => {
  const { click, snapshot } = openNetwork();
  click(1, ...promise('1.S1', 'S2'), 3, 'prepare 1.S3, S3 to S2');
  expect(click(...rejection('1.S1', 'S2'))).toBe(
    asText(
      'S1 hears that S2 rejected 1.S1, having promised 1.S3. ',
      says.tooFewRejections({ server: 'S1' }),
      '.',
    ),
  );
  const { world } = snapshot();
  const isOutbid = (server) =>
    compareBallots(getAcceptorState(snapshot(), server).promised, ballot('1.S1')) > 0;
  expect([1, 2, 3].filter(isOutbid)).toEqual([2, 3]);
  expect(world.wires.filter(({ message }) => message.kind === 'reject')).toEqual([]);
  expect(click(...rejection('1.S1', 'S3'))).toBe(
    asText(
      'S1 abandons 1.S1: 2 of 3 servers ',
      says.tooManyRejections(),
      '. ',
      says.retriesOnPress({ server: 'S1' }),
      '.',
    ),
  );
});

test('a healed network is not said to reach a server that is down', () => {
  const { click, snapshot } = openNetwork();
  click({ type: 'crash', node: 2 }, { type: 'partition', groups: [[1], [2, 3]] });
  expect(click({ type: 'heal' })).toBe(asText(says.networkHealed(), '.'));
  expect(snapshot().world.cuts).toEqual([]);
  expect(snapshot().world.nodes.map(({ status }) => status)).toEqual(['up', 'crashed', 'up']);
});

test('a proposer that has adopted a value is not said to propose its own', () => {
  const { click, snapshot, listWaiting } = openNetwork();
  click(1, ...promise('1.S1', 'S2'), 'accept 1.S1, S1 to S2', 3);
  expect(click(...promise('1.S3', 'S2'))).toBe(
    asText(
      'S3 has promises from a majority. ',
      says.mustPropose({ value: 'apple', ballot: '1.S1', server: 'S3' }),
      ', not cherry.',
    ),
  );
  const { sent } = snapshot().world;
  expect(click({ type: 'call', node: 3, request: { type: 'start', seq: 0, value: 'pear' } })).toBe(
    asText(says.newValueIgnored({ server: 'S3' }), ', pear.'),
  );
  expect(listWaiting('accept 1.S3, S3 to S1')[0].message.value).toBe('apple');
  expect(snapshot().world.sent).toBe(sent);
});

test('a copy is not said to arrive', () => {
  const { click, snapshot, listWaiting } = openNetwork();
  const prepare = 'prepare 1.S1, S1 to S2';
  click(1, { type: 'crash', node: 2 });
  expect(click({ type: 'duplicate', wire: listWaiting(prepare)[0].id })).toBe(
    asText('The prepare 1.S1 from S1 to S2 ', says.duplicated(), '.'),
  );
  expect(listWaiting(prepare)).toHaveLength(2);
  expect(click(prepare, prepare)).toBe(
    asText('The prepare 1.S1 from S1 to S2 ', says.lostAtDownServer({ server: 'S2' }), '.'),
  );
  expect(getAcceptorState(snapshot(), 2).promised).toBeNull();
});

test('a decision that no majority backs is told as its sender’s word', () => {
  const { click, snapshot } = openNetwork(5);
  click({ type: 'rules', broken: ['small-vote-quorum'] }, 1);
  click(...promise('1.S1', 'S2'), ...promise('1.S1', 'S3'), ...vote('1.S1', 'S2'));
  expect(click('decided 1.S1, S1 to S4')).toBe(
    asText(says.decisionTold({ from: 'S1', to: 'S4', value: 'apple', ballot: '1.S1' }), '.'),
  );
  expect(getSlotFacts(snapshot().facts, 0).chosen).toEqual([]);
  expect(getAcceptorState(snapshot(), 4).decided).toBe('apple');
});

test('a retry by a click is not put down to a timeout', () => {
  expect(openNetwork().click(1, 'prepare 1.S1, S1 to S2', 1)).toBe(
    'S1 gives up on 1.S1 and retries with 2.S1.',
  );
});

test('a vote in a ballot that was never promised denies no earlier promise', () => {
  const { click } = openNetwork();
  click(1, ...promise('1.S1', 'S2'), 'accept 1.S1, S1 to S2', 3, ...promise('1.S3', 'S1'));
  expect(click('accept 1.S3, S3 to S2')).toBe(
    asText(
      'S2 accepts apple at 1.S3: its promise, 1.S1, is lower. ',
      says.voteReplaced({ value: 'apple', ballot: '1.S1' }),
      '.',
    ),
  );
});

test('a proposer’s rejection of its own accept is told', () => {
  const { click, snapshot } = openNetwork();
  click(1, 'prepare 1.S1, S1 to S2', 3, 'prepare 1.S3, S3 to S1');
  expect(click('promise 1.S1, S2 to S1')).toMatch(
    /own value, apple\. But S1 rejects its own accept, having promised 1\.S3\.$/,
  );
  expect(getAcceptorState(snapshot(), 1)).toMatchObject({ promised: ballot('1.S3'), vote: null });
});

test('the caption and the buttons follow the reader’s vocabulary, and wait for the last server', () => {
  const { click, caption, session, snapshot } = openNetwork();
  click(1, ...promise('1.S1', 'S2'), ...vote('1.S1', 'S2'));
  expect(click('decided 1.S1, S1 to S2')).not.toContain('All servers');
  expect(click('decided 1.S1, S1 to S3')).toMatch(endsWith(' ', says.allHaveDecided()));
  expect(getNextBallot(snapshot(), 1).obstacle).toBe('has decided');
  session.updatePreferences({ words: 'dslabs' });
  expect(caption()).toBe(
    'S1 tells S3 that apple is majority-accepted at 1.S1: now S3 knows that it is chosen too. All servers know what is chosen.',
  );
  expect(getNextBallot(snapshot(), 1, 'dslabs').obstacle).toBe('knows the choice');
});
