import type { Page } from '@playwright/test';
import { says } from '../../src/testing/captions.testkit.ts';
import { expect, test } from '../support/test.ts';
import { Visitor } from '../support/visitor.ts';

async function openHome(page: Page, input: Visitor['input'] = 'mouse') {
  const visitor = new Visitor(page, input);
  await page.clock.install();
  await page.goto('./');
  const live = page.getByRole('region', { name: 'Live cluster' });
  await expect(live.getByRole('button', { name: 'S3 in the timeline: crash it' })).toBeVisible();
  await visitor.stopClock();
  return { visitor, live };
}

const getStorage = (page: Page) =>
  page.evaluate(() => Object.keys(localStorage).filter((key) => /session/.test(key)));

for (const [input, viewport] of [
  ['mouse', { width: 1280, height: 720 }],
  ['keyboard', { width: 1280, height: 720 }],
  ['touch', { width: 390, height: 844 }],
] as const)
  test.describe(input, () => {
    test.use({ viewport, hasTouch: input === 'touch' });

    test('from the bare address, a click crashes a server and the others go on', {
      tag: input === 'mouse' ? '@ci' : [],
    }, async ({ page }) => {
      const { visitor, live } = await openHome(page, input);
      await expect(page.getByRole('heading', { level: 1 })).toHaveText('See how Paxos agrees');
      await expect(
        live.getByRole('button', { name: 'S3 in the timeline: crash it' }),
      ).toBeInViewport({ ratio: 1 });
      const crash = live.getByRole('button', { name: 'S3 in the timeline: crash it' });
      // A first tap only says what the second will do.
      if (input === 'touch') await crash.tap();
      await visitor.activate(crash);
      await expect(live).toContainText('S3 crash');
      await visitor.playUntil(live.getByText(says.stillMajority({ servers: 'S1 and S2' })));
      await visitor.expectAccessible();
      expect(await getStorage(page)).toEqual([]);
    });
  });

test('a film that was only watched stays behind, and the sandbox opens with its welcome', async ({
  page,
}) => {
  await openHome(page);
  await page.clock.resume();
  await page.getByRole('button', { name: 'Open the sandbox' }).click();
  await expect(page.getByText(says.requestInvited())).toBeVisible();
  await expect(page.getByRole('button', { name: 'Make a hole', exact: true })).toBeVisible();
});

test('the run goes along to the sandbox, which the Sandbox tab returns to after a lesson', async ({
  page,
}) => {
  const { live } = await openHome(page);
  await live.getByRole('button', { name: 'S2 in the timeline: crash it' }).click();
  await page.clock.resume();
  await page.getByRole('button', { name: 'Open the sandbox' }).click();
  const crashed = page.getByRole('button', { name: 'S2 in the timeline: restart it' });
  await expect(page.getByRole('button', { name: 'Put', exact: true })).toBeVisible();
  await expect(crashed).toBeVisible();

  await page.getByRole('link', { name: 'Course', exact: true }).click();
  const lesson = page.getByRole('link', { name: /^6\. Holes and no-ops/ });
  await expect(lesson).toBeInViewport();
  await lesson.click();
  await page.getByRole('button', { name: 'Next', exact: true }).click();
  await page.getByRole('link', { name: 'Course', exact: true }).click();
  await expect(lesson).toContainText('At slide 2');
  await page.getByRole('link', { name: 'Sandbox', exact: true }).click();
  await expect(page.getByRole('button', { name: 'Put', exact: true })).toBeVisible();
  await expect(crashed).toBeVisible();
});

test('a first visit has three buttons, and a click on a chapter plays from there', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const { visitor, live } = await openHome(page);
  const chapters = live.getByRole('list', { name: 'Chapters' });
  const current = chapters.locator('[aria-current="step"]');
  await expect(page.locator('.hero-actions .button')).toHaveText([
    'Paxos in ten minutes',
    'Try to break it',
    'Open the sandbox',
  ]);
  await expect(chapters.getByRole('button')).toHaveCount(5);
  await expect(current).toHaveText('One request');
  await expect(live).toContainText('so S1 asks all to accept a=1');
  await expect(live).not.toContainText('forgotten');
  const picture = await page.locator('.live-picture').boundingBox();

  for (const [chapter, idea] of [
    ['A hole appears', says.hole({ place: 'Instance 3' })],
    ['The log grows, and forgets', says.minMoves({ min: 1 })],
    ['A no-op fills it', says.noOpFillsHole()],
    ['A server crashes', 'S1 crashes'],
    ['One request', says.answered({ value: 'a=1' })],
  ]) {
    await visitor.button(chapter).click();
    await expect(current).toHaveText(chapter);
    await visitor.playUntil(live.locator('.live-caption', { hasText: idea }));
    await expect(current).toHaveText(chapter);
    expect(await page.locator('.live-picture').boundingBox()).toEqual(picture);
  }
});

test('the cluster rests while it is paused or out of view', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 600 });
  const { live } = await openHome(page);
  async function changesWithin(milliseconds: number) {
    const before = await live.textContent();
    await page.clock.runFor(milliseconds);
    return (await live.textContent()) !== before;
  }
  await live.getByRole('button', { name: 'Pause' }).click();
  expect(await changesWithin(5000)).toBe(false);
  await live.getByRole('button', { name: 'Play' }).click();
  expect(await changesWithin(5000)).toBe(true);
  await page.getByRole('link', { name: /^13\. / }).scrollIntoViewIfNeeded();
  await expect.poll(() => changesWithin(5000)).toBe(false);
});

test('on a large monitor, Course shows the course from its heading, and none of the film', async ({
  page,
}) => {
  await page.setViewportSize({ width: 2560, height: 1440 });
  const { live } = await openHome(page);
  const link = page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: 'Course' });
  await link.click();
  await expect(page.getByRole('heading', { name: 'The course' })).toBeInViewport({ ratio: 1 });
  await expect(live).not.toBeInViewport();
  await expect(link).toHaveAttribute('aria-current', 'page');
});

test('the first chapter explains an instance and a ballot, and later ones leave that out', async ({
  page,
}) => {
  const { live } = await openHome(page);
  const terms = live.getByText(/^An instance is .* A ballot, such as 1\.S1, is /);
  await expect(terms).toBeInViewport({ ratio: 1 });
  await live.getByRole('button', { name: 'A server crashes' }).click();
  await expect(terms).toBeHidden();
});

test('under reduced motion it starts paused', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const { live } = await openHome(page);
  await expect(live.getByRole('button', { name: 'Play' })).toBeVisible();
});

test('the header is the same on every screen, and a full-screen slide has none', async ({
  page,
}) => {
  const header = page.getByRole('banner');
  // The sandbox adds tools of its own between the links and Search.
  const getPlaces = () =>
    header
      .locator(':is(a, button):not(.header-tools *, .skip-link)')
      .evaluateAll((all) =>
        all.map((one) => [one.textContent, one.getBoundingClientRect().toJSON()]),
      );
  await page.goto('./');
  await expect(page.getByRole('button', { name: 'Start the course' })).toBeVisible();
  await page.evaluate(() => document.fonts.ready);
  const places = await getPlaces();
  for (const view of ['sandbox', 'bench', 'check', 'stage&scenario=introduction']) {
    await page.goto(`./#view=${view}`);
    await expect(header.locator('[aria-current]')).toBeVisible();
    await expect.poll(getPlaces).toEqual(places);
    for (const name of ['Search', 'Share', 'Help']) {
      await header.getByRole('button', { name }).click();
      await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
    }
  }
  await page.getByRole('button', { name: 'Present' }).click();
  await page.getByRole('menuitem', { name: 'Full screen' }).click();
  await expect(header).toBeHidden();
});
