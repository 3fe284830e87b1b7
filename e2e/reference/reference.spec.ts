import { execFileSync, spawnSync } from 'node:child_process';
import type { Page } from '@playwright/test';
import { expectAccessible } from '../support/axe.ts';
import { listen } from '../support/speech.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 1366, height: 768 } });

const TITLE = 'The algorithm on one page';
const LABELS = {
  basic: 'One Paxos per instance',
  multi: 'Multi-Paxos, a leader',
  pmmc: 'PMMC, separate roles',
};

const heading = (page: Page, name: string) => page.getByRole('heading', { name, exact: true });

async function open(page: Page, algorithm: string): Promise<void> {
  await page.goto(`./#view=reference&algorithm=${algorithm}`);
  await expect(heading(page, LABELS[algorithm])).toBeVisible();
  await page.evaluate(() => document.fonts.ready);
}

const measure = (page: Page) =>
  page.locator('main').evaluate((main) => {
    const texts = [...main.querySelectorAll('li, p, dt, dd, a')];
    const boxes = [main, ...main.querySelectorAll('.reference-roles')];
    const lines = [...main.querySelectorAll('.code > li > span')];
    const countRows = (line: Element) =>
      new Set([...line.getClientRects()].map(({ top }) => Math.round(top))).size;
    return {
      fontSize: Math.min(...texts.map((one) => Number.parseFloat(getComputedStyle(one).fontSize))),
      overflowX: Math.max(...boxes.map((one) => one.scrollWidth - one.clientWidth)),
      wrapped: lines.filter((line) => countRows(line) > 1).map((line) => line.textContent),
    };
  });

for (const algorithm of Object.keys(LABELS)) {
  test(`${algorithm} is accessible, and readable from a phone to a laptop`, async ({ page }) => {
    await open(page, algorithm);
    await expect(page).toHaveTitle(`${TITLE} · Paxoscope`);
    await expectAccessible(page, ['dark']);
    for (const width of [1366, 1280, 1024, 390]) {
      await page.setViewportSize({ width, height: 768 });
      expect(await measure(page), `${width} px`).toEqual({
        fontSize: 14,
        overflowX: 0,
        wrapped: [],
      });
    }
    await page.setViewportSize({ width: 320, height: 256 });
    expect(await measure(page)).toMatchObject({ fontSize: 14, overflowX: 0 });
  });

  test(`${algorithm} prints its code on one sheet, at 8 pt or more`, async ({ page }) => {
    test.skip(spawnSync('pdftotext', ['-v']).error !== undefined, 'Poppler is not installed');
    await open(page, algorithm);
    const wordWidthInEm = await page.locator('.reference-rules').evaluate((rules) => {
      const canvas = document.createElement('canvas').getContext('2d');
      canvas.font = `1000px ${getComputedStyle(rules).fontFamily}`;
      return canvas.measureText('atomically,').width / 1000;
    });
    for (const format of ['A4', 'Letter']) {
      const input = await page.pdf({ format });
      const read = (...options: string[]) =>
        execFileSync('pdftotext', [...options, '-', '-'], { input, encoding: 'utf8' });
      const [code, glossary] = read().split('\f');
      expect(code, format).toContain('Left out:');
      expect(glossary, format).toMatch(
        algorithm === 'basic' ? /^The MIT lab’s layers[\s\S]*Glossary/ : /^Glossary/,
      );
      // The browser shrinks a page that is too wide, so the size comes from a word in the PDF.
      const [, left, right] = /xMin="([\d.]+)" \S+ xMax="([\d.]+)" \S+>atomically,</.exec(
        read('-bbox'),
      );
      const points = Math.round((10 * (Number(right) - Number(left))) / wordWidthInEm) / 10;
      expect(points, format).toBeGreaterThanOrEqual(8);
    }
  });
}

test('the Course leads to it, and a reload and Back keep the protocol', async ({ page }) => {
  await page.goto('./#view=home&part=course');
  await page.getByRole('link', { name: TITLE }).click();
  await expect(heading(page, TITLE)).toBeFocused();
  await expect(heading(page, LABELS.basic)).toBeVisible();
  await page.getByRole('link', { name: LABELS.pmmc }).click();
  await expect(heading(page, 'Scout')).toBeVisible();
  await page.getByRole('link', { name: 'Glossary' }).click();
  await expect(page).toHaveURL(/#view=reference&algorithm=pmmc&part=glossary$/);
  await expect(page.getByRole('region', { name: 'Glossary' })).toBeFocused();
  await page.reload();
  await expect(heading(page, 'Glossary')).toBeInViewport();
  await page.goBack();
  await expect(heading(page, LABELS.pmmc)).toBeInViewport();
  await page.goBack();
  await expect(heading(page, LABELS.basic)).toBeInViewport();
});

test('a link that the download removes leaves the focus on the heading, which is spoken', async ({
  page,
}) => {
  const speech = await listen(page);
  await page.goto('./#view=home');
  await page.getByRole('link', { name: TITLE }).first().press('Enter');
  await expect(heading(page, TITLE)).toBeFocused();
  await expect.poll(speech.text).toContain(`${TITLE}.`);
  await expect(heading(page, TITLE)).toBeFocused();
});

test('a line says its nesting, and each part of a role has a name of its own', async ({ page }) => {
  await open(page, 'multi');
  const election = page.getByRole('list', { name: 'Pseudo-code of the leader: election' });
  await expect(election.getByRole('listitem')).toContainText([
    /^to take_over/,
    'indent 3, propose(slot, v.value)',
    'indent 2, else: propose(slot, no-op)',
  ]);
});

for (const dialog of ['Code', 'Help'])
  test(`${dialog} leads to a lesson’s protocol, and Back to its slide`, async ({ page }) => {
    await page.goto('./#view=stage&scenario=course/10-takeover&slide=3');
    const caption = await page.locator('.presentation-caption').innerText();
    await page.getByRole('button', { name: dialog, exact: true }).click();
    await page.getByRole('dialog').getByRole('link', { name: TITLE }).click();
    await expect(heading(page, LABELS.multi)).toBeVisible();
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await page.goBack();
    await expect(page.locator('.presentation-caption')).toHaveText(caption, { useInnerText: true });
  });

test('the sandbox’s run survives a visit and a reload', async ({ page }) => {
  await page.goto('./#view=sandbox&paused');
  await page.getByRole('button', { name: 'Crash server S1' }).click();
  await page.getByRole('button', { name: 'Help', exact: true }).click();
  await page.getByRole('link', { name: TITLE }).click();
  await expect(heading(page, LABELS.basic)).toBeVisible();
  await page.reload();
  await page.getByRole('link', { name: 'Sandbox', exact: true }).click();
  await expect(page.getByRole('button', { name: 'Restart server S1' })).toBeVisible();
});

test('an unknown algorithm opens basic Paxos', async ({ page }) => {
  await page.goto('./#view=reference&algorithm=raft');
  await expect(heading(page, LABELS.basic)).toBeVisible();
});

test('Search leads to the lab’s layers from any protocol, also after a reload', async ({
  page,
}) => {
  await open(page, 'multi');
  await page.getByRole('button', { name: 'Search' }).click();
  await page.getByRole('dialog').getByRole('combobox').fill('architecture');
  await page.getByRole('dialog').getByText('The MIT lab’s layers').click();
  const figure = page.getByRole('img', { name: /^A client sends Put/ });
  await expect(figure).toBeInViewport({ ratio: 0.99 });
  await page.reload();
  await expect(figure).toBeInViewport({ ratio: 0.99 });
});
