import { readFile } from 'node:fs/promises';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

const files = 'input[type=file]';

test('a faulty trace opens at the line that violates a promise', async ({ page }) => {
  const scope = new Paxoscope(page);
  await scope.openPaused();
  await scope.step(3);
  const position = await scope.position.inputValue();
  await page.locator(files).setInputFiles('public/foreign/wrong.jsonl');

  const verdict = scope.panel('Verdict').locator('.trace-findings').first();
  await expect(verdict).toContainText('promised');
  const line = scope.panel('Lines').locator('[aria-current]');
  await expect(line).toContainText(/^50/);
  await expect(line).toContainText('Rule broken');
  await expect(line).toBeInViewport();
  await page.getByRole('tab', { name: 'Timeline' }).click();
  await expect(scope.panel('Timeline').getByText('line 50: rule broken')).toBeInViewport();

  await line.click();
  const inspector = scope.panel('Inspector');
  await expect(inspector).toContainText('"ballot":"1.S1"');
  await page.keyboard.press('ArrowLeft');
  await expect(line).toContainText(/^4\d/);
  await page.keyboard.press('ArrowRight');
  await scope.panel('Lines').getByRole('button', { name: /^41/ }).click();
  await expect(line).toContainText(/^41/);
  await scope.button('Zoom in').click();
  await expect(
    scope.onTimeline(/S2 → S3|S3 ← S2/).filter({ hasText: 'promise 1.S3' }),
  ).toBeInViewport();
  await scope.openCheckDetails();
  const lesson = page.waitForEvent('popup');
  await page.getByRole('link', { name: 'The acceptor ignores its promise' }).click();
  const title = (await lesson).getByRole('heading', { name: 'ignores its promise' });
  await expect(title).toBeVisible();

  await page.getByRole('tab', { name: 'Log' }).click();
  await scope.button('All lines').click();
  await scope.panel('Lines').getByRole('listitem').first().click();
  await expect(scope.panel('Log').getByText('After line 2')).toBeVisible();
  await expect(scope.panel('Log').getByRole('cell', { name: 'decided' })).toHaveCount(0);
  await scope.button('Go to line 50').click();
  await expect(line).toContainText(/^50/);
  await expect(scope.panel('Log').getByRole('cell', { name: 'decided' }).first()).toBeVisible();

  // The previous run is unchanged.
  await scope.button('Back to the cluster').click();
  await expect(scope.position).toHaveValue(position);
});

test('in a long log, the instance of the selected line is visible', async ({ page }) => {
  const answer = (kind: string, seq: number, ballot: string) =>
    JSON.stringify({ peer: 'S2', kind, from: 'S2', to: 'S1', seq, ballot, value: 'a' });
  const votes = Array.from({ length: 90 }, (_, seq) => answer('accepted', seq, '1.S1'));
  const lines = [...votes, answer('promise', 60, '5.S1'), answer('accepted', 60, '2.S1')];
  const scope = new Paxoscope(page);
  await scope.openPaused();
  const file = {
    name: 'long.jsonl',
    mimeType: 'text/plain',
    buffer: Buffer.from(lines.join('\n')),
  };
  await page.locator(files).setInputFiles(file);
  await page.getByRole('tab', { name: 'Log' }).click();
  const instances = scope.panel('Log').getByRole('columnheader');
  await expect(instances.filter({ hasText: /^60$/ })).toBeInViewport({ ratio: 1 });
  await expect(instances.filter({ hasText: /^3$/ })).toHaveCount(0);
  await expect(scope.panel('Log').getByText('After line 92')).toBeInViewport({ ratio: 1 });
});

test('a pasted correct trace has no violations; a malformed one names the bad line', async ({
  page,
}) => {
  const scope = new Paxoscope(page);
  await scope.openPaused();
  const right = await readFile('public/foreign/right.jsonl', 'utf8');
  const paste = (text: string) =>
    page.evaluate((pasted) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', pasted);
      document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
    }, text);
  await paste(right);
  await expect(scope.panel('Verdict').locator('.trace-findings')).toContainText(
    'No safety property is violated.',
  );
  const firstLineText = await scope.panel('Lines').getByRole('button').first().textContent();
  await paste('hello');
  await expect(page.getByText('This cannot be opened')).toBeVisible();
  await paste('{"kind":"<img src=x onerror=alert(1)>"}');
  await expect(page.getByText(/expected one of .*<img src=x/)).toBeVisible();
  await expect(scope.panel('Lines').getByRole('button').first()).toHaveText(firstLineText ?? '');

  await paste(`12:00:01 ${right.replaceAll('\n', '\n12:00:01 ')}{"kind":"vote"}\nPASS`);
  await expect(page.getByText('1 invalid line')).toBeAttached();
  await scope.openCheckDetails();
  await page.getByText('1 invalid line').click();
  await expect(page.getByText(/^line 100: "kind": expected one of/)).toBeVisible();
});

test('an error names its file, and does not follow the user to the sandbox', async ({ page }) => {
  const bad = { name: 'bad.log', mimeType: 'text/plain', buffer: Buffer.from('hello') };
  const error = page.getByText('bad.log cannot be opened');
  // The sandbox has no run of the user's on the first visit, and has one on the second.
  await page.goto('/#view=check');
  for (const _visit of [1, 2]) {
    await page.locator(files).first().setInputFiles(bad);
    await expect(error).toBeVisible();
    await page.getByRole('banner').getByText('Sandbox', { exact: true }).click();
    const put = new Paxoscope(page).button('Put');
    await expect(put).toBeVisible();
    await expect(error).toBeHidden();
    await put.click();
    await page.getByRole('banner').getByText('Check your lab', { exact: true }).click();
  }
});

test('a violation that needs a complete log is only possible until the user marks the log complete', async ({
  page,
}) => {
  const scope = new Paxoscope(page);
  await scope.openPaused();
  const lines = [
    { kind: 'prepare', peer: 'S1', to: 'S2', ballot: 1 },
    { kind: 'promise', peer: 'S1', from: 'S1', to: 'S1', ballot: 1 },
    { kind: 'promise', peer: 'S2', to: 'S1', ballot: 1 },
    { kind: 'prepare', peer: 'S3', to: 'S2', ballot: 2 },
    { kind: 'accept', peer: 'S3', to: 'S2', ballot: 2, value: 'x' },
  ];
  const buffer = Buffer.from(lines.map((line) => JSON.stringify(line)).join('\n'));
  await page.locator(files).setInputFiles({ name: 'a.log', mimeType: 'text/plain', buffer });
  const verdict = scope.panel('Verdict');
  await expect(verdict).toContainText(/A rule may be broken. line 5:.*lines may be missing/);
  await page.getByRole('checkbox', { name: 'Every message is logged' }).check();
  await expect(verdict.locator('.trace-findings')).toContainText(
    'no acceptor promised that ballot',
  );
});

test('the logs of three servers merge into one run, and the user can choose the acceptors', async ({
  page,
}) => {
  const scope = new Paxoscope(page);
  await scope.openPaused();
  const lines = (await readFile('public/foreign/right.jsonl', 'utf8')).split('\n');
  const logs = ['S1', 'S2', 'S3'].map((peer) => ({
    name: `${peer}.log`,
    mimeType: 'text/plain',
    buffer: Buffer.from(lines.filter((line) => line.includes(`"peer":"${peer}"`)).join('\n')),
  }));
  await page.locator(files).setInputFiles(logs);
  await expect(scope.panel('Verdict')).toContainText('10 of 10 properties');
  await scope.openCheckDetails();
  await page.getByText('Acceptors: 3 of 3 (inferred)').click();
  await page.getByRole('checkbox', { name: 'S3' }).uncheck();
  await expect(page.getByText('Acceptors: 2 of 3', { exact: true })).toBeVisible();
});

test('a trace opened from the presentation has its timeline and follows a clicker', async ({
  page,
}) => {
  const scope = new Paxoscope(page);
  await page.goto('./#view=stage');
  await page.getByRole('link', { name: 'Check your lab' }).click();
  await scope.button('Open a sample with a bug').click();
  await expect(page.getByText('Sample with a bug', { exact: true })).toBeVisible();
  await page.getByRole('tab', { name: 'Timeline' }).click();
  await expect(scope.onTimeline(/accepted 1\.S1/).first()).toBeVisible();
  await scope.button('All lines').click();
  await scope.openCheckDetails();
  await page.getByRole('checkbox', { name: 'Every message is logged' }).check();
  for (const [key, line] of Object.entries({ PageDown: 51, PageUp: 50, Home: 2, End: 103 })) {
    await page.keyboard.press(key);
    await expect(scope.panel('Inspector').getByRole('heading', { level: 3 })).toHaveText(
      `line ${line}`,
    );
  }
});

test('on a phone, the verdict is visible and distinguishes long commands', async ({ page }) => {
  const scope = new Paxoscope(page);
  await scope.openPaused();
  await page.setViewportSize({ width: 390, height: 500 });
  const lines = [0, 1].map(
    (peer) => `${peer} -> 2 DecidedArgs {Seq:0 V:{Operation:Append Key:shopping Client:${peer}}}`,
  );
  const buffer = Buffer.from(lines.join('\n'));
  await page.locator(files).setInputFiles({ name: 'a.log', mimeType: 'text/plain', buffer });
  await expect(scope.panel('Verdict').locator('.trace-findings')).toContainText(
    /B is decided.*although.*A/,
  );
  await expect(scope.panel('Key').locator('mark')).toHaveText(['0', '1']);
  await expect(scope.panel('Log')).toBeVisible();
  await expect(scope.panel('Verdict').locator('.trace-findings')).toBeInViewport();
  await scope.openCheckDetails();
  await expect(page.getByText('Your peer 0 is S1 here')).toBeVisible();
  await expect(page.getByText('Format: Go')).toBeVisible();
});
