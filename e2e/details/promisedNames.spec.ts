import type { Page } from '@playwright/test';
import { expect, test } from '../support/test';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** The accessible names that browser scripts rely on, as release 1.2.0 shows them, by role. */
const NAMES = {
  toolbar: ['Playback'],
  slider: ['Position'],
  combobox: ['Speed', 'Scenario', 'Protocol', 'Servers'],
  link: ['Course', 'Sandbox', 'Check your lab'],
  radio: ['Messages', 'Ballots', 'Instances', 'Cluster'],
  region: ['Cluster', 'Timeline', 'Log', 'Inspector', 'Events', 'Safety', 'State machines'],
  gridcell: [/^S1, instance 0/],
  button: [
    ...['Step back', 'Play', 'Step', 'Next phase', 'Go to start', 'Go to end'],
    ...['Share', 'Details', 'Present', 'S1, up', /^event \d+, go to event$/],
    ...['Race two proposers', 'Make a hole', 'Block garbage collection'],
  ],
};
const CLIENTS_NAMES = {
  region: ['Key/value'],
  textbox: ['Key', 'Value'],
  button: ['Put', 'Append', 'Get'],
};

async function expectEachOnce(page: Page, namesByRole: object): Promise<void> {
  for (const [role, names] of Object.entries(namesByRole))
    for (const name of names)
      await expect(page.getByRole(role, { name, exact: true }), `${role} ${name}`).toHaveCount(1);
}

for (const [width, height] of [
  [390, 664],
  [1024, 768],
  [1366, 650],
  [1920, 1080],
])
  test(`at ${width} px, a released address has each promised name once, without a click`, {
    tag: '@ci',
  }, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.goto('./#view=bench&paused');
    await expectEachOnce(page, NAMES);
    await page.goto('about:blank');
    await page.goto('./#paused&scenario=life-of-an-append');
    await expectEachOnce(page, NAMES);
    await expectEachOnce(page, CLIENTS_NAMES);
    const serverButton = page.getByRole('button', { name: 'Crash server S1', exact: true });
    await expect(serverButton).toHaveCount(width === 390 ? 0 : 1);
  });
