import { describe, expect, test } from 'vitest';
import { getMessageSlot } from '#engine/snapshot/messageTitles';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { listBandNames } from '#testing/engine/narration/clicks.testkit';
import { openBusySandbox } from '#testing/engine/session/busySandbox.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import {
  buildSandboxTimeline,
  LOW_BOX,
  layOutSandboxTimeline,
} from '#testing/web/diagrams/sandboxPicture.testkit';
import { getText } from '../types/marks.ts';

const build = ({ session }) => buildSandboxTimeline(session);
const layOutLow = ({ session }) => layOutSandboxTimeline(session, LOW_BOX);

describe.each(PROTOCOL_NAMES)('Messages under Keep sending in %s', (protocol) => {
  test('draws the accepts of every client’s slot, and calls no request ignored', {
    tags: ['slow'],
  }, () => {
    const sandbox = openBusySandbox({ protocol, clerks: 3 });
    const { state, playRequests } = sandbox;
    const drawn = new Set();
    playRequests(6, () => {
      const { arrows, notes } = build(sandbox);
      for (const { id, category } of arrows)
        if (category === 'accept')
          drawn.add(getMessageSlot(state().trace.messages[id - 1].message));
      expect(notes.map(({ lines }) => getText(lines)).join()).not.toContain('ignored');
    });
    const decided = state().trace.slotEvents.filter(({ isFirst }) => isFirst);
    expect(decided.length).toBeGreaterThanOrEqual(6);
    expect(decided.map(({ slot }) => slot).filter((slot) => !drawn.has(slot))).toEqual([]);
  });

  test('draws no thicket of futile attempts once a majority is back', () => {
    const sandbox = openBusySandbox({ protocol });
    const { state, act, playRequests, playUntil } = sandbox;
    const followers = { basic: [2, 3], multi: [1, 3], pmmc: [1, 2] }[protocol];
    playRequests(2);
    for (const node of followers) act({ type: 'crash', node });
    playUntil(() => !state().playing);
    act({ type: 'restart', node: followers[0] });
    const repairedAt = state().eventIndex;
    playUntil(() => state().captionTopic === 'outcome');
    const { arrows, stubs } = layOutLow(sandbox).model;
    const attempts = [...arrows, ...stubs].filter(({ category }) =>
      /^(prepare|accept)$/.test(category),
    );
    const sends = [...new Set(attempts.map(({ sent }) => sent.step))];
    const crashedAt = state().trace.actions[0];
    expect(sends.filter((step) => step >= repairedAt)).not.toEqual([]);
    expect(sends.filter((step) => step > crashedAt && step < repairedAt).length).toBeLessThan(3);
  });

  for (const clerks of [1, 2])
    test(`keeps any dropped message in view until its outcome, with ${clerks} clients`, {
      tags: ['slow'],
    }, () => {
      function playTo(frameCount) {
        const sandbox = openBusySandbox({ protocol, clerks });
        // Playback slows down for the caption about the first move of Min.
        sandbox.playRequests(6);
        sandbox.frames(frameCount);
        return sandbox;
      }
      const drops = new Map();
      const undisturbed = playTo(0);
      for (let frameCount = 0; frameCount < 10; frameCount++) {
        for (const wire of undisturbed.state().snapshot.world.wires)
          if (!drops.has(wire.id)) drops.set(wire.id, { ...wire, frameCount });
        undisturbed.frames(1);
      }
      const vanished = new Set();
      for (const { id, message, from, to, frameCount } of sampleCases([...drops.values()])) {
        const sandbox = playTo(frameCount);
        const { state, act, playUntil } = sandbox;
        act({ type: 'drop', wire: id });
        playUntil(
          () => state().captionTopic === 'outcome',
          () => {
            const drawn = layOutLow(sandbox).model.arrows;
            if (drawn.every((one) => one.id !== id))
              vanished.add(`${message.kind} from ${from} to ${to}, after ${frameCount} frames`);
          },
        );
      }
      expect(drops.size).toBeGreaterThan(8);
      expect([...vanished].join('; ')).toBe('');
    });

  test.each([2, 8])(
    'shows a catch-up on %i requests beside its outcome',
    { tags: ['slow'] },
    (missed) => {
      const sandbox = openBusySandbox({ protocol });
      const { state, act, playRequests, playUntil } = sandbox;
      act({ type: 'crash', node: 1 });
      playRequests(missed);
      act({ type: 'restart', node: 1 });
      playUntil(() => state().captionTopic === 'outcome');
      // These words belong to the name of a band.
      expect(listBandNames(layOutLow(sandbox)).join()).toMatch(/caught up|already chosen/);
    },
  );
});
