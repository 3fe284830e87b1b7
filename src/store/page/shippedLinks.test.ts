import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { beatsOf } from '../session/beats';
import { readLink } from './link';
import { pageAt } from './page.testkit';

const { scenarios } = JSON.parse(readFileSync('public/scenarios/index.json', 'utf8'));

// The lab tests have no slides to speak of, and long runs before their first remark.
const lessons = scenarios.map(({ id }) => id).filter((id) => !/^(mit-|dslabs)/.test(id));

test.each(lessons)('a link to %s presents its first slide, and can be shared', async (id) => {
  const link = readLink(`#view=stage&scenario=${id}`);
  const { session, state, frames } = await pageAt('', { link });
  frames(40);
  const [first] = beatsOf(state().scenario);
  expect(state()).toMatchObject({
    playing: false,
    story: { beat: 0, begins: true, text: first.text },
    // The script checks what a caption claims about its picture.
    moment: { cue: { failure: null, remark: null } },
  });

  const { depth } = state();
  const shared = await session.sharing.share();
  expect(shared).toMatchObject({ ok: true });
  await session.sharing.openRun(shared.text);
  expect(state()).toMatchObject({ scenarioId: id, depth, problem: null });
});
