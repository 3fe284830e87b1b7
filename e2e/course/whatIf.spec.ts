import type { Page } from '@playwright/test';
import { asText, says } from '../../src/testing/captions.testkit.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const crash = (page: Page, server: string) =>
  page.getByRole('button', { name: `${server}: crash it` }).click();
const caption = (page: Page) => page.locator('.presentation-caption');
const next = (page: Page) => page.getByRole('button', { name: 'Next', exact: true });
const server = (page: Page, name: string) => page.getByRole('group', { name });

async function nextUntil(page: Page, outcome: string): Promise<void> {
  await expect(async () => {
    await next(page).click();
    expect(await page.getByText(outcome).count()).toBeGreaterThan(0);
  }).toPass({ intervals: [0], timeout: 60_000 });
}

test('on the first slide, a click on S3 followed by Next ends with apple decided', async ({
  page,
}) => {
  await page.goto('./#view=stage&scenario=introduction');
  await crash(page, 'S3');
  await nextUntil(page, 'so apple was chosen');
  await expect(caption(page)).toContainText('What if S3 crashes?');
  for (const reload of [false, true]) {
    if (reload) {
      await new Paxoscope(page).sessionKept();
      await page.reload();
    }
    await expect(server(page, 'S1, up')).toContainText(/decided\s*apple/);
    await expect(server(page, 'S2, up')).toContainText(/decided\s*apple/);
    await expect(server(page, 'S3, crashed')).toBeVisible();
  }
});

test('a what-if that ends in a violation names a bug that the lesson has not introduced yet', async ({
  page,
}) => {
  await page.goto('./#view=stage&scenario=course/03-highest-ballot&slide=3');
  const idea = page.locator('.slide-status [data-idea]');
  await crash(page, 'S2');
  await expect(idea).toHaveCount(0);
  await nextUntil(page, 'Safety violated');
  await expect(idea).toBeVisible();
  await expect(idea).toContainText('lowest');
  await expect(caption(page)).toContainText('What if S2 crashes?');
  await page.getByRole('button', { name: 'Back to the lesson' }).click();
  await expect(idea).toHaveCount(0);
});

test('two crashes leave no majority, until a server comes back', async ({ page }) => {
  await page.goto('./#view=stage&scenario=introduction');
  await crash(page, 'S2');
  await crash(page, 'S3');
  await expect(caption(page)).toContainText(
    asText(says.noMajority({ up: 1, total: 3, verb: 'is', needed: 2 }), '.'),
  );
  await next(page).click();
  await expect(server(page, 'S1, up')).toContainText('1.S1');
  await page.getByRole('button', { name: 'S2: restart it' }).click();
  await expect(caption(page)).not.toContainText(says.noMajority());
  await nextUntil(page, 'got apple chosen');
});

test('a past arrow and a server’s name start a what-if, also by keyboard', async ({ page }) => {
  await page.goto('./#view=stage&scenario=introduction');
  await page.getByRole('button', { name: 'Slide 4', exact: true }).click();
  const lessonCaption = (await caption(page).textContent()) ?? '';
  await page.keyboard.press('l');
  const timeline = page.getByRole('region', { name: 'Timeline' });
  await timeline.getByRole('button', { name: /^promise.*S2 to S1/ }).click();
  await expect(caption(page)).toContainText('What if the promise from S2 to S1 is lost?');
  await expect(timeline.getByRole('button', { name: /^accept/ })).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(caption(page)).toHaveText(lessonCaption);
  await timeline.getByRole('button', { name: 'S2 in the timeline: crash it' }).press('Enter');
  await expect(caption(page)).toContainText('What if S2 crashes?');
  await page.keyboard.press('l');

  await page.goto('./#view=stage&scenario=multi/hole-takeover');
  await page.getByRole('button', { name: 'S3 in the log: crash it' }).click();
  await expect(caption(page)).toContainText('What if S3 crashes?');
});

test('leaving the presentation after closing the speaker window causes no error', async ({
  page,
}) => {
  await page.goto('./#view=stage&scenario=introduction');
  await expect(next(page)).toBeVisible();
  const [speaker] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('s')]);
  await expect(speaker.getByRole('region', { name: 'Now' })).toBeVisible();
  await speaker.close();
  await page.getByRole('button', { name: 'Start here: how three servers agree' }).click();
  const loaded = page.waitForResponse(/try-it\.json/);
  await page.getByRole('combobox', { name: 'Search' }).fill('try-it');
  await page.keyboard.press('Enter');
  await loaded;
  await page.getByRole('button', { name: 'Go to end' }).click();
  await expect(page.getByText('Something in the page failed')).toBeHidden();
});

test('a message of the user’s choice can be delivered first', async ({ page }) => {
  await page.goto('./#scenario=two-proposals&view=stage');
  const message = 'prepare 1.S2, S2 to S3';
  await page.getByRole('button', { name: `${message}: drop it` }).hover();
  await page.getByRole('button', { name: `${message}: deliver it` }).click();
  await expect(caption(page)).toContainText('What if the prepare from S2 to S3 arrives now?');
  await expect(server(page, 'S3, up')).toContainText('promised1.S2');
});
