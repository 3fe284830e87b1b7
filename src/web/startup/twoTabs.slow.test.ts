// @vitest-environment happy-dom

/*
 * The laws of saving in two tabs, on sequences that consist only of the steps by which one tab can
 * affect another. `sessionLaws.test.ts` mixes these steps with all others, so they rarely meet there.
 */

import * as fc from 'fast-check';
import { test } from 'vitest';
import { scaleCount } from '#testing/lib/scale.testkit';
import { openTab } from '#testing/web/startup/tab.testkit';
import { driveTwoTabs, TAB_STEPS } from '#testing/web/startup/twoTabs.testkit';
import { readLesson } from '#testing/web/startup/uses.testkit';

const { erase: _erase, ...tabSteps } = TAB_STEPS;
const STEPS = [
  ...Object.keys(tabSteps),
  ...['undo', 'undo', 'undo', 'redo', 'put', 'clickServer', 'clickLane', 'deleteBranch'],
  ...['deliverEvents', 'deleteRow', 'recentRun', 'recentRun', 'startOver', 'stepBack', 'addClient'],
];

const read = (tab) => [
  tab.session.record.getCurrentRun().path.deviations,
  tab.state().scenario.playback?.typedLog,
  readLesson(tab).slides.map(({ text }) => text),
];

test.each([
  ['basic', 'sandbox', ['setUpLog']],
  ['multi', 'sandbox', ['setUpLog']],
  ['pmmc', 'sandbox', []],
  ['basic', 'editor', ['caption', 'title', 'deleteSlide']],
])('two tabs store or mark their work under %s in the %s', (protocol, screen, more) => {
  const step = fc.tuple(fc.constantFrom(...STEPS, ...more), fc.nat(11));
  const turns = fc.array(fc.tuple(fc.constantFrom(0, 1), step), { maxLength: 25, size: 'max' });
  return fc.assert(
    fc.property(turns, async (all) => {
      localStorage.clear();
      const tab = await openTab(`#view=sandbox&protocol=${protocol}`);
      if (screen === 'editor') await tab.session.screens.showEditor();
      await driveTwoTabs(tab, all, read);
    }),
    { numRuns: scaleCount(48) },
  );
});
