import { expect, test } from 'vitest';
import { multiPresenter } from '#protocols/multi/presenter/index';
import { log } from '#testing/protocols/multi.testkit';
import { ballot } from '#testing/protocols/shared/ballot.testkit';
import { getMessageLabel } from '../narration/sentences/messageLabel.ts';
import { encodeScenario } from '../scenario/format/encode.ts';
import { decodeScenario } from '../scenario/format/index.ts';
import { createNewRun, createSandboxScenario } from './sandbox/newRun.ts';

test.each([
  ['multi', 'gossip', 'expected "heartbeats" or "logs"'],
  ['pmmc', 'logs', '"sync" is for the protocol "multi" only'],
])('a file for %s with sync %s is refused', (protocol, sync, reason) => {
  const cluster = { protocol, peers: 3, sync };
  const text = JSON.stringify({ format: 'paxoscope/1', title: 'A test', cluster, script: [] });
  expect(decodeScenario(text)).toMatchObject({
    pointer: '/cluster/sync',
    reason: expect.stringContaining(reason),
  });
});

test('new runs and saved files keep the setting until the protocol changes', () => {
  const first = createNewRun(createSandboxScenario(), { protocol: 'multi', sync: 'logs' });
  const saved = (changes) => encodeScenario(createNewRun(first, changes));
  expect(decodeScenario(saved({ peers: 5 })).scenario.cluster.sync).toBe('logs');
  expect(saved({ protocol: 'pmmc' })).not.toContain('sync');
  expect(saved({ sync: 'heartbeats' })).not.toContain('sync');
});

test.each([
  ['', '+ log (empty)', '{}'],
  ['2=b', '+ log (slot 2)', '{2 → b}'],
  ['1=a 2=b', '+ log (slots 1–2)', '{1 → a, 2 → b}'],
  ['1=a 3=c', '+ log (2 slots)', '{1 → a, 3 → c}'],
])('the label and the inspector show the attached log “%s”', (entries, label, field) => {
  const terms = multiPresenter.labels;
  const options = { terms, formatValue: (text) => ({ text }), formatSlots: () => null };
  const shared = { ballot: ballot('1.S1'), slot: 4, attempt: 0, decided: log(entries) };
  for (const message of [
    { ...shared, kind: 'p2a', value: 'd', decidedUpTo: 0 },
    { ...shared, kind: 'p2b', accepted: true, promised: ballot('1.S1') },
    { ...shared, kind: 'p2b', accepted: false, promised: ballot('2.S2') },
  ]) {
    expect(getMessageLabel(message, options).at(-1)).toMatchObject([{ text: label }]);
    expect(multiPresenter.getMessageFields(message, terms, 1)).toContainEqual([
      'attached log',
      field,
    ]);
  }
});
