import { sum } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { keyedHash, randomIntBetween } from '../../lib/random';
import { scaleCount } from '../../lib/scale.testkit';
import { phrase, renderPhrase } from '../../paxos/phrase';
import { PROTOCOL_NAMES } from '../../protocols/registry';
import { start } from '../../scenario/cluster.testkit';
import { openRun } from '../facts/clicks.testkit';
import { findFalseMilestoneSentences } from './claims/milestones.testkit';
import { observeRun } from './claims/outcome.testkit';
import { describeMilestone } from './describeMilestone';
import { nameValue } from './nameValue';
import { toSentence } from './toSentence';

const countWords = (text) => text.split(' ').length;

test('a Put is told in short sentences', () => {
  const run = openRun({});
  run.call();
  run.session.playback.showPhaseCaption();
  expect([run.caption(), ...run.goByPhase().map(({ caption }) => caption)]).toEqual([
    'C1 sends the request a=x to S1.',
    'S1 proposes a=x in instance 0 and sends prepare.',
    'A majority promised, so S1 sends accept for a=x.',
    'A majority accepted, so a=x is now chosen.',
    'S1 learns that a=x is decided.',
    'S1 has applied a=x and replies to C1.',
    'C1 gets a reply from S1: a=x is answered.',
  ]);
});

test('a no-op has an article in every phase', () => {
  const run = openRun({});
  run.act(start(1, 0, 'no-op'));
  run.session.playback.showPhaseCaption();
  expect([run.caption(), ...run.goByPhase(3).map(({ caption }) => caption)]).toEqual([
    'S1 proposes a no-op in instance 0 and sends prepare.',
    'A majority promised, so S1 sends accept for the no-op.',
    'A majority accepted, so the no-op is now chosen.',
    'S1 learns that the no-op is decided.',
  ]);
});

test.each([
  ['no-op', 'The no-op is now chosen.'],
  ['pear', 'pear is now chosen.'],
])('a sentence can begin with the value %s', (value, expected) => {
  expect(renderPhrase(toSentence(phrase`${nameValue(value)} is now chosen`))).toBe(expected);
});

/** Sends requests from two clients, with faults between the phases. Returns each milestone's caption, once checked. */
function listCheckedCaptions(protocol, seed) {
  let draws = 0;
  const pick = (list) => list[randomIntBetween(keyedHash(seed, draws++), 0, list.length - 1)];
  const run = openRun({ protocol, clerks: 2 });
  const captions = [];
  function check() {
    const { captionTopic } = run.state();
    if (typeof captionTopic !== 'object') return;
    const caption = describeMilestone(captionTopic, 'papers');
    const about = `seed ${seed}: ${caption}`;
    expect(findFalseMilestoneSentences(caption, captionTopic, observeRun(run)), about).toEqual([]);
    expect(caption, about).not.toMatch(/[.;] /);
    expect(countWords(caption), about).toBeLessThanOrEqual(16);
    captions.push(caption);
  }
  function goOn(count) {
    for (let i = 0; i < count && run.goByPhase(1).length > 0; i++) check();
  }
  for (let round = 0; round < 3; round++) {
    run.call(0, pick(['put', 'append', 'get']), `x${round}`);
    if (pick([true, false])) run.call(1, 'put', `y${round}`);
    goOn(pick([1, 2, 3, 4]));
    const { nodes, wires } = run.state().snapshot.world;
    const { address: node, status } = nodes.find((one) => one.status !== 'up') ?? pick(nodes);
    const drops = wires.slice(0, 1).map(({ id }) => ({ type: 'drop', wire: id }));
    run.act(pick([{ type: status === 'up' ? 'crash' : 'restart', node }, ...drops]));
    run.session.playback.showPhaseCaption();
    check();
    goOn(30);
  }
  return captions;
}

describe.each(PROTOCOL_NAMES)('each milestone in %s is one short, true sentence', (protocol) => {
  function check(seeds) {
    const captions = Array.from({ length: seeds }, (_, seed) =>
      listCheckedCaptions(protocol, seed),
    ).flat();
    expect(captions.length).toBeGreaterThan(10 * seeds);
    expect(sum(captions, countWords) / captions.length).toBeLessThan(11);
  }
  test('in one run', () => check(1));
  test('in many runs', { tags: ['slow'] }, () => check(scaleCount(20)));
});
