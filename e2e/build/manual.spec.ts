import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expectAccessible } from '../support/axe.ts';
import { CHECKOUT_DIR } from '../support/installedPackage.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

const TEST_OUTPUT = {
  name: 'out.log',
  mimeType: 'text/plain',
  buffer: Buffer.from('=== RUN   TestBasic\n--- PASS: TestBasic (0.21s)\nPASS\n'),
};
const DSLABS_LOG = 'src/coursework/lab-checker/fixtures/dslabs-counter-correct.log';

async function openLog(page, address, file) {
  await page.goto(`${address}#view=check`);
  await expect(page.getByRole('button', { name: 'Open a sample with a bug' })).toBeVisible();
  await page.locator('input[type="file"]').first().setInputFiles(file);
}

async function followLink(page, name) {
  const opening = page.context().waitForEvent('page');
  await page.getByRole('link', { name }).click();
  return opening;
}

test('Help leads to the manual, which has the page’s font and chosen theme', {
  tag: '@ci',
}, async ({ page }) => {
  await page.goto('./#view=sandbox');
  const scope = new Paxoscope(page);
  await scope.button('Search').click();
  await page.keyboard.type('dark theme');
  await page.keyboard.press('Enter');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await scope.button('Help').click();
  const manual = await followLink(page, 'manual');
  await manual.getByRole('link', { name: 'The sandbox' }).click();
  await expect(manual.getByRole('heading', { level: 1 })).toHaveText('The sandbox');
  await expect(manual.locator('html')).toHaveAttribute('data-theme', 'dark');
  const fonts = await manual.evaluate(async () =>
    [...(await document.fonts.ready)]
      .filter(({ status }) => status === 'loaded')
      .map(({ family }) => family),
  );
  expect(fonts.join()).toContain('Inter');
  await expectAccessible(manual);
});

test('every page of the manual fits a phone, and its links and pictures exist', async ({
  page,
  baseURL,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const pages = new Map([[`${baseURL}manual/index.html`, []]]);
  const targets = new Set<string>();
  for (const [address, ids] of pages) {
    await page.goto(address);
    expect(await page.evaluate(() => document.documentElement.scrollWidth), address).toBe(390);
    ids.push(...(await page.$$eval('[id]', (all) => all.map(({ id }) => id))));
    const urls = await page.$$eval('a, img', (all) => all.map((one) => one.href ?? one.src));
    for (const url of urls.filter((one) => one.startsWith(baseURL))) {
      targets.add(url);
      const [file] = url.split('#');
      if (file.endsWith('.html') && !pages.has(file)) pages.set(file, []);
    }
  }
  // The changelog is the one page that is not in `docs`.
  expect(pages.size).toBe(globSync('docs/*.md', { cwd: CHECKOUT_DIR }).length + 1);
  for (const url of targets) {
    const [file, anchor] = url.split('#');
    if (anchor && pages.has(file)) expect(pages.get(file), url).toContain(anchor);
    else expect((await page.request.get(file)).status(), url).toBe(200);
  }
});

test('the copy for offline use leaves the manual out', () => {
  const worker = readFileSync(join(CHECKOUT_DIR, 'dist/service-worker.js'), 'utf8');
  expect(worker).toContain('favicon.svg');
  expect(worker).not.toContain('manual/');
});

for (const [what, file, text] of [
  ['only the output of tests', TEST_OUTPUT, 'no Paxos events in out.log'],
  ['a log that cannot be read whole', DSLABS_LOG, 'with a trace writer'],
])
  test(`the advice on ${what} links to the manual`, async ({ page }) => {
    await openLog(page, './', file);
    await expect(page.getByText(text).first()).toBeVisible();
    const manual = await followLink(page, /Checking your lab/);
    await expect(manual.getByRole('heading', { level: 1 })).toHaveText('Checking your lab');
  });

test('the single file has no link to the manual', async ({ context, request }, testInfo) => {
  // The fixture `page` would take the file for another host.
  const page = await context.newPage();
  const path = testInfo.outputPath('paxoscope.html');
  writeFileSync(path, await (await request.get('paxoscope.html', { timeout: 0 })).body());
  await openLog(page, pathToFileURL(path).href, TEST_OUTPUT);
  await expect(page.getByRole('alert')).toContainText('in the manual');
  await new Paxoscope(page).button('Help').click();
  await expect(page.getByRole('dialog')).toContainText('single file');
  await expect(page.locator('a[href*="manual"]')).toHaveCount(0);
});
