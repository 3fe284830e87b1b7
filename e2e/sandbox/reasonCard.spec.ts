import type { Page } from '@playwright/test';
import { boxesOverlap } from '../../src/lib/geometry.ts';
import { expect, test } from '../support/test.ts';
import { Visitor } from '../support/visitor.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const card = (page: Page) => page.locator('.reason-card');
const accept = (page: Page) => page.getByRole('button', { name: /^accept .*S1 to S2/ });

async function put(page: Page, input): Promise<Visitor> {
  const user = new Visitor(page, input);
  await page.goto('./#view=sandbox');
  await user.button('Put').click();
  await expect(user.button('Pause')).toBeVisible();
  await user.toEnd();
  return user;
}

test('Escape closes a card, and only the next one ends the presentation', async ({ page }) => {
  const user = await put(page, 'mouse');
  await user.button('Present').click();
  await expect(user.button('Exit')).toBeVisible();
  for (const subject of [user.cell(/^S1, instance 0/), accept(page)]) {
    await subject.hover();
    await expect(card(page)).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(card(page)).toBeHidden();
    await expect(user.button('Exit')).toBeVisible();
  }
  await page.keyboard.press('Escape');
  await expect(user.button('Exit')).toBeHidden();
});

test('a card stands clear of its subject, and lasts as long as the focus', async ({ page }) => {
  const user = await put(page, 'mouse');
  await page.keyboard.press('Tab');
  for (const subject of [user.cell(/^S1, instance 0/), accept(page)]) {
    await subject.focus();
    await page.mouse.move(2, 2);
    await page.keyboard.press('Shift');
    await expect(card(page)).toBeVisible();
    expect(boxesOverlap(await card(page).boundingBox(), await subject.boundingBox(), 0)).toBe(
      false,
    );
    await subject.blur();
    await expect(card(page)).toBeHidden();
  }
});

test('a card stays while the mouse moves onto it, and gives way to what the mouse rests on', async ({
  page,
}) => {
  await page.clock.install();
  const user = await put(page, 'mouse');
  await user.stopClock();
  for (const subject of [accept(page), user.cell(/^S1, instance 0/)]) {
    await page.mouse.move(2, 2);
    await expect(card(page)).toBeHidden();
    await subject.hover();
    await expect(card(page)).toBeAttached();
    await page.clock.runFor(200);
    await expect(card(page)).toBeVisible();
    await expect(card(page)).toHaveCSS('opacity', '1');
    const text = await card(page).textContent();
    const box = await card(page).boundingBox();
    await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2, { steps: 12 });
    await expect(card(page)).toHaveText(text);
  }
  await user.cell(/^S2, instance 0/).hover();
  await page.clock.runFor(1000);
  await expect(card(page)).toContainText(/^S2/);
});

test('a card gives way to a notice that it would cover, and then returns', async ({ page }) => {
  await page.setViewportSize({ width: 640, height: 360 });
  await page.goto('./#view=sandbox');
  await page.getByRole('button', { name: 'Put' }).click();
  await page.keyboard.press('End');
  await accept(page).focus();
  await expect(card(page)).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('button', { name: 'Undo this' })).toBeVisible();
  await expect(card(page)).toContainText('dropped');
  await expect(card(page)).toHaveAttribute('hidden');
  await page.getByRole('button', { name: 'Hide this notice' }).dispatchEvent('click');
  await expect(card(page)).toBeVisible();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  async function tapLabel(page: Page, text: string): Promise<void> {
    const label = page.locator('.click-label:visible', { hasText: text });
    const { x, y, width, height } = await label.boundingBox();
    await page.touchscreen.tap(x + width / 2, y + height / 2);
  }

  test('a tap on the middle of a label does what it says', async ({ page }) => {
    const user = await put(page, 'touch');
    // The targets of neighbouring arrows overlap, and the page itself picks the nearest.
    await accept(page).tap({ force: true });
    await tapLabel(page, 'drop it');
    await expect(accept(page).first()).toHaveAccessibleName(/dropped/);
    await user.lane('S3').tap();
    await tapLabel(page, 'crash it');
    await user.lane('S3', 'restart').tap();
    await tapLabel(page, 'restart');
    await expect(user.lane('S3')).toBeVisible();
  });

  test('the card leaves the timeline in view while a drop waits for its second tap', async ({
    page,
  }) => {
    await put(page, 'touch');
    await accept(page).tap({ force: true });
    const card = page.locator('.reason-card');
    await expect(card).toBeInViewport({ ratio: 1 });
    const { y, height } = await card.boundingBox();
    const timeline = await page.locator('.timeline > svg').boundingBox();
    expect(y + height).toBeLessThanOrEqual(timeline.y);
  });

  test('Home asks for a tap, and not for a click', async ({ page }) => {
    await page.goto('./#view=home');
    await expect(page.getByText(/Tap an arrow to drop a message/)).toBeVisible();
  });

  test('a tap on the label of a slide’s server does what it says', async ({ page }) => {
    await page.goto('./#view=stage&scenario=course/03-slow-promise');
    await page.getByRole('button', { name: 'S2: crash it' }).tap();
    await tapLabel(page, 'crash it');
    await expect(page.getByRole('button', { name: /^S2: restart/ })).toBeVisible();
  });
});
