import type { Locator, Page } from '@playwright/test';
import { Paxoscope } from '../support/paxoscope.ts';
import { type FrameClock, installFrameClock } from '../support/slideFrames.ts';
import { expect, test } from '../support/test.ts';

const banner = (page: Page): Locator => page.locator('.presentation .slide-banner');
const slide = (page: Page, number: number): Locator =>
  page.getByRole('list', { name: new RegExp(`^Slide ${number} of`) });
const HARM = 'Safety violated. Two values: Ann and Bob.';

/** Opens the slide of lesson 1 after which the seat is sold twice. */
async function openBeforeHarm(page: Page): Promise<void> {
  await page.goto('./#view=stage&scenario=course/01-first-customer');
  await page.getByRole('button', { name: 'Slide 5', exact: true }).click();
  await expect(page.locator('.presentation-caption')).toContainText('The same idea');
}

test.describe('without motion', () => {
  test.use({ contextOptions: { reducedMotion: 'reduce' } });

  for (const viewport of [
    { width: 1280, height: 720 },
    { width: 390, height: 844 },
  ])
    test(`at ${viewport.width} px the banner appears below the diagrams, and moves nothing`, async ({
      page,
    }) => {
      await page.setViewportSize(viewport);
      await openBeforeHarm(page);
      const diagrams = page.locator('.presentation .slide-diagrams');
      const before = await diagrams.boundingBox();
      await expect(banner(page)).toHaveCount(0);
      await page.keyboard.press('PageDown');
      await page.keyboard.press('PageDown');
      await expect(banner(page)).toHaveText(HARM);
      await expect(banner(page)).toBeInViewport({ ratio: 1 });
      expect(await diagrams.boundingBox()).toEqual(before);
      const place = await banner(page).boundingBox();
      expect(place.y).toBeGreaterThanOrEqual(before.y + before.height);
      await page.keyboard.press('l');
      await expect(page.getByRole('region', { name: 'Timeline' })).toBeVisible();
      expect(await banner(page).boundingBox()).toEqual(place);
    });

  test('on a small phone, diagrams that do not fit together take turns', async ({ page }) => {
    const scope = new Paxoscope(page);
    await page.setViewportSize({ width: 360, height: 560 });
    await page.goto('./#view=stage&scenario=ten-minutes&slide=28');
    await expect(scope.panel('Log')).toBeInViewport({ ratio: 1 });
    await expect(scope.panel('Timeline')).toBeHidden();
    await scope.button('Show timeline').click();
    await expect(scope.panel('Timeline')).toBeInViewport({ ratio: 1 });
    await expect(scope.panel('Log')).toBeHidden();
    await page.setViewportSize({ width: 390, height: 844 });
    for (const name of ['Timeline', 'Log'])
      await expect(scope.panel(name)).toBeInViewport({ ratio: 1 });
    await expect(scope.button('Show log')).toBeHidden();
  });

  test('the banner is also in the overview, the handout and the editor', async ({ page }) => {
    await openBeforeHarm(page);
    await page.getByRole('button', { name: 'Slide 6', exact: true }).click();
    await page.keyboard.press('t');
    await expect(page.getByRole('dialog').locator('.slide-banner').first()).toHaveText(HARM);
    await page.evaluate(() => window.dispatchEvent(new Event('beforeprint')));
    await expect(page.locator('.handout .slide-banner').first()).toHaveText(HARM);
    await page.keyboard.press('Escape');
    await new Paxoscope(page).choose('Present', 'Edit these slides');
    await expect(page.locator('.editor-slide .slide-banner')).toHaveText(HARM);
  });

  test('a value in a caption has the colour that it has in the diagram', async ({ page }) => {
    await openBeforeHarm(page);
    const chip = (area: string) => page.locator(`${area} .value-chip`, { hasText: 'Ann' }).first();
    // A vote is only outlined, so a probe inside its chip shows the fill of that value.
    const colour = await chip('.slide-diagrams').evaluate((one) => {
      const probe = one.appendChild(document.createElement('i'));
      probe.style.background = 'var(--value-fill)';
      return getComputedStyle(probe).backgroundColor;
    });
    await expect(chip('.presentation-caption')).toHaveCSS('background-color', colour);
  });

  test('in full screen, buttons and the hint wait for the pointer or the focus', async ({
    page,
  }) => {
    const scope = new Paxoscope(page);
    const controls = [
      scope.button('Next'),
      page.locator('.presentation-tools'),
      page.locator('.presentation-hint'),
    ];
    async function expectOpacity(opacity: string): Promise<void> {
      for (const control of controls) await expect(control).toHaveCSS('opacity', opacity);
    }
    await page.clock.install();
    await page.goto('./#view=stage&scenario=introduction');
    await expect(slide(page, 1)).toBeVisible();
    await expectOpacity('1');
    await scope.choose('Present', 'Full screen');
    await expect(page.locator('.app-header')).toBeHidden();
    await scope.stopClock();
    await page.clock.runFor(3000);
    await expectOpacity('0');
    await page.keyboard.press('PageDown');
    await page.clock.runFor(100);
    await expect(slide(page, 2)).toBeVisible();
    await expectOpacity('0');

    await page.mouse.move(600, 20);
    await page.clock.runFor(2000);
    await expectOpacity('1');
    await page.clock.runFor(1000);
    await expectOpacity('0');

    await scope.button('Back').focus();
    await page.keyboard.press('Tab');
    await expectOpacity('1');
  });

  test.describe('on a touch screen', () => {
    test.use({ viewport: { width: 1024, height: 768 }, hasTouch: true, isMobile: true });

    test('the buttons stay in full screen', async ({ page }) => {
      const scope = new Paxoscope(page);
      await page.clock.install();
      await page.goto('./#view=stage&scenario=introduction');
      await scope.choose('Present', 'Full screen');
      await expect(page.locator('.app-header')).toBeHidden();
      await page.clock.runFor(3000);
      await expect(page.locator('.presentation-controls')).toHaveAttribute('data-idle', 'true');
      expect(await scope.button('Next').evaluate((one) => one.getAnimations().length)).toBe(0);
      await expect(scope.button('Next')).toHaveCSS('opacity', '1');
      await scope.button('Next').tap();
      await expect(slide(page, 2)).toBeVisible();
    });
  });
});

test('a frame of a transition changes only the tokens and the lights', async ({ page }) => {
  const advance = (ms: number) => page.evaluate(`advanceFrame(${ms})`);
  await page.addInitScript(installFrameClock);
  await page.goto('./#view=stage&scenario=course/05-replicated-log');
  await page.getByRole('button', { name: 'Slide 4', exact: true }).click();
  await expect(
    page.locator('.slide-diagrams:not([aria-busy]) .timeline-arrow').first(),
  ).toBeAttached();
  await advance(0);
  await page.keyboard.press('PageDown');
  await advance(0);
  await advance(700);
  // Cells light up only while messages leave.
  for (let ms = 0; ms < 1000 && (await page.locator('.slide-glow').count()) === 0; ms += 50)
    await advance(50);
  // The light fades slowly at first.
  await advance(80);
  await expect(page.locator('.slide-glow').first()).toBeAttached();
  const restyled = await page.locator('.slide-diagrams').evaluate((diagrams) => {
    const observer = new MutationObserver(() => {});
    observer.observe(diagrams, {
      subtree: true,
      attributeFilter: ['style', 'transform', 'points'],
    });
    (window as unknown as FrameClock).advanceFrame(16);
    const elements = new Set(observer.takeRecords().map(({ target }) => target as Element));
    return [...elements].map((element) => element.classList[0]);
  });
  expect(restyled).toContain('slide-glow');
  expect(restyled).not.toContain('slide-diagrams');
  const inTimeline = restyled.filter((name) => name?.startsWith('timeline'));
  expect(new Set(inTimeline)).toEqual(new Set(['timeline-token', 'timeline-trail']));
});

test('in a transition, the banner waits for its event', async ({ page }) => {
  const advance = (ms: number) => page.evaluate(`advanceFrame(${ms})`);
  await page.addInitScript(installFrameClock);
  await page.goto('./#view=stage&scenario=course/02-two-phases');
  await page.getByRole('button', { name: 'Slide 4', exact: true }).click();
  await expect(banner(page)).toContainText('Rule broken');
  await page.keyboard.press('PageDown');
  await expect(page.locator('button.question-option').first()).toBeVisible();
  await expect(page.locator('.slide-diagrams[aria-busy]')).toHaveCount(0);
  await advance(0);
  await page.keyboard.press('PageDown');
  await advance(0);
  await advance(200);
  await expect(slide(page, 5)).toBeVisible();
  await expect(banner(page)).toContainText('Rule broken');
  await advance(2000);
  await expect(banner(page)).toContainText('Safety violated');
});

test('a label that stays is never hidden, and slides from its old place', async ({ page }) => {
  const advance = (ms: number) => page.evaluate(`advanceFrame(${ms})`);
  const label = page.locator('.slide-diagrams .timeline-label', { hasText: 'crashed' });
  await page.addInitScript(installFrameClock);
  await page.goto('./#view=stage&scenario=course/06-holes-no-op');
  await page.getByRole('button', { name: 'Slide 10', exact: true }).click();
  await expect(page.locator('.presentation-caption')).toContainText('S3 may propose its own');
  await expect(page.locator('.slide-diagrams[aria-busy]')).toHaveCount(0);
  const before = await label.boundingBox();
  await advance(0);
  await page.keyboard.press('PageDown');
  await advance(0);
  await expect(page.locator('[data-moving]')).toBeAttached();
  await expect(label).toHaveCSS('opacity', '1');
  expect((await label.boundingBox()).x).toBeCloseTo(before.x, 0);
  await advance(2000);
  await expect(page.locator('[data-moving]')).toHaveCount(0);
  await expect(label).toBeVisible();
});

test('messages set out at once, even if undrawn events follow their send', async ({ page }) => {
  const advance = (ms: number) => page.evaluate(`advanceFrame(${ms})`);
  // The old leader's slow accept is pale, and stays where it is.
  const trails = page.locator(
    '.slide-diagrams .timeline-trail[data-tone="phase-2"]:not([data-pale])',
  );
  const getLength = () =>
    trails.evaluateAll((all: SVGPolylineElement[]) =>
      Math.max(...all.map((trail) => trail.getTotalLength())),
    );
  await page.addInitScript(installFrameClock);
  await page.goto('./#view=stage&scenario=course/10-takeover-no-op');
  await page.getByRole('button', { name: 'Slide 6', exact: true }).click();
  await page.keyboard.press('PageDown');
  await expect(page.locator('button.question-option').first()).toBeVisible();
  await expect(page.locator('.slide-diagrams[aria-busy]')).toHaveCount(0);
  await advance(0);
  await page.keyboard.press('PageDown');
  await advance(0);
  await advance(750);
  await expect(page.locator('.presentation-caption')).toContainText('S3 proposes a no-op');
  const length = await getLength();
  await advance(500);
  expect(await getLength()).toBeGreaterThan(length + 20);
});
