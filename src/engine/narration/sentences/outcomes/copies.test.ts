import { expect, test } from 'vitest';
import { getMessageCategory } from '#protocols/registry/messages';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { findFalseSentences, observeRun } from '#testing/claims/outcome.testkit';
import { listClicks, openClickedRun, openRun } from '#testing/engine/narration/clicks.testkit';
import { getText } from '../../../../web/diagrams/timeline/types/marks.ts';

const COUNTS_ONCE = 'twice, but it counts only once';

test.each(PROTOCOL_NAMES)(
  'in %s, the copy of any message of a Put is labelled, and a promise or vote counts once',
  { tags: ['slow'] },
  (protocol) => {
    const drops = listClicks(protocol, 3).filter(({ event }) => event.type === 'drop');
    expect(drops.length).toBeGreaterThan(6);
    for (const click of drops) {
      const run = openClickedRun({ ...click, event: { ...click.event, type: 'duplicate' } });
      const copy = run.state().trace.messages.at(-1);
      run.rest();
      const caption = run.caption();
      expect(findFalseSentences(caption, observeRun(run))).toEqual([]);
      expect(caption).toContain('twice');
      const isCounted = ['promise', 'accepted'].includes(getMessageCategory(copy.message));
      expect(caption.includes(COUNTS_ONCE), caption).toBe(isCounted);
      const label = run
        .layout()
        .labels.find(({ request }) => getText(request.rows).startsWith('copy of'));
      expect(label, caption).toBeDefined();
    }
  },
);

test.each([
  [[], true],
  [['keep-own-value'], true],
  [['count-replies'], false],
])('with the bugs %j, a promise that the network has copied counts once: %s', (broken, isSaid) => {
  const run = openRun({});
  run.act({ type: 'rules', broken });
  run.act({ type: 'weather', weather: { ...run.state().snapshot.world.weather, duplicate: 1 } });
  run.call();
  run.rest();
  expect(run.caption().includes(COUNTS_ONCE), run.caption()).toBe(isSaid);
});
