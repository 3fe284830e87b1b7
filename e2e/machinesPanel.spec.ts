import { launchOptions, recordedBrowser } from '../scripts/browser/record.mjs';
import { findDrawnTexts } from './drawnTexts';
import { Paxoscope } from './paxoscope';
import { expect, test } from './test';

// With Details open, the panel of state machines has little room on a laptop.

test.use({
  // Playwright hides scrollbars, but on Windows they take room.
  launchOptions: { ...launchOptions(recordedBrowser()), ignoreDefaultArgs: ['--hide-scrollbars'] },
});

const WINDOWS = [
  { width: 1366, height: 650 },
  { width: 1280, height: 720 },
];

/** Each role is followed by its states. */
const ROLES = {
  basic: [
    ['Proposer', 'idle', 'preparing', 'accepting', 'decided'],
    ['Acceptor', 'untouched', 'promised', 'accepted'],
    ['Learner', 'unaware', 'decided'],
    ['Replica', 'resting', 'waiting'],
  ],
  multi: [
    ['Leader', 'following', 'electing', 'leading'],
    ['Acceptor', 'free', 'bound'],
    ['Learner', 'in order', 'hole'],
  ],
  pmmc: [
    ['Replica', 'serving'],
    ['Leader', 'scouting', 'active', 'waiting'],
    ['Scout', 'waiting', 'adopted'],
    ['Commander', 'waiting', 'decided'],
    ['Acceptor', 'free', 'bound'],
  ],
};

const NAMES_AND_STATES = '.state-machines :is(.state-row-name, .state-row-states)';

for (const viewport of WINDOWS)
  for (const [protocol, roles] of Object.entries(ROLES))
    test(`at ${viewport.width}×${viewport.height}, every role and state of ${protocol} can be read`, async ({
      page,
    }) => {
      const scope = new Paxoscope(page);
      await page.setViewportSize(viewport);
      await page.goto(`./#view=sandbox&protocol=${protocol}`);
      await scope.openDetails();
      await scope.button('Put').click();
      await scope.button('Go to end').click();

      const readable = roles.flat().map((text) => ({ text, problem: null }));
      await expect.poll(() => findDrawnTexts(page, NAMES_AND_STATES)).toEqual(readable);

      const gaps = await page.locator('.state-machines .state-row').evaluateAll((rows) =>
        rows.slice(1).map((row, i) => {
          const stateAbove = rows[i].querySelector('li').getBoundingClientRect();
          const name = row.querySelector('.state-row-name').getBoundingClientRect();
          return name.top - stateAbove.bottom;
        }),
      );
      expect(Math.min(...gaps)).toBeGreaterThanOrEqual(3);
    });
