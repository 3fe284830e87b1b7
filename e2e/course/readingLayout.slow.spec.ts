import type { Page } from '@playwright/test';
import { COURSE_LESSONS } from '../../src/engine/scenario/course/course.ts';
import { TOUR_ID } from '../../src/engine/scenario/course/tour.ts';
import { chooseLargeSlides } from '../support/largeSlides.ts';
import { findMissing, type SlideStop, walkDeck } from '../support/slideStops.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' }, serviceWorkers: 'block', trace: 'off' });

const WINDOWS = [
  { width: 1280, height: 720, minTextSize: 14 },
  { width: 1366, height: 650, minTextSize: 13 },
];

async function readDeck(page: Page, id: string, layout: string): Promise<SlideStop[]> {
  await page.goto(`./#view=stage&scenario=${id}`);
  await expect(page.locator('.presentation')).toHaveAttribute('data-layout', layout);
  return page.evaluate(walkDeck);
}

for (const id of [TOUR_ID, ...COURSE_LESSONS.map((lesson) => lesson.id)])
  for (const { minTextSize, ...size } of WINDOWS)
    test(`at ${size.width}×${size.height}, a reader of ${id} sees all that a class does`, async ({
      page,
      browser,
    }) => {
      await page.setViewportSize(size);
      const hall = await browser.newPage({ viewport: size });
      await chooseLargeSlides(hall);
      const [reading, lecture] = await Promise.all([
        readDeck(page, id, 'reading'),
        readDeck(hall, id, 'lecture'),
      ]);
      await hall.close();

      expect(reading.map(({ name }) => name)).toEqual(lecture.map(({ name }) => name));
      expect(lecture.flatMap(({ drawn }) => drawn).length).toBeGreaterThan(200);
      const problems = reading.flatMap((stop, i) => {
        const { name, drawn, cutOff, textSizes, captionSize } = stop;
        const wrongSizes = textSizes.filter((one) => one < minTextSize || one >= captionSize);
        return [
          ...findMissing(lecture[i].drawn, drawn).map((item) => `${name} lacks ${item}`),
          ...cutOff.map((part) => `${name} cuts off ${part}`),
          ...wrongSizes.map((one) => `${name} has text of ${one} px`),
        ];
      });
      expect(problems).toEqual([]);
    });
