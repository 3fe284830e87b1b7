import type { Page } from '@playwright/test';
import { expect, test } from './test';

// Stories as they are given in a lecture hall: on the stage, with a clicker, a blank, a jump to a beat by its number, and
// somebody who asks what would be if that message were lost.

// To record every key takes longer than to press them.
test.use({ contextOptions: { reducedMotion: 'reduce' }, trace: 'off' });

/** Each with what is asked about, the beat at which it is, and the story's last words. */
const STORIES: readonly (readonly [id: string, about: RegExp, beat: number, last: RegExp])[] = [
  ['hole-takeover', /^accept .*S1 to S2, slot 1: lose it/, 3, /^And A\?/],
  ['late-rejections', /^promise .*S1 to S5: lose it/, 3, /what is chosen stays/],
  ['late-rejections-wrong', /^refusal .*S2 to S4.*: lose it/, 6, /the end of agreement/],
  ['duel-retry', /^prepare .*S3 to S2: lose it/, 2, /a livelock/],
  ['duel-wait', /^prepare .*S3 to S2: lose it/, 2, /asked to lead since/],
  ['duel-backoff', /^prepare .*S3 to S2: lose it/, 2, /costs less/],
  ['clearing-3', /^decided .*: lose it/, 4, /nobody will ask for/],
  // Heartbeats alone are under way there.
  ['clearing-5', /^S1: crash it/, 6, /grown for ever/],
];

for (const [id, about, asked, last] of STORIES) {
  test(`${id} is given with a clicker`, async ({ page }) => {
    await page.goto(`./#view=stage&scenario=multi/${id}`);
    const dots = page.getByRole('button', { name: /^Beat \d+$/ });
    await expect(dots.first()).toBeVisible();
    const beats = await dots.count();
    const press = async (keys: string, beat: number) => {
      for (const key of keys.split(' ')) await page.keyboard.press(key);
      await expect(page.getByRole('list', { name: `Beat ${beat} of ${beats}` })).toBeVisible();
      return seen(page);
    };

    const told = [await seen(page)];
    for (let beat = 2; beat <= beats; beat++) told.push(await press('PageDown', beat));
    expect(told.at(-1)).toMatch(last);
    expect(new Set(told).size).toBe(beats);
    for (let beat = beats - 1; beat >= 1; beat--)
      expect(await press('PageUp', beat)).toBe(told[beat - 1]);

    // The key that brings the picture back does nothing else.
    expect(await press('b PageDown', 1)).toBe(told[0]);
    const fifth = Math.min(5, beats);
    expect(await press(`${fifth} Enter`, fifth)).toBe(told[fifth - 1]);

    expect(await press(`${asked} Enter`, asked)).toBe(told[asked - 1]);
    await page.getByRole('button', { name: about }).first().click();
    const caption = page.getByRole('status').first();
    await expect(caption).toContainText(/^What if .* (is lost|crashes)\?/);
    const first = await seen(page);
    await page.keyboard.press('PageDown');
    await expect.poll(() => seen(page)).not.toBe(first);
    await page.keyboard.press('PageUp');
    await expect.poll(() => seen(page)).toBe(first);
    expect(await press('PageUp', asked)).toBe(told[asked - 1]);
  });
}

/** All that can be read: the sentence, the servers, the messages, the log. */
const seen = (page: Page): Promise<string> =>
  page.evaluate(() =>
    [...document.querySelectorAll<HTMLElement>('.st-caption, main')]
      .map(({ innerText }) => innerText)
      .join('\n'),
  );
