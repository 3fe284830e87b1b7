import { writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Locator, Page } from '@playwright/test';
import { expectAccessible } from '../support/axe.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const PHONE = { width: 390, height: 844 };

type Press = (target: Locator) => Promise<void>;

const click: Press = (target) => target.click();

/** Reaches the target with Tab alone. */
const pressByKeyboard: Press = async (target) => {
  const { keyboard } = target.page();
  await target.waitFor();
  const hasFocus = (): Promise<boolean> => target.evaluate((it) => it === document.activeElement);
  for (let presses = 0; presses < 40 && !(await hasFocus()); presses++) await keyboard.press('Tab');
  await expect(target).toBeFocused();
  await keyboard.press('Enter');
};

const button = (page: Page, name: string): Locator =>
  page.getByRole('button', { name, exact: true });
const answer = (page: Page): Locator => page.getByRole('region', { name: 'Answer' });

async function pressAll(page: Page, press: Press, ...names: string[]): Promise<void> {
  for (const name of names) await press(button(page, name));
}

/** Opens a link in the page that is already there, if any. */
async function open(page: Page, options: string): Promise<void> {
  await page.goto(
    `${page.url().startsWith('about:') ? './' : page.url().split('#')[0]}#view=practice&${options}`,
  );
}

async function solveImpossibleTable(page: Page, press: Press): Promise<void> {
  await open(page, 'table=2:Ann,2:Ann,3:Bob');
  await pressAll(page, press, 'No', 'S3, ballot 3, Bob');
  await expect(answer(page)).toContainText('Right: ballot 3 could not propose Bob.');
  await expect(page.getByText('★ Ann is chosen in ballot 2')).toBeVisible();
}

async function solveEachKind(page: Page, press: Press): Promise<void> {
  await solveImpossibleTable(page, press);

  await open(page, 'table=1:x,3:x,4:y');
  await pressAll(
    page,
    press,
    'Yes, I’ll show it',
    'S1, ballot 1, x',
    'S2, ballot 1',
    'Send accepts',
  );
  await pressAll(page, press, 'S1, ballot 1, x', 'Finish ballot 1', 'Run ballot 2 first');
  await pressAll(page, press, 'S2, ballot 2', 'S3, ballot 2', 'y', 'Send accepts');
  await pressAll(page, press, 'S3, ballot 2', 'Finish ballot 2', 'S1, ballot 3', 'S2, ballot 3, x');
  await expect(answer(page)).toContainText('must propose x');
  await pressAll(page, press, 'Send accepts', 'S2, ballot 3, x', 'Finish ballot 3');
  await pressAll(page, press, 'S1, ballot 4', 'S3, ballot 4, y', 'Send accepts');
  await pressAll(page, press, 'S3, ballot 4, y', 'Finish ballot 4');
  await expect(answer(page)).toContainText('Right: your history reaches this table.');

  await open(page, 'problem=next-1-1');
  await pressAll(page, press, 'promise(5, no vote)', '5', 'Check');
  await expect(answer(page).getByRole('heading')).toHaveText('Right.');

  await open(page, 'problem=change-promise-in-memory');
  await pressAll(page, press, 'Unsafe');
  await expect(answer(page)).toContainText('Right: Ann and Bob are both decided.');
  await expect(answer(page)).toContainText('S2 crashes and restarts without its promise.');
  await pressAll(page, press, 'Next problem', 'Safe');
  await expect(answer(page)).toContainText('Not quite');
  await expect(page.getByText('1 of 2 right')).toBeVisible();
}

test('each kind of problem is solved by keyboard', ({ page }) =>
  solveEachKind(page, pressByKeyboard));

test.describe('on a phone', () => {
  test.use({ viewport: PHONE, hasTouch: true });

  test('each kind of problem is solved by touch', async ({ page }) => {
    await solveEachKind(page, (target) => target.tap());
    for (const part of [page.getByRole('banner'), page.getByRole('main')])
      expect(await part.evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
  });
});

test('a history that misses the table is refused, with the reason', async ({ page }) => {
  await open(page, 'table=1:x,2:y,none');
  await pressAll(page, click, 'Yes, I’ll show it', 'Send accepts');
  await expect(answer(page)).toContainText('Select at least 2 acceptors');
  await pressAll(page, click, 'S1, ballot 1, x', 'S2, ballot 1', 'Send accepts');
  await pressAll(page, click, 'S1, ballot 1, x', 'S3, ballot 1', 'Finish ballot 1');
  await expect(answer(page)).toContainText('S3 never voted');
  await pressAll(page, click, 'S3, ballot 1', 'Finish ballot 1');
  await pressAll(page, click, 'S1, ballot 2', 'S3, ballot 2', 'Send accepts');
  await expect(answer(page)).toContainText('The table needs y in this ballot');
});

test('a history plays ballot by ballot', { tag: '@ci' }, async ({ page }) => {
  await page.clock.install();
  await open(page, 'table=1:x,3:x,4:y');
  await pressAll(page, click, 'Show the answer');
  await page.clock.pauseAt(Date.now() + 3_600_000);
  await pressAll(page, click, 'Play');
  await expect(page.getByRole('cell', { name: 'to come' })).toHaveCount(2);
  await page.clock.runFor(2000);
  await expect(page.getByRole('cell', { name: 'y hidden' })).toBeVisible();
  await expect(page.locator('[aria-current="step"]')).toContainText('Ballot 2');
});

test('Back, reload and a shared link keep the problem, and the run stays', async ({
  page,
  browser,
}) => {
  const scope = new Paxoscope(page);
  await scope.openPaused();
  await scope.step(3);
  await page.getByRole('link', { name: 'Practice' }).click();
  await expect(page).toHaveURL(/problem=table-\d+-1/);
  const table = page.getByRole('table');
  const first = await table.ariaSnapshot();
  await pressAll(page, click, 'No', 'Next problem');
  await expect(page.getByText('Problem 2')).toBeVisible();
  await page.goBack();
  await expect.poll(() => table.ariaSnapshot()).toBe(first);
  await page.goForward();
  await expect(page.getByText('Problem 2')).toBeVisible();
  const second = await table.ariaSnapshot();
  await page.getByRole('link', { name: 'Sandbox' }).click();
  await expect(scope.position).toHaveValue('3');
  await page.goBack();
  await page.reload();
  await expect.poll(() => table.ariaSnapshot()).toBe(second);
  await expect(page.getByText(/[01] of 1 right/)).toBeVisible();

  await button(page, 'Share').click();
  const fresh = await browser.newPage();
  await fresh.goto(await page.getByRole('textbox', { name: 'Link to this page' }).inputValue());
  await expect.poll(() => fresh.getByRole('table').ariaSnapshot()).toBe(second);
  await fresh.close();
});

test('an invalid table names its entry, and a corrected one has a link', async ({ page }) => {
  await open(page, 'table=1:x,1000:y,none');
  await expect(page.getByRole('alert')).toContainText('Entry 2, “1000:y”');
  await page.getByRole('textbox').fill('(20, x), -, (22, β)');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/table=20:x,none,22:%CE%B2/);
  await page.reload();
  await expect(page.getByRole('cell', { name: 'β accepted' })).toBeVisible();
});

test('a pasted table is shown as it is read, and its text is kept', async ({ page }) => {
  await open(page, 'table=');
  const field = page.getByRole('textbox');
  const read = page.getByRole('region', { name: 'What was read' });
  await expect(field).toBeFocused();
  await field.pressSequentially('Ann at 1, Bob');
  await expect(read.getByRole('row')).toContainText([/acceptor|entry/, /Ann at 1$/, /not read$/]);
  await expect(page.getByRole('alert')).toHaveCount(0);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('alert')).toContainText('Entry 2, “Bob”');

  const pasted = '(1,x)\t(2,y)\t\t(1,x)\t';
  await field.fill(pasted);
  await expect(read.getByRole('row').last()).toHaveText('S5no vote');
  await pressAll(page, click, 'Open');
  await page.reload();
  await expect(page.getByText('An empty cell is read as no vote (S3 and S5).')).toBeVisible();
  await pressAll(page, click, 'Show the answer');
  await expect(answer(page)).toContainText('Yes: Paxos can get here.');
  await pressAll(page, click, 'Edit table');
  await expect(field).toHaveValue(pasted);

  const list = '- S1: (1, x)\n- S2: (2, y)\n- S3: ⊥';
  await field.fill(list);
  await pressAll(page, click, 'Open');
  await expect(page).toHaveURL(/table=1:x,2:y,none$/);
  await pressAll(page, click, 'Next problem', 'Enter your own table');
  await expect(field).toHaveValue(list);

  await open(page, 'table=2:a,2:a,none');
  await pressAll(page, click, 'Edit table');
  await expect(field).toHaveValue('2:a,2:a,none');
});

test('two-part ballots keep their names in the table, the steps and the answer', async ({
  page,
}) => {
  await open(page, 'table=1.S1:x,1.S3:x,2.S1:y');
  await expect(page.getByText('Unused ballots that may have run: 1.S2.')).toBeVisible();
  await pressAll(page, click, 'Yes, I’ll show it', 'S1, ballot 1.S1, x', 'S2, ballot 1.S1');
  await pressAll(page, click, 'Send accepts', 'S1, ballot 1.S1, x', 'Finish ballot 1.S1');
  await pressAll(page, click, 'Run ballot 1.S2 first', 'S1, ballot 1.S2', 'S2, ballot 1.S2');
  await expect(answer(page)).toContainText('x at 1.S1, the highest vote. So ballot 1.S2 must');
  await pressAll(page, click, 'Show me');
  await expect(answer(page).getByRole('listitem').last()).toContainText(/Ballot 2.S1.*y at 1.S2/);

  await open(page, 'table=0:x,0:x,1:y');
  await pressAll(page, click, 'No', 'S3, ballot 1, y');
  await expect(answer(page)).toContainText(/ballot 1 could not propose y.*S1 and S2 report x at 0/);
  await expect(page.getByText('★ x is chosen in ballot 0')).toBeVisible();
});

test('axe finds nothing', async ({ page }) => {
  test.slow();
  for (const [options, ...names] of [
    ['table=10:x,20:y,30:z,40:x', 'Yes, I’ll show it'],
    ['table=1:x,3:x,4:y', 'Yes, I’ll show it', 'S2, ballot 1', 'Send accepts'],
    ['table=0:x,none,0:X', 'Edit table'],
    ['table=1:x,what,none'],
    ['problem=next-1-2', 'Ann'],
    ['problem=change-most-votes', 'Safe'],
  ]) {
    await open(page, options);
    await pressAll(page, click, ...names);
    await expectAccessible(page, ['dark', 'projector']);
  }
});

test('in the single file, without a network', async ({
  page,
  context,
  request,
  misdeeds,
}, testInfo) => {
  const path = testInfo.outputPath('paxoscope.html');
  writeFileSync(path, await (await request.get('paxoscope.html')).text());
  const { href } = pathToFileURL(path);
  await context.setOffline(true);
  await page.goto(`${href}#view=practice`);
  await solveEachKind(page, click);
  await page.close();
  misdeeds.externalRequests = misdeeds.externalRequests.filter(
    (url) => !url.startsWith(href) && !url.startsWith('blob:'),
  );
});

test('Next problem is the black button only once the question is answered', async ({ page }) => {
  await page.goto('./#view=practice&problem=change');
  const nextProblem = page.getByRole('button', { name: 'Next problem' });
  await expect(nextProblem).not.toHaveClass(/button-primary/);
  await page.getByRole('button', { name: 'Unsafe' }).click();
  await expect(nextProblem).toHaveClass(/button-primary/);
  await nextProblem.click();
  await expect(nextProblem).not.toHaveClass(/button-primary/);
});
