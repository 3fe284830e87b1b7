import type { Locator, Page } from '@playwright/test';
import { expectAccessible } from '../support/axe.ts';
import { expect, test } from '../support/test.ts';

/** Page object for the presentation. */
class Presentation {
  readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  async open(hash = 'view=stage&scenario=introduction'): Promise<void> {
    await this.page.goto(`./#${hash}`);
    await expect(this.slide(1)).toBeVisible();
  }

  /** Matches when the lesson is at this slide. */
  slide(number: number): Locator {
    return this.page.getByRole('list', { name: `Slide ${number} of 8` });
  }

  get caption(): Locator {
    return this.page.locator('.presentation-caption');
  }

  button(name: string | RegExp): Locator {
    return this.page.getByRole('button', { name, exact: true });
  }

  server(name: string): Locator {
    return this.page.getByRole('group', { name });
  }

  message(name: string): Locator {
    return this.page.getByRole('img', { name, exact: true });
  }

  get messages(): Locator {
    return this.page.getByRole('region', { name: 'Cluster' }).getByRole('img');
  }
}

const ONE_ASKS = ['prepare 1.S1, S1 to S2', 'prepare 1.S1, S1 to S3'];

/** Steps through the introduction, checking that each caption matches what is shown. */
async function follow(presentation: Presentation, press: () => Promise<void>): Promise<void> {
  /** A press during an animation would only finish the animation. */
  async function next(): Promise<void> {
    const cluster = presentation.page.getByRole('region', { name: 'Cluster' });
    await expect(cluster).not.toHaveAttribute('aria-busy', 'true');
    await press();
  }

  await expect(presentation.caption).toContainText('S1 would like it to be apple');
  await expect(presentation.messages).toHaveCount(0);

  await next();
  await expect(presentation.caption).toContainText('asks for a promise');
  for (const name of ONE_ASKS) await expect(presentation.message(name)).toBeVisible();

  await next();
  await expect(presentation.caption).toHaveText('The message to S3 is lost. What can S1 do?');
  await expect(presentation.button(/Nothing, until S3/)).toHaveAttribute('aria-pressed', 'false');

  await next();
  await expect(presentation.caption).toContainText('Two of three have promised');
  await expect(presentation.server('S2, up')).toContainText('promised1.S1');
  await expect(presentation.server('S3, up')).toContainText('promised–');
  const answer = presentation.page.getByRole('region', { name: 'Answer' });
  await expect(answer).toContainText('that makes two of three, a majority');
  await expect(answer.getByLabel('Right:')).toBeVisible();

  await next();
  await expect(presentation.caption).toContainText('apple is chosen', { ignoreCase: true });
  for (const name of ['S1, up', 'S2, up'])
    await expect(presentation.server(name)).toContainText('accepted1.S1apple');
  await expect(answer).toBeHidden();

  await next();
  await expect(presentation.caption).toContainText('S1 crashes');
  await expect(presentation.server('S1, crashed')).toBeVisible();
  await expect(presentation.message('prepare 1.S3, S3 to S2')).toBeVisible();

  await next();
  await expect(presentation.caption).toContainText('S2 promises, and adds');
  await expect(presentation.message('promise 1.S3, S2 to S3')).toContainText('apple');

  await next();
  await expect(presentation.caption).toContainText('S3 must drop its own wish');
  await expect(presentation.message('accept 1.S3, S3 to S2')).toContainText('apple');

  await next();
  await expect(presentation.caption).toContainText('S3 has its majority');
  await expect(presentation.server('S3, up')).toContainText('decidedapple');
  await expect(presentation.button('All lessons')).toBeVisible();
}

test('one key steps through the introduction, and the diagrams match the captions', async ({
  page,
}) => {
  const presentation = new Presentation(page);
  await presentation.open();
  await follow(presentation, () => page.keyboard.press('ArrowRight'));
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('the introduction advances by tapping', async ({ page }) => {
    const presentation = new Presentation(page);
    await presentation.open();
    await follow(presentation, () => presentation.button('Next').tap());
  });

  test('the first tap previews an action, and the second performs it', async ({ page }) => {
    const presentation = new Presentation(page);
    await presentation.open();
    await presentation.button('S2: crash it').tap();
    await expect(presentation.button('S2: crash it').getByText('crash it')).toBeVisible();
    await expect(presentation.server('S2, up')).toBeVisible();
    await presentation.button('S2: crash it').tap();
    await expect(presentation.server('S2, crashed')).toBeVisible();
    await presentation.button('Back to the lesson').tap();
    await expect(presentation.server('S2, up')).toBeVisible();
  });
});

test('a lesson is presented with clicker keys, a blank screen, a jump and a what-if', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const presentation = new Presentation(page);
  await presentation.open();
  for (const key of ['PageDown', 'PageDown', 'b', 'PageDown']) await page.keyboard.press(key);
  const chosen = page.getByRole('region', { name: 'Answer' }).getByRole('listitem');
  await expect(chosen.filter({ hasText: '(your answer)' })).toContainText('Go on, once S2');
  await page.keyboard.press('PageUp');
  await expect(presentation.caption).toContainText('What can S1 do?');

  await page.keyboard.press('.');
  const blank = presentation.button('Blank screen: show the slide again');
  await expect(blank).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(blank).toBeHidden();
  await expect(presentation.caption).toContainText('What can S1 do?');

  await page.keyboard.press('g');
  await page.keyboard.type('5');
  await page.keyboard.press('Enter');
  await expect(presentation.slide(5)).toBeVisible();
  await expect(presentation.caption).toContainText('S1 crashes');

  const lost = 'prepare 1.S3, S3 to S2';
  await presentation.button(`${lost}: drop it`).click();
  await expect(presentation.caption).toContainText('What if the prepare from S3 to S2 is lost?');
  await expect(presentation.message(lost)).toBeHidden();
  await page.keyboard.press('PageDown');
  await expect(presentation.message('prepare 2.S3, S3 to S2')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(presentation.slide(5)).toBeVisible();
  await expect(presentation.message(lost)).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(presentation.caption).toContainText('S2 promises, and adds');
});

test('stray keys and clicks change nothing', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const presentation = new Presentation(page);
  await presentation.open();
  await page.keyboard.press('PageDown');
  await presentation.caption.click();
  for (const key of ['Escape', 'Enter', 'x', 'd', 'Delete', 'u']) await page.keyboard.press(key);
  await expect(presentation.slide(2)).toBeVisible();
  await expect(presentation.messages).toHaveCount(2);
  await presentation.button('S2: crash it').focus();
  await page.keyboard.press('Space');
  await expect(presentation.caption).toContainText('What can S1 do?');
  await expect(presentation.server('S2, up')).toBeVisible();
});

test('presentation and sandbox show the same snapshot, also after a reload', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const presentation = new Presentation(page);
  await presentation.open();
  await page.keyboard.press('g');
  await page.keyboard.type('4');
  await page.keyboard.press('Enter');
  await expect(presentation.slide(4)).toBeVisible();
  await page.keyboard.press('v');
  await expect(page.getByText('Slide 4 of 8')).toBeVisible();
  await presentation.button('Present').click();
  await expect(presentation.slide(4)).toBeVisible();
  await page.waitForFunction(() => sessionStorage.getItem('paxoscope.session') !== null);
  await page.reload();
  await expect(presentation.slide(4)).toBeVisible();
  await expect(presentation.caption).toContainText('apple is chosen', { ignoreCase: true });
});

test('axe finds nothing at a question, an answer and a detour', async ({ page }) => {
  test.slow();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const presentation = new Presentation(page);
  await presentation.open('view=stage&scenario=introduction');
  const steps = [
    () => page.keyboard.press('PageDown').then(() => page.keyboard.press('PageDown')),
    () => page.keyboard.press('PageDown'),
    () => presentation.button('S3: crash it').click(),
  ];
  for (const step of steps) {
    await step();
    await expectAccessible(page, ['dark']);
  }
});
