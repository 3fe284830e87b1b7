import { cross } from 'd3-array';
import { expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { layOutSandboxTimeline } from '#testing/web/diagrams/sandboxPicture.testkit';
import { checkRoundLabels, LAPTOP } from '#testing/web/diagrams/singleRound.testkit';
import { getText } from '../types/marks.ts';

test.each([3, 5])('among rivals on %i servers, each label of a phase keeps its ballot', (peers) => {
  const run = openRun({ protocol: 'basic', peers });
  run.act({ type: 'call', node: 1, request: { type: 'start', seq: 0, value: 'X' } });
  run.goByPhase(1);
  run.act({ type: 'call', node: peers, request: { type: 'start', seq: 0, value: 'Y' } });
  run.rest();
  const model = run.model('messages');
  for (const width of [1000, 1318]) {
    const texts = layOutSandboxTimeline(run.session, { ...LAPTOP, width }, model)
      .labels.map(({ request }) => getText(request.rows))
      .filter((text) => /^(prepare|promise|accept)/.test(text));
    expect(texts.length).toBeGreaterThan(2);
    // The promise that the caption cites gives the vote that it reports instead.
    for (const text of texts) expect(text).toMatch(/^\w+ 1\.S\d|^promise has X$/);
  }
});

test.each(cross(PROTOCOL_NAMES, [3, 5]))(
  'each label of a Put in %s with %i servers is nearest to its own arrows',
  { tags: ['slow'] },
  (protocol, peers) => {
    const run = openRun({ protocol, peers });
    run.call();
    run.rest();
    expect(checkRoundLabels(run, 'without a fault')).toBe(0);
  },
);

// `everyClick.test.ts` makes this check after each drop in each protocol.
test('the cross and the label of a dropped accept stand clear of the arrows that arrived', () => {
  const run = openRun({});
  run.call();
  run.goByPhase(2);
  const { id } = run.state().snapshot.world.wires.find(({ message }) => message.kind === 'accept');
  run.act({ type: 'drop', wire: id });
  run.rest();
  expect(checkRoundLabels(run, 'with an accept dropped')).toBe(1);
});
