import { COURSE_LESSONS } from '../../src/engine/scenario/course/course.ts';
import { TOUR_VERSIONS } from '../../src/engine/scenario/course/tour.ts';
import { expect, test } from '../support/test.ts';

// Every slide, question and exercise on a phone, held upright and sideways.

test.use({ contextOptions: { reducedMotion: 'reduce' }, hasTouch: true, trace: 'off' });

const MIN_LANE_GAP = 24;

/** Runs in the page: presses Next to the end of the deck, and lists what is cramped on the way. */
async function pageThrough(minLaneGap: number): Promise<{ problems: string[]; pictures: number }> {
  const all = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)];
  const getBoxes = (selector: string) => all(selector).map((one) => one.getBoundingClientRect());
  const problems: string[] = [];
  let pictures = 0;

  async function settle(): Promise<void> {
    do await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
    while (all('main').length === 0);
  }

  function isInView(selector: string, container: string): boolean {
    const [inner] = getBoxes(selector);
    const [outer] = getBoxes(container);
    return !inner || (inner.top >= outer.top - 1 && inner.bottom <= outer.bottom + 1);
  }

  function check(): void {
    const lanes = getBoxes('.timeline-lane-controls').map(({ y }) => y);
    const gap = Math.min(...lanes.slice(1).map((y, i) => y - lanes[i]));
    const found = {
      [`the lanes are ${gap.toFixed(1)} px apart`]: gap < minLaneGap,
      'the banner is out of sight': !isInView('.slide-banner', 'main'),
      'the first move is out of sight': !isInView('.exercise-rows li', '.exercise-body'),
    };
    const slide = all('.slide-dots')[0]?.ariaLabel;
    for (const [problem, isFound] of Object.entries(found))
      if (isFound) problems.push(`${slide}: ${problem}`);
    if (all('.slide-diagrams').length > 0) pictures++;
  }

  await document.fonts.ready;
  while (all('.slide-dots li:last-child [aria-current]').length === 0) {
    await settle();
    check();
    // Of diagrams that take turns, the timeline may be the hidden one.
    const [diagramSwitch] = all('.diagram-switch');
    if (diagramSwitch && all('.timeline').length === 0) {
      diagramSwitch.click();
      await settle();
      check();
    }
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown', bubbles: true }));
    await settle();
  }
  return { problems, pictures };
}

for (const viewport of [
  { width: 390, height: 664 },
  { width: 750, height: 340 },
])
  for (const { id } of [...TOUR_VERSIONS, ...COURSE_LESSONS])
    test(`at ${viewport.width}×${viewport.height} ${id} keeps its lanes apart`, async ({
      page,
    }) => {
      await page.setViewportSize(viewport);
      await page.goto(`./#view=stage&scenario=${id}`);
      await expect(page.getByRole('list', { name: /^Slide 1 of/ })).toBeVisible();
      const { problems, pictures } = await page.evaluate(pageThrough, MIN_LANE_GAP);
      expect(problems).toEqual([]);
      expect(pictures).toBeGreaterThan(5);
    });

test('a phone shows the message that carries a Done together with the table that records it', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#view=stage&scenario=course/08-garbage-collection');
  const pictures = page.locator('.slide-diagrams');
  const dots = page.locator('.slide-dots');
  for (const slide of [9, 10, 11, 13, 14, 16, 19]) {
    while (!(await dots.getAttribute('aria-label'))?.startsWith(`Slide ${slide} `))
      await page.keyboard.press('PageDown');
    await expect(pictures.locator('.timeline')).toContainText(/(with|relays)\s*Done\s*\d/);
    await expect(pictures.locator('.log')).toContainText('Done heard');
  }
});
