import type { Locator, Page } from '@playwright/test';
import { findLastingBlemishes } from '../support/blemishes.ts';
import { expect, test } from '../support/test.ts';
import { Visitor } from '../support/visitor.ts';

/** Each style plants one fault in the sandbox. */
const FAULTS = [
  ['.sidebar-title { margin-bottom: -1.9em !important }', /^overlap: “Lose messages”/],
  ['.narration { max-width: 5em; overflow: hidden; white-space: nowrap }', /^cut: /],
  ['.log-title { translate: -1.5em }', /^across an edge: “Log”/],
  ['.keep-sending { position: relative; top: -60px }', /^covered: “Append”/],
] as const;

test('the random user’s checks find each fault that is planted in a clean picture', async ({
  page,
}) => {
  const user = new Visitor(page, 'mouse');
  await user.enterSandbox();
  await user.button('Put').click();
  await user.button('Go to end').click();
  await user.playUntil(user.request('a=x ok'));
  expect(await findLastingBlemishes(page)).toEqual([]);

  for (const [style, blemish] of FAULTS) {
    // The security policy forbids a style element.
    await page.evaluate((text) => {
      const sheet = new CSSStyleSheet();
      sheet.replaceSync(text);
      document.adoptedStyleSheets = [sheet];
    }, style);
    expect
      .soft(await findLastingBlemishes(page), style)
      .toContainEqual(expect.stringMatching(blemish));
  }
});

test('pointing at a log cell thickens its arrows, and doubles no label', async ({ page }) => {
  const user = new Visitor(page, 'mouse');
  await user.enterSandbox();
  await user.button('Put').click();
  await user.button('Go to end').click();
  await user.playUntil(user.request('a=x ok'));
  const labels = user.panel('Timeline').locator('.timeline-label text');
  for (const server of ['S2', 'S3']) {
    await user.cell(new RegExp(`^${server}, instance 0`)).hover();
    const prepare = user.onTimeline(new RegExp(`^prepare 1.S1, S1 to ${server}`));
    await user.playUntil(prepare.and(page.locator('[data-emphasized]')));
    for (const name of [/^prepare/, /^accept(?!ed)/, /^decided/])
      await expect(labels.filter({ hasText: name })).toHaveCount(1);
  }
});

test.describe('in a low window', () => {
  test.use({ viewport: { width: 1280, height: 650 } });

  async function openAfterPhases(page: Page, servers: string, count: number): Promise<Visitor> {
    const user = new Visitor(page, 'mouse');
    await user.enterSandbox();
    await user.select('Servers', servers);
    await user.button('Append').click();
    for (let phase = 0; phase < count; phase++) await user.button('Next phase').click();
    return user;
  }

  /** The pointer reveals labels and buttons, and a click leaves some of them there. */
  async function expectCleanWhilePointing(page: Page, targets: Locator): Promise<void> {
    await expect(targets).not.toHaveCount(0);
    for (const target of await targets.all()) {
      await target.hover({ force: true });
      const name = await target.getAttribute('aria-label');
      expect.soft(await findLastingBlemishes(page), `pointing at ${name}`).toEqual([]);
    }
  }

  for (const servers of ['3', '7'])
    test(`pointing at the log and the cluster of ${servers} servers causes no blemish`, async ({
      page,
    }) => {
      const user = await openAfterPhases(page, servers, 2);
      const cells = page.locator('.log-column, .log-cell[data-server="2"]');
      await expectCleanWhilePointing(page, cells);
      await user.pictureChoice('Cluster').click();
      await expectCleanWhilePointing(page, cells);
      await user.button('Go to end').click();
      await expectCleanWhilePointing(page, page.locator('.cluster-server'));
    });

  test('the button to earlier slots covers no number in a log without a title', async ({
    page,
  }) => {
    const user = await openAfterPhases(page, '5', 0);
    for (let request = 0; request < 13; request++) await user.button('Append').click();
    await user.button('Go to end').click();
    await user.button('Details').click();
    await page.setViewportSize({ width: 1280, height: 561 });
    const earlier = user.panel('Log').getByRole('button', { name: /^\d+ earlier/ });
    await expect(earlier).toHaveText('‹');
    expect(await findLastingBlemishes(page)).toEqual([]);
    const button = await earlier.boundingBox();
    const star = await page.locator('.log-column').first().getByText('★').boundingBox();
    expect(star.x).toBeGreaterThanOrEqual(button.x + button.width);
  });

  test('a notice covers no server of the cluster, even where the window cuts the picture off', async ({
    page,
  }) => {
    const user = await openAfterPhases(page, '7', 0);
    await user.pictureChoice('Cluster').click();
    await user.button('Details').click();
    await page.setViewportSize({ width: 1280, height: 561 });
    await page.getByRole('tab', { name: 'Requests' }).click();
    await page.locator('.cluster-server').first().click();
    await expect(user.button('Undo this')).toBeVisible();
    const notice = await page.locator('.toast').boundingBox();
    const cluster = await page.locator('.cluster-canvas').boundingBox();
    expect(notice.x).toBeGreaterThanOrEqual(cluster.x + cluster.width);
    expect(await findLastingBlemishes(page)).toEqual([]);
  });

  test('a long history scrolls under its clients’ names', async ({ page }) => {
    const user = await openAfterPhases(page, '3', 0);
    for (let request = 0; request < 14; request++) await user.button('Append').click();
    await user.button('Go to end').click();
    await user.button('Details').click();
    await page.getByRole('tab', { name: 'Requests' }).click();
    const calls = page.locator('.call-history-scroller');
    await expect.poll(() => calls.evaluate(({ scrollTop }) => scrollTop)).toBeGreaterThan(0);
    await expect(page.locator('.call-history-call').last()).toBeInViewport();
    expect(await findLastingBlemishes(page)).toEqual([]);
  });
});
