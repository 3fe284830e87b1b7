import { range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { anyOf, says } from '#testing/captions.testkit';
import { findFalseLastingClauses } from '#testing/claims/busy.testkit';
import { findFalseMilestoneSentences } from '#testing/claims/milestones.testkit';
import { findFalseSentences, observeRun } from '#testing/claims/outcome.testkit';
import { createFaults, createPicker } from '#testing/engine/randomFaults.testkit';
import { testSeeds } from '#testing/engine/scenario/seeds.testkit';
import { FRAMES_PER_SECOND, openBusySandbox } from '#testing/engine/session/busySandbox.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { createReader } from './readingTime.ts';

const FRAME_MS = 1000 / FRAMES_PER_SECOND;

function findFalsehoods(sandbox) {
  const { snapshot, captionTopic } = sandbox.state();
  const caption = sandbox.caption();
  if (captionTopic === 'routine') return findFalseLastingClauses(caption, snapshot);
  const run = observeRun(sandbox);
  if (captionTopic === 'outcome') return findFalseSentences(caption, run);
  return findFalseMilestoneSentences(caption, captionTopic, run);
}

/** Plays like a reader, who checks each caption and notes any that is replaced too early. */
function watch(sandbox) {
  const { state, caption, calls, playUntil } = sandbox;
  const getReadingMs = createReader();
  const complaints = new Set();
  let shown = { text: '', leftMs: 0 };

  function look() {
    const isNew = caption() !== shown.text;
    if (isNew && shown.leftMs > 0) complaints.add(`Too short: ${shown.text} Then: ${caption()}`);
    if (isNew) shown = { text: caption(), leftMs: getReadingMs(caption()) };
    // How the cluster stands must be true for as long as it is shown.
    if (isNew || state().captionTopic === 'routine')
      for (const clause of findFalsehoods(sandbox)) complaints.add(`“${clause}” in: ${caption()}`);
    shown.leftMs -= FRAME_MS;
  }

  look();
  return {
    complaints,
    play(requests, furtherFrames = 0) {
      const wanted = calls().length + requests;
      let left = furtherFrames;
      playUntil(() => !state().playing || (calls().length >= wanted && left-- <= 0), look);
    },
    act(action) {
      sandbox.act(action);
      shown.leftMs = 0;
      look();
    },
  };
}

describe.each(PROTOCOL_NAMES)('Keep sending in %s', (protocol) => {
  testSeeds('every caption is true and can be read, with one or two faults', 14, (seed) => {
    const pick = createPicker(seed);
    const sandbox = openBusySandbox(
      { protocol, peers: pick([3, 3, 5]), clerks: pick([1, 1, 2]) },
      0.01,
    );
    const getWorld = () => sandbox.state().snapshot.world;
    const { play, act, complaints } = watch(sandbox);
    const { crash, drop, cutOff, setConditions, repair } = createFaults(getWorld, act, pick);
    const loseSome = () => setConditions({ loss: 0.1 });
    for (let fault = 0; fault <= seed % 2; fault++) {
      play(pick(2), 1 + pick(81));
      pick([crash, crash, crash, drop, drop, cutOff, cutOff, loseSome])();
    }
    play(pick([1, 5]), pick(81));
    repair();
    play(3);
    expect([...complaints]).toEqual([]);
    expect(sandbox.state().playing).toBe(true);
  });

  test('every caption is true, whenever a partition cuts off the proposer', {
    tags: ['slow'],
  }, () => {
    for (const frameCount of sampleCases(range(0, 4 * FRAMES_PER_SECOND, 10))) {
      const sandbox = openBusySandbox({ protocol }, 0.01);
      const { play, act, complaints } = watch(sandbox);
      play(1, frameCount);
      const proposer = sandbox
        .state()
        .trace.slotEvents.find(({ kind }) => kind === 'proposal').server;
      act({ type: 'partition', groups: [[proposer], [1, 2, 3].filter((one) => one !== proposer)] });
      play(1);
      expect([...complaints]).toEqual([]);
    }
  });

  test('a harmless drop takes ten seconds at most, and a proposer’s crash thirty', {
    tags: ['slow'],
  }, () => {
    const { state, act, awaitMessage, playRequests } = openBusySandbox({ protocol }, 0.01);
    act({ type: 'drop', wire: awaitMessage('accept') });
    expect(playRequests(1) / FRAMES_PER_SECOND).toBeLessThanOrEqual(10);
    const accept = awaitMessage('accept');
    act({ type: 'crash', node: state().trace.messages[accept - 1].from });
    expect(playRequests(1) / FRAMES_PER_SECOND).toBeLessThanOrEqual(30);
  });
});

test.each(['basic', 'pmmc'])(
  'in %s, a recovery ends on the rule that a lost disk broke',
  { tags: ['slow'] },
  (protocol) => {
    const { session, state, caption, act, playRequests, playUntil } = openBusySandbox({ protocol });
    playRequests(2);
    act({ type: 'crash', node: 1 });
    playRequests(1);
    act({ type: 'restart', node: 1, storage: 'lost' });
    playUntil(() => state().snapshot.violations.length > 0);
    if (!state().playing) session.playback.play();
    playUntil(() => state().captionTopic === 'outcome');
    expect(caption()).toMatch(/^Rule broken: S1 (forgot|lowered its promise)/);
  },
);

test('in PMMC, a lost majority ends with an election, and who has missed that is said not to vote', () => {
  const sandbox = openBusySandbox({ protocol: 'pmmc' });
  const { state, caption, act, awaitMessage, playRequests, playUntil } = sandbox;
  function restart(node) {
    act({ type: 'restart', node });
    playUntil(() => state().captionTopic === 'outcome');
    expect(findFalsehoods(sandbox)).toEqual([]);
    return caption();
  }
  playRequests(2);
  awaitMessage('accept');
  act({ type: 'crash', node: 3 });
  act({ type: 'crash', node: 2 });
  playUntil(() => !state().playing);
  const resumption = restart(2);
  expect(resumption).toContain('c=3');
  expect(resumption).not.toMatch(anyOf(says.caughtUp(), 'b=2'));
  playRequests(5);
  expect(restart(3)).not.toContain('still trying');
  playRequests(2);
  expect(caption()).toContain('S2 leads, but S3 never promised its ballot');
  expect(findFalsehoods(sandbox)).toEqual([]);
});
