import { readFile, writeFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { writeTrace } from '../../benchmarks/traceWorkload.ts';
import { expectAccessible } from '../support/axe.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

const fixture = (name: string) => `src/coursework/lab-checker/fixtures/${name}`;
const choose = (page: Page, path: string) => page.locator('input[type=file]').setInputFiles(path);

test.beforeEach(({ page }) => page.goto('/#view=check'));

test('a violation opens on its instance, with both lines marked and a link to the lesson', {
  tag: '@ci',
}, async ({ page }) => {
  const scope = new Paxoscope(page);
  await choose(page, fixture('many-instances.jsonl'));
  await expect(scope.panel('Verdict').locator('.trace-findings')).toContainText(
    /Rule broken.*line 125: S2 accepts ballot 0 in instance 2/,
  );
  await expect(scope.panel('Votes')).toContainText('instance 2');
  await expect(
    scope.panel('Votes').getByRole('cell', { name: /Rule broken.*line\s125/ }),
  ).toBeInViewport();
  await expect(scope.panel('Lines').getByRole('listitem')).toHaveText([
    /^30S2 promises/,
    /^110S2 decides/,
    /^125S2 accepts/,
  ]);
  await page.getByRole('tab', { name: 'Timeline' }).click();
  const timeline = scope.panel('Timeline');
  await expect(timeline.getByText('line 125: rule broken')).toBeInViewport();
  await expect(timeline.getByText('line 30 conflicts')).toBeInViewport();
  await expect(page.getByRole('link', { name: /^Lesson \d/ })).toHaveAttribute(
    'href',
    /course\/08-garbage-collection/,
  );

  await scope.button('All lines').click();
  await page.getByRole('searchbox').fill('60');
  await page.keyboard.press('Enter');
  await expect(scope.panel('Inspector').getByRole('heading', { level: 3 })).toHaveText('line 60');
});

test('a log that is OK opens on the run with a note, and shows a guessed order', async ({
  page,
}, info) => {
  const clean = await readFile(fixture('owner-field-first.jsonl'), 'utf8');
  const ballot = { Owner: 1, Attempt: 1 };
  const hasty = JSON.stringify({
    cluster: 'TestFields',
    seq: 1,
    peer: 1,
    kind: 'accepted',
    ballot,
    value: 5,
  });
  const second = clean.split('\n').toSpliced(4, 0, hasty).join('\n');
  await writeFile(
    info.outputPath('two.jsonl'),
    clean + second.replaceAll('TestFields', 'TestHasty'),
  );
  await choose(page, info.outputPath('two.jsonl'));
  const verdict = new Paxoscope(page).panel('Verdict');
  await expect(verdict.locator('.trace-findings')).toContainText('OK');
  await expect(verdict.getByText(/has 0 promises and needs 3/)).toBeInViewport();
  await expect(verdict.getByText(/^Assumed: Ballots are compared by Attempt/)).toBeInViewport();
});

test('a safe exception hides no real violation, in its own run or in a later one', async ({
  page,
}, info) => {
  const log = await readFile(fixture('excuse-hides-bug.jsonl'), 'utf8');
  const excused = log.split('\n').slice(0, 7).join('\n');
  await writeFile(info.outputPath('two.jsonl'), `${excused}\n${log}`);
  await choose(page, info.outputPath('two.jsonl'));
  const verdict = new Paxoscope(page).panel('Verdict');
  await expect(verdict.locator('.trace-findings')).toContainText('line 19: S2 accepts ballot 4');
  await verdict.getByRole('button', { name: 'What was read and checked' }).click();
  await verdict.getByRole('button', { name: 'Violated on line 10' }).click();
  await expect(verdict).toContainText('Answering a lower prepare is safe if');
  await verdict.getByRole('button', { name: 'See line 19 in instance 1' }).click();
  await expect(verdict.locator('.trace-findings')).toContainText('line 19: S2 accepts ballot 4');
});

test('long values get short names, and the whole proof fits a small screen', async ({ page }) => {
  const scope = new Paxoscope(page);
  await page.setViewportSize({ width: 1280, height: 720 });
  await choose(page, fixture('struct-values.jsonl'));
  await expect(scope.panel('Verdict').locator('.trace-findings')).toContainText(
    /Two values are chosen in instance 0.*line 10: Ballot 2 proposes B .* accepted A at ballot 1/,
  );
  await expect(scope.panel('Key').locator('mark')).toHaveText([/^7301/, 'one', /^7309/, 'two']);
  for (const shown of [
    page.getByText('B is chosen in ballot 2'),
    scope.panel('Key').getByRole('definition').last(),
    scope.panel('Lines').getByRole('listitem').last(),
  ])
    await expect(shown).toBeInViewport({ ratio: 1 });
  await expect(page.getByText('SD-P2c')).toBeHidden();
  await scope.openCheckDetails();
  await expect(page.getByText('SD-P2c')).toBeVisible();
  await expect(page.getByText(/^Read 11 lines.*Checked/)).toBeVisible();
  await expectAccessible(page);
});

test('unknown message names are mapped in a form, and saved for the command line', async ({
  page,
}) => {
  const scope = new Paxoscope(page);
  await choose(page, fixture('dslabs-only-heartbeats-read.log'));
  await expect(scope.panel('Verdict')).toContainText(
    /Inconclusive.*Next: Map the unknown messages/,
  );
  await page.getByRole('combobox', { name: /1a/ }).first().selectOption('prepare');
  await page.getByRole('combobox', { name: /^\w+1b/ }).selectOption('promise');
  const download = page.waitForEvent('download');
  await scope.button('Save patterns').click();
  expect(await readFile(await (await download).path(), 'utf8')).toMatch(/^promise = \w+1b\w*$/m);
  await scope.button('Check again').click();
  await expect(scope.panel('Verdict')).toContainText(/Rule broken.*never promises a ballot lower/);
});

test('an explanation names the likely cause, and only bugs that fit the log', async ({ page }) => {
  const scope = new Paxoscope(page);
  const verdict = scope.panel('Verdict');
  await choose(page, fixture('forgotten-instance.jsonl'));
  await expect(verdict).toContainText(/Rule broken.*Likely cause:.*Done.*Min\(\)/);
  await expect(verdict.getByRole('link')).toHaveAttribute('href', /garbage-collection/);

  await choose(page, fixture('dslabs-stale-rejection.log'));
  await expect(scope.onTimeline(/line 26/)).toBeVisible();
  await expect(verdict).not.toContainText('disk');

  await choose(page, fixture('null-decided.jsonl'));
  await expect(verdict).toContainText(/Safety violated.*null/);
});

test('each run has its own verdict, and every screen is accessible', async ({ page }, info) => {
  const scope = new Paxoscope(page);
  await expect(scope.button('Choose files…')).toBeVisible();
  await expectAccessible(page);
  const samples = ['right', 'wrong'].map((name) =>
    readFile(`public/foreign/${name}.jsonl`, 'utf8'),
  );
  await writeFile(info.outputPath('two.jsonl'), await Promise.all(samples));
  await choose(page, info.outputPath('two.jsonl'));
  const runs = page.getByRole('navigation', { name: 'Runs' }).getByRole('option');
  await expect(runs).toHaveText([/OK$/, /Safety violated$/]);
  await expect(scope.panel('Verdict')).toContainText('although it has promised ballot 1.S3');
  await expectAccessible(page);
  await page.getByRole('combobox', { name: 'Run' }).selectOption({ index: 0 });
  await expect(scope.panel('Verdict')).toContainText('No safety property is violated.');

  await choose(page, fixture('dslabs-stale-read.log'));
  await expect(page.getByRole('button', { name: /it cannot be linearized/ })).toBeVisible();
  await expectAccessible(page);
});

test('a check can be cancelled, and the next one works', async ({ page }) => {
  const scope = new Paxoscope(page);
  // While the worker's script is held back, the check cannot finish.
  await page.route(/\/worker-[^/]*\.js$/, () => {});
  await scope.button('Open a sample with a bug').click();
  await expect(page.getByRole('progressbar')).toBeVisible();
  await scope.button('Cancel').click();
  await expect(page.getByRole('progressbar')).toHaveCount(0);
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  await scope.button('Open a sample with a bug').click();
  await expect(scope.panel('Verdict')).toContainText('although it has promised ballot 1.S3');
});

test('a trace of 50,000 lines is checked to its end', async ({ page }, info) => {
  const path = info.outputPath('long.jsonl');
  const lines = writeTrace(path, { format: 'json', instances: 2_200, valueLength: 12 });
  await choose(page, path);
  const scope = new Paxoscope(page);
  await expect(scope.button(`Go to line ${lines}`)).toBeVisible({ timeout: 90_000 });
  await expect(
    scope
      .panel('Votes')
      .getByText(/^accepted, line\s\d\d?$/)
      .first(),
  ).toBeInViewport();
});

test('an inconclusive run opens on the line that its verdict names', async ({ page }) => {
  const scope = new Paxoscope(page);
  const files = ['vote-after-decision.jsonl', 'vote-after-decision.log'].map(fixture);
  await page.locator('input[type=file]').setInputFiles(files);
  const name = 'line 10 of vote-after-decision.jsonl';
  await expect(scope.panel('Verdict').getByRole('button', { name })).toBeInViewport();
  await expect(scope.panel('Inspector').getByRole('heading', { level: 3 })).toHaveText(name);
  await expectAccessible(page);
});

test('a log opens on the run that decides a value which nobody started', async ({ page }, info) => {
  const valid = await readFile('public/foreign/right.jsonl', 'utf8');
  const complete = valid.replace('"peers":3', '"peers":3,"complete":true');
  const path = info.outputPath('unstarted.jsonl');
  await writeFile(path, complete + complete.replace('"value":"apple"', '"value":"plum"'));
  await choose(page, path);
  const scope = new Paxoscope(page);
  const verdict = scope.panel('Verdict');
  await expect(verdict.getByText(/^Validity may be violated: apple is decided/)).toBeInViewport();
  await expect(scope.panel('Inspector')).toContainText(/"decided?".*apple/);
  const line = await verdict.getByRole('button', { name: /^line \d+$/ }).innerText();
  await expect(scope.panel('Inspector')).toContainText(new RegExp(`${line}\\b`, 'i'));
  await expectAccessible(page);

  await page.getByRole('combobox', { name: 'Run', exact: true }).selectOption('0');
  await expect(verdict.getByText(/^Validity holds/)).toBeVisible();
});

test('the log’s rows tell long socket paths apart', async ({ page }, info) => {
  const decisions = [0, 1, 2].map((n) => {
    const peer = `/var/tmp/824-1000/px-manyunreliable-11111-${n}`;
    return `${JSON.stringify({ kind: 'decide', peer, seq: 0, value: 'v' })}\n`;
  });
  const path = info.outputPath('sockets.jsonl');
  await writeFile(path, decisions.join(''));
  await choose(page, path);
  await page.getByRole('tab', { name: 'Log' }).click();
  const headings = page.getByRole('rowheader').locator('b');
  await expect(headings).toHaveText([/-0$/, /-1$/, /-2$/]);
  for (const heading of await headings.all())
    expect(await heading.evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
});
