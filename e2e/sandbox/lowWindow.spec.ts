import { COURSE_LESSONS } from '../../src/engine/scenario/course/course.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** Runs in the page: presses Next to the end of the lesson, and lists what is cut off on the way. */
async function pageThrough(): Promise<{ problems: string[]; measured: number }> {
  const all = (selector: string) => [...document.querySelectorAll(selector)];
  const problems = new Set<string>();
  let measured = 0;
  function checkInside(selector: string, container: string): void {
    for (const element of all(`${container} :is(${selector})`)) {
      const inner = element.getBoundingClientRect();
      const outer = element.closest(container).getBoundingClientRect();
      if (inner.width <= 1) continue;
      measured++;
      const excess = Math.max(
        outer.top - inner.top,
        inner.bottom - outer.bottom,
        outer.left - inner.left,
        inner.right - outer.right,
      );
      if (excess > 1)
        problems.add(
          `${all('.slide-dots')[0]?.ariaLabel}: “${element.textContent}” leaves ${container}`,
        );
    }
  }
  await document.fonts.ready;
  while (all('.slide-dots li:last-child [aria-current]').length === 0) {
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown', bubbles: true }));
    // A diagram is drawn again once it has been measured, which on a busy machine takes some frames.
    let before: string | undefined;
    do {
      before = all('main')[0]?.innerHTML;
      await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
    } while (before === undefined || before !== all('main')[0]?.innerHTML);
    checkInside('.log-value, .log-status', '.log-cell');
    checkInside('.value-chip, small', '.votes-cell');
    checkInside('.timeline-name', '.timeline');
    checkInside('.log-column, .log-cell', '.timeline-with-log');
    checkInside('.presentation-caption, .question-option', '.slide-heading');
    checkInside('.presentation-next', '.app');
    // With more lanes, or below a question, the slide may scroll.
    if (all('.timeline-name').length <= 5 && all('.question-option').length === 0)
      checkInside('.timeline-name', '.slide-body');
  }
  return { problems: [...problems], measured };
}

for (const [lesson, width, height] of [
  [3, 640, 360],
  [5, 844, 390],
  [12, 640, 360],
])
  test(`at ${width}×${height} lesson ${lesson} keeps its lanes and cells whole`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await page.goto(`./#view=stage&scenario=${COURSE_LESSONS[lesson - 1].scenarios[0]}`);
    await expect(page.getByRole('button', { name: 'Next', exact: true })).toBeEnabled();
    const { problems, measured } = await page.evaluate(pageThrough);
    expect(problems).toEqual([]);
    expect(measured).toBeGreaterThan(80);
  });
