import type { Page } from '@playwright/test';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

async function openFinishedRun(
  page: Page,
  protocol: string,
  experiment: string,
): Promise<Paxoscope> {
  const scope = new Paxoscope(page);
  await page.goto('./#view=sandbox');
  if (protocol !== 'basic') await scope.select('Protocol', protocol);
  await page.getByRole('button', { name: experiment }).click();
  await scope.openDetails();
  await scope.toEnd();
  return scope;
}

for (const height of [720, 600])
  test(`in a window ${height} px high, a click on a rejection shows the line that rejected`, async ({
    page,
  }) => {
    await page.setViewportSize({ width: 1280, height });
    const scope = await openFinishedRun(page, 'basic', 'Race two proposers');
    await scope
      .panel('Timeline')
      .getByRole('button', { name: /(^|: )accept 1\.S1, S1 to S2/ })
      .click();
    const ran = scope.panel('Inspector').locator('[data-ran="true"]');
    await expect(ran.last()).toContainText('reply reject');
    await expect(ran.first()).toBeInViewport({ ratio: 0.99 });
    await expect(ran.last()).toBeInViewport({ ratio: 0.99 });
  });

test('at 1366×768 a takeover folds its shorter handlers, and a click opens them', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  const scope = new Paxoscope(page);
  await page.goto('./#view=bench&scenario=course/10-takeover&paused');
  const inspector = scope.panel('Inspector');
  const ran = inspector.locator('[data-ran="true"]');
  await expect(inspector).toBeVisible();
  const takeover = ran.filter({ hasText: 'for each undecided slot' });
  for (let steps = 0; steps < 40 && (await takeover.count()) === 0; steps++) await scope.step();
  await expect(takeover).toBeVisible();
  await expect(ran.first()).toBeInViewport({ ratio: 0.99 });
  await expect(ran.last()).toBeInViewport({ ratio: 0.99 });
  await inspector.getByRole('button', { name: 'on promise(b, votes)' }).click();
  await expect(ran.filter({ hasText: 'if majority(promises)' })).toBeVisible();
  await expect(ran.filter({ hasText: 'send accept(ballot, slot, value)' })).toBeVisible();
});
