import { readFileSync } from 'node:fs';
import { COURSE_LESSONS, getTextsAfter } from '../../src/engine/scenario/course/course.ts';
import type { SlideText } from '../../src/engine/scenario/course/types.ts';
import { tapOnce } from '../support/tap.ts';
import { expect, test } from '../support/test.ts';
import { Visitor } from '../support/visitor.ts';

/** The buttons that each exercise's last hint describes. */
const SOLUTIONS = {
  1: [
    'Deliver prepare S1 to S2',
    'Deliver promise S2 to S1',
    'Deliver accept S1 to S2',
    'Deliver accepted S2 to S1',
  ],
  6: [
    'S3 times out',
    'Deliver prepare S3 to S2',
    'Deliver promise S2 to S3',
    'Deliver accept S3 to S2',
  ],
  8: [
    'Deliver prepare S1 to S3',
    'Deliver promise S3 to S1',
    'Deliver accept S1 to S3',
    'Deliver accepted S3 to S1',
    'Deliver decided S1 to S2',
    'Deliver decided S1 to S3',
  ],
};

const WARM_UPS = {
  'course/01-first-customer': ['Deliver decided S1 to S2', 'Deliver decided S1 to S3'],
};

const readSteps = (id: string) =>
  JSON.parse(readFileSync(`public/scenarios/${id}.json`, 'utf8')).script;

const withoutMarkup = (text: string) => text.replaceAll(/\*\*|`/g, '');

for (const [input, viewport, numbers] of [
  ['keyboard', { width: 1280, height: 720 }, [1, 8]],
  ['touch', { width: 390, height: 844 }, [6]],
] as const)
  test.describe(`by ${input}`, () => {
    test.use({
      viewport,
      hasTouch: input === 'touch',
      contextOptions: { reducedMotion: 'reduce' },
    });

    for (const number of numbers) {
      test(`lesson ${number} is completed with its questions and exercise`, async ({ page }) => {
        test.slow();
        const lesson = COURSE_LESSONS[number - 1];
        const user = new Visitor(page, input);
        const isTouch = input === 'touch';
        const next = () => (isTouch ? user.button('Next').tap() : page.keyboard.press('PageDown'));
        const caption = page.locator('.presentation-caption');

        await page.goto('./');
        await user.activate(page.getByRole('link', { name: 'Course' }));
        const entry = page.getByRole('link', { name: new RegExp(`^${number}\\. `) });
        await user.activate(entry);
        await expect(
          page.getByRole('main').getByText(`Lesson ${number} of ${COURSE_LESSONS.length}`),
        ).toBeVisible();

        async function passTexts(texts: readonly SlideText[]): Promise<void> {
          for (const { heading } of texts) {
            await next();
            await expect(page.getByRole('heading', { name: heading })).toBeVisible();
          }
        }

        await passTexts(lesson.textFirst ?? []);
        for (const id of lesson.scenarios) {
          for (const { say, ask } of readSteps(id)) {
            if (!say && !ask) continue;
            await next();
            await expect(caption).toHaveText(withoutMarkup(say?.text ?? ask.question));
            if (!ask) continue;
            const option = page.getByRole('region', { name: /^Options/ }).getByRole('button');
            if (isTouch) await option.nth(ask.answer).tap();
            else await page.keyboard.press('abc'[ask.answer]);
            await expect(user.panel('Answer')).toContainText(/^Right/);
          }

          const exercise = user.panel('Exercise');
          const actions = id.endsWith('-exercise') ? SOLUTIONS[number] : (WARM_UPS[id] ?? []);
          for (const action of actions) {
            const button = exercise.getByRole('button', { name: new RegExp(`^${action}`) });
            await (input === 'touch' ? tapOnce(button) : user.activate(button));
          }
          if (actions.length > 0)
            await expect(page.getByRole('region', { name: 'Verdict' })).toContainText(
              id in WARM_UPS ? 'Solved' : 'as few as the best known solution',
            );

          await passTexts(getTextsAfter(lesson, id));
        }
        await next();
        await expect(page.getByRole('heading', { name: 'Recap' })).toBeVisible();
        await user.activate(page.getByRole('link', { name: 'Course' }));
        await expect(entry).toContainText(/solved/i);
      });
    }
  });
