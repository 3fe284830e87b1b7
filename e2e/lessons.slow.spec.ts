import { Lesson } from './lesson';
import { describeFirstDifference } from './paxoscope';
import { expect, test } from './test';

// The Multi-Paxos lessons, presented with only PageDown and PageUp.

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const LESSONS: readonly (readonly [id: string, beats: number, last: RegExp])[] = [
  ['multi/hole-takeover', 12, /^And A\?/],
  ['multi/hole-slides', 15, /^13 of 13/],
  ['multi/late-rejections', 10, /what is chosen stays/],
];

for (const [id, slides, last] of LESSONS) {
  test(`${id} steps forwards and backwards`, async ({ page }) => {
    test.slow();
    const lesson = new Lesson(page);
    await lesson.scope.openPaused(id);
    await expect(lesson.place).toContainText(`Slide 1 of ${slides}`);
    const forwards = [await lesson.seen()];
    for (let slide = 2; slide <= slides; slide++) {
      await lesson.press('PageDown', slide, slides);
      forwards.push(await lesson.seen());
    }
    expect(forwards.at(-1)?.said).toMatch(last);
    expect(new Set(forwards.map(({ said }) => said)).size).toBe(slides);
    for (let slide = slides - 1; slide >= 1; slide--) {
      await lesson.press('PageUp', slide, slides);
      const { said, picture } = await lesson.seen();
      expect(said).toBe(forwards[slide - 1]?.said);
      expect(
        describeFirstDifference(picture, forwards[slide - 1]?.picture ?? ''),
        `slide ${slide}`,
      ).toBe('');
    }
  });
}

test('the lesson with a bug: one slot, two decisions', async ({ page }) => {
  test.slow();
  const lesson = new Lesson(page);
  const { scope } = lesson;
  await scope.openPaused('multi/late-rejections-wrong');
  for (let slide = 2; slide <= 8; slide++) await lesson.press('PageDown', slide, 10);
  await expect(lesson.caption).toContainText('not chosen');
  await expect(scope.cell('S4, slot 1, decided: A')).toBeVisible();
  await expect(scope.cell('S2, slot 1, empty')).toBeVisible();
  for (let slide = 9; slide <= 10; slide++) await lesson.press('PageDown', slide, 10);
  await expect(scope.cell('S3, slot 1, decided: B')).toBeVisible();
  await expect(scope.cell('S4, slot 1, decided: A')).toBeVisible();
});
