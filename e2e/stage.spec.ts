import AxeBuilder from '@axe-core/playwright';
import type { Locator, Page } from '@playwright/test';
import { expect, test } from './test';

/** The stage as its audience has it: names, not selectors. */
class Stage {
  readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  async open(hash = 'view=stage&scenario=introduction'): Promise<void> {
    await this.page.goto(`./#${hash}`);
    await expect(this.beat(1)).toBeVisible();
  }

  /** The story stands at this beat. */
  beat(number: number): Locator {
    return this.page.getByRole('list', { name: `Beat ${number} of 8` });
  }

  get caption(): Locator {
    return this.page.getByRole('status').first();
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

/** Through the whole introduction: what its words say is seen at each stop. */
async function follow(stage: Stage, press: () => Promise<void>): Promise<void> {
  /** Pressed while the picture still moves, it would only end that. */
  async function next(): Promise<void> {
    const cluster = stage.page.getByRole('region', { name: 'Cluster' });
    await expect(cluster).not.toHaveAttribute('aria-busy', 'true');
    await press();
  }

  await expect(stage.caption).toContainText('S1 would like it to be apple');
  await expect(stage.messages).toHaveCount(0);

  await next();
  await expect(stage.caption).toContainText('asks for a promise');
  for (const name of ONE_ASKS) await expect(stage.message(name)).toBeVisible();

  await next();
  await expect(stage.caption).toHaveText('The message to S3 is lost. What can S1 do?');
  await expect(stage.button(/Nothing, until S3/)).toHaveAttribute('aria-pressed', 'false');

  await next();
  await expect(stage.caption).toContainText('Two of three have promised');
  await expect(stage.server('S2, up')).toContainText('promised1.S1');
  await expect(stage.server('S3, up')).toContainText('promised–');
  const answer = stage.page.getByRole('region', { name: 'Answer' });
  await expect(answer).toContainText('that makes two of three, a majority');
  await expect(answer.getByLabel('Right:')).toBeVisible();

  await next();
  await expect(stage.caption).toContainText('apple is chosen', { ignoreCase: true });
  for (const name of ['S1, up', 'S2, up'])
    await expect(stage.server(name)).toContainText('acceptedapple1.S1');
  await expect(answer).toBeHidden();

  await next();
  await expect(stage.caption).toContainText('S1 crashes');
  await expect(stage.server('S1, crashed')).toBeVisible();
  await expect(stage.message('prepare 1.S3, S3 to S2')).toBeVisible();

  await next();
  await expect(stage.caption).toContainText('S2 promises, and adds');
  await expect(stage.message('promise 1.S3, S2 to S3')).toContainText('apple');

  await next();
  await expect(stage.caption).toContainText('S3 must drop its own wish');
  await expect(stage.message('accept 1.S3, S3 to S2')).toContainText('apple');

  await next();
  await expect(stage.caption).toContainText('S3 has its majority');
  await expect(stage.server('S3, up')).toContainText('decidedapple');
  await expect(stage.button('Stories')).toBeVisible();
}

test('the introduction is told by one key, and what it says is seen', async ({ page }) => {
  const stage = new Stage(page);
  await stage.open();
  await follow(stage, () => page.keyboard.press('ArrowRight'));
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('the introduction is told by tapping @slow', async ({ page }) => {
    const stage = new Stage(page);
    await stage.open();
    await follow(stage, () => stage.button('Next').tap());
  });

  test("a finger's first tap offers, and the second acts", async ({ page }) => {
    const stage = new Stage(page);
    await stage.open();
    await stage.button('S2: crash it').tap();
    await expect(page.getByText('crash it').nth(1)).toBeVisible();
    await expect(stage.server('S2, up')).toBeVisible();
    await stage.button('S2: crash it').tap();
    await expect(stage.server('S2, crashed')).toBeVisible();
    await stage.button('Back to the story').tap();
    await expect(stage.server('S2, up')).toBeVisible();
  });
});

test('a story is given by clicker keys, with a blank, a jump and a “what if”', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const stage = new Stage(page);
  await stage.open();
  for (const key of ['PageDown', 'PageDown', 'b', 'PageDown']) await page.keyboard.press(key);
  const chosen = page.getByRole('region', { name: 'Answer' }).getByRole('listitem');
  await expect(chosen.filter({ hasText: '(your answer)' })).toContainText('Go on, once S2');
  await page.keyboard.press('PageUp');
  await expect(stage.caption).toContainText('What can S1 do?');

  await page.keyboard.press('.');
  const blank = stage.button('Blank screen: show the picture again');
  await expect(blank).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(blank).toBeHidden();
  await expect(stage.caption).toContainText('What can S1 do?');

  await page.keyboard.press('g');
  await page.keyboard.type('5');
  await page.keyboard.press('Enter');
  await expect(stage.beat(5)).toBeVisible();
  await expect(stage.caption).toContainText('S1 crashes');

  const lost = 'prepare 1.S3, S3 to S2';
  await stage.button(`${lost}: lose it`).click();
  await expect(stage.caption).toContainText('What if the prepare from S3 to S2 is lost?');
  await expect(stage.message(lost)).toBeHidden();
  await page.keyboard.press('PageDown');
  await expect(stage.message('prepare 2.S3, S3 to S2')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(stage.beat(5)).toBeVisible();
  await expect(stage.message(lost)).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(stage.caption).toContainText('S2 promises, and adds');
});

test('keys and clicks that went astray change nothing', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const stage = new Stage(page);
  await stage.open();
  await page.keyboard.press('PageDown');
  await stage.caption.click();
  for (const key of ['Escape', 'Enter', 'x', 'd', 'Delete', 'u']) await page.keyboard.press(key);
  await expect(stage.beat(2)).toBeVisible();
  await expect(stage.messages).toHaveCount(2);
  await stage.button('S2: crash it').focus();
  await page.keyboard.press('Space');
  await expect(stage.caption).toContainText('What can S1 do?');
  await expect(stage.server('S2, up')).toBeVisible();
});

test('stage and bench show the same moment, also after a reload', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const stage = new Stage(page);
  await stage.open();
  await page.keyboard.press('g');
  await page.keyboard.type('4');
  await page.keyboard.press('Enter');
  await expect(stage.beat(4)).toBeVisible();
  await page.keyboard.press('v');
  await expect(page.getByText('Beat 4 of 8')).toBeVisible();
  await stage.button('Stage').click();
  await expect(stage.beat(4)).toBeVisible();
  await page.waitForFunction(() => sessionStorage.getItem('paxoscope.session') !== null);
  await page.reload();
  await expect(stage.beat(4)).toBeVisible();
  await expect(stage.caption).toContainText('apple is chosen', { ignoreCase: true });
});

for (const theme of ['light', 'dark'])
  test(`axe finds nothing at a question, an answer and a detour: ${theme} @slow`, async ({
    page,
  }) => {
    test.slow();
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const stage = new Stage(page);
    await stage.open(`view=stage&scenario=introduction&theme=${theme}`);
    const steps = [
      () => page.keyboard.press('PageDown').then(() => page.keyboard.press('PageDown')),
      () => page.keyboard.press('PageDown'),
      () => stage.button('S3: crash it').click(),
    ];
    for (const step of steps) {
      await step();
      const { violations } = await new AxeBuilder({ page }).analyze();
      expect(
        violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' | ')}`),
      ).toEqual([]);
    }
  });
