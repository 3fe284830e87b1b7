import type { Page } from '@playwright/test';
import { expect, test } from '../support/test.ts';

// A lesson as presented in a lecture hall: with a clicker, a blank screen, a jump to a slide number
// and a what-if about a lost message.

// Tracing every key press takes longer than the presses.
test.use({ contextOptions: { reducedMotion: 'reduce' }, trace: 'off' });

test('a lesson shows the same slides forwards, backwards, after a jump and after a what-if', async ({
  page,
}) => {
  await page.goto('./#view=stage&scenario=multi/duel-wait');
  const dots = page.getByRole('button', { name: /^Slide \d+$/ });
  await expect(dots.first()).toBeVisible();
  const slides = await dots.count();
  const press = async (keys: string, slide: number) => {
    for (const key of keys.split(' ')) await page.keyboard.press(key);
    await expect(page.getByRole('list', { name: `Slide ${slide} of ${slides}` })).toBeVisible();
    return seen(page);
  };

  const screens = [await seen(page)];
  for (let slide = 2; slide <= slides; slide++) screens.push(await press('PageDown', slide));
  expect(screens.at(-1)).toContain('no election since');
  expect(new Set(screens).size).toBe(slides);
  for (let slide = slides - 1; slide >= 1; slide--)
    expect(await press('PageUp', slide)).toBe(screens[slide - 1]);

  // The key that ends the blank screen does nothing else.
  expect(await press('b PageDown', 1)).toBe(screens[0]);
  const fifth = Math.min(5, slides);
  expect(await press(`${fifth} Enter`, fifth)).toBe(screens[fifth - 1]);

  expect(await press('2 Enter', 2)).toBe(screens[1]);
  await page
    .getByRole('button', { name: /^prepare 1\.S3, S3 to S2/ })
    .first()
    .click();
  // A resting pointer would open the label under it.
  await page.mouse.move(0, 0);
  const caption = page.locator('.slide-words');
  await expect(caption).toContainText(/^What if .* is lost\?/);
  const first = await seen(page);
  await page.keyboard.press('PageDown');
  await expect.poll(() => seen(page)).not.toBe(first);
  await page.keyboard.press('PageUp');
  await expect.poll(() => seen(page)).toBe(first);
  expect(await press('PageUp', 2)).toBe(screens[1]);
});

/** All visible text: caption, servers, messages and log. */
const seen = (page: Page): Promise<string> =>
  page.evaluate(() =>
    [...document.querySelectorAll<HTMLElement>('.slide-heading, main')]
      // biome-ignore lint/performance/useDomNodeTextContent: Only rendered text counts here.
      .map(({ innerText }) => innerText)
      .join('\n'),
  );
