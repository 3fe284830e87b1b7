import { range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { asText, says } from '#testing/captions.testkit';
import { findFalseMilestoneSentences } from '#testing/claims/milestones.testkit';
import { observeRun } from '#testing/claims/outcome.testkit';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { createFaults, createPicker } from '#testing/engine/randomFaults.testkit';
import { testSeeds } from '#testing/engine/scenario/seeds.testkit';
import { getLeaders } from '../../snapshot/requestOutlook.ts';
import { describeMilestone } from './describeMilestone.ts';

function openWithCutOffLeader(options, pick = createPicker(0)) {
  const run = openRun(options);
  const getWorld = () => run.state().snapshot.world;
  const faults = createFaults(getWorld, run.act, pick);
  faults.cutOff(getLeaders(getWorld())[0]);
  return { run, faults };
}

const check = (run, sentence) =>
  findFalseMilestoneSentences(sentence, run.state().captionTopic, observeRun(run));

/** Presses Next phase, checks the claims of each milestone, and returns the captions. */
function listCheckedCaptions(run, presses = 30) {
  const captions = [];
  while (captions.length < presses && run.goByPhase(1).length > 0) {
    const { captionTopic } = run.state();
    if (typeof captionTopic === 'object') {
      const sentence = describeMilestone(captionTopic, 'papers');
      expect(check(run, sentence), sentence).toEqual([]);
    }
    captions.push(run.caption());
  }
  return captions;
}

test('of two leaders that propose at once, the one that can win is named, and so is its majority', () => {
  const { run } = openWithCutOffLeader({ protocol: 'multi' });
  run.goByPhase();
  run.call();
  run.goByPhase();
  run.call(0, 'get', '');
  expect(listCheckedCaptions(run, 1)).toEqual([
    asText(
      says.proposes({ server: 'S1', value: '“get a”', place: 'slot 2' }),
      ' ',
      says.withoutPhase1(),
      '.',
    ),
  ]);
  expect(
    check(run, asText(says.proposes({ server: 'S2', value: '“get a”', place: 'slot 2' }), '.')),
  ).toEqual([
    asText(
      '“',
      says.proposes({ server: 'S2', value: '“get a”', place: 'slot 2' }),
      '” hides that S2 cannot reach a majority.',
    ),
  ]);
  expect(listCheckedCaptions(run, 1)).toEqual([
    asText('S1’s majority accepted, so ', says.nowChosen({ value: '“get a”' }), '.'),
  ]);
  expect(check(run, asText(says.majorityAccepted({ value: '“get a”' }), '.'))).toHaveLength(1);
});

test('the rejection of a higher ballot has its reason', () => {
  const { run } = openWithCutOffLeader({ protocol: 'pmmc' });
  run.goByPhase();
  run.act({ type: 'heal' });
  run.call();
  expect(listCheckedCaptions(run, 2).at(-1)).toBe(
    asText(
      says.nowChosen({ value: 'a=x', place: 'slot 1' }),
      ', and S3 rejects accept 1.S2, which it never promised.',
    ),
  );
  expect(check(run, 'S3 rejects accept 1.S2.')).toHaveLength(1);
});

describe.each(['multi', 'pmmc'])('in %s', (protocol) => {
  testSeeds('a cut-off leader never seems to win, and each rejection has a reason', 12, (seed) => {
    const pick = createPicker(protocol, seed);
    const options = { protocol, clerks: 2, peers: pick([3, 3, 5]) };
    const { run, faults } = openWithCutOffLeader(options, pick);
    const captions = listCheckedCaptions(run, pick([0, 2, 30]));
    for (const turn of range(5)) {
      if (turn === 3) faults.repair();
      run.call(pick(2), pick(['put', 'append', 'get']), `${turn}`);
      captions.push(...listCheckedCaptions(run, pick([1, 3, 30])));
    }
    expect(captions.length).toBeGreaterThan(4);
  });
});
