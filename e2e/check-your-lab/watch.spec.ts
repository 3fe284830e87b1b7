import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildCommands } from '../../scripts/build/build.ts';
import { freePort } from '../../scripts/test/freePort.ts';
import { CHECKOUT_DIR, type RunningServer, serve } from '../support/installedPackage.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { test as base, expect } from '../support/test.ts';

/** `paxoscope watch` on a file that does not exist yet. */
class Watching {
  readonly file: string;
  readonly #port: number;
  #served: RunningServer | null = null;

  constructor(file: string, port: number) {
    this.file = file;
    this.#port = port;
  }

  async start(...flags: string[]): Promise<string> {
    const env = { ...process.env, PORT: String(this.#port), BROWSER: 'none' };
    const args = [join(CHECKOUT_DIR, 'bin/paxoscope.mjs'), 'watch', this.file, ...flags];
    this.#served = await serve(process.execPath, args, { env });
    return this.#served.address;
  }

  get output(): string {
    return this.#served?.output() ?? '';
  }

  async stop(): Promise<void> {
    await this.#served?.stop();
  }
}

const test = base.extend<{ watching: Watching }, { commands: string }>({
  // A `beforeAll` hook would come too late, because it already needs `baseURL`.
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the pattern
  commands: [async ({}, use) => use(await buildCommands()), { scope: 'worker' }],
  watching: async ({ commands: _commands }, use) => {
    const folder = mkdtempSync(join(tmpdir(), 'paxoscope-watch-'));
    const watching = new Watching(join(folder, 'paxos.jsonl'), await freePort());
    await use(watching);
    await watching.stop();
    rmSync(folder, { recursive: true });
  },
  baseURL: async ({ watching }, use) => use(await watching.start()),
});

// The tests share one build, so they must not run at the same time.
test.describe.configure({ mode: 'default' });

const linesOf = (name: string, from: number, to?: number) =>
  readFileSync(join(CHECKOUT_DIR, `public/foreign/${name}.jsonl`), 'utf8')
    .split(/(?<=\n)/)
    .slice(from, to)
    .join('');

test('a trace appears as it is written, and the view stops at the first violation', async ({
  page,
  baseURL,
  watching,
}) => {
  const current = new Paxoscope(page).panel('Lines').locator('[aria-current]');
  await page.goto(baseURL ?? '');
  await expect(page.getByText('Waiting for')).toBeVisible();

  writeFileSync(watching.file, linesOf('wrong', 0, 30));
  await expect(page.getByText(' on 29 events')).toBeAttached();
  await expect(current).toContainText(/^30/);
  appendFileSync(watching.file, linesOf('wrong', 30, 60));
  await expect(page.getByText(' on 59 events')).toBeAttached();
  await expect(current).toContainText(/^50.*Rule broken/);
  appendFileSync(watching.file, linesOf('wrong', 60));
  await expect(page.getByText(' on 102 events')).toBeAttached();
  await expect(current).toContainText(/^50.*Rule broken/);

  await expect.poll(() => watching.output).toMatch(/^violation .*:50: SD-accept-guard/m);

  writeFileSync(watching.file, linesOf('right', 0));
  await expect(page.getByText('No safety property is violated.')).toBeVisible();
  await expect.poll(() => watching.output).toMatch(/SD-accept-guard.*^ok /ms);
  await watching.stop();
  await expect(page.getByText('The log may have changed since it was read.')).toBeVisible();
  await watching.start();
  await expect(page.getByText('No safety property is violated.')).toBeVisible();
});

test('seven tabs all follow the file', async ({ context, baseURL, watching }) => {
  writeFileSync(watching.file, linesOf('right', 0));
  const tabs = await Promise.all(Array.from({ length: 7 }, () => context.newPage()));
  for (const tab of tabs) {
    await tab.goto(baseURL ?? '');
    await expect(tab.getByText('No safety property is violated.')).toBeVisible();
  }
  writeFileSync(watching.file, linesOf('wrong', 0));
  for (const tab of tabs) await expect(tab.getByText('Two values are chosen')).toBeVisible();
});

test('no site may embed the page that shows watched files', async ({ request }) => {
  for (const path of ['./', 'index.html', 'watch'])
    expect((await request.get(path)).headers()['x-frame-options'], path).toBe('DENY');
});

test('--acceptors applies to the page and to the printed verdicts', async ({ page, watching }) => {
  const fixtures = join(CHECKOUT_DIR, 'src/coursework/lab-checker/fixtures');
  writeFileSync(watching.file, readFileSync(join(fixtures, 'roles.log')));
  await watching.stop();
  const flags = ['--patterns', join(fixtures, 'roles.patterns'), '--acceptors', '2,3,4'];
  await page.goto(await watching.start(...flags));
  await new Paxoscope(page).openCheckDetails();
  await expect(page.getByText('Acceptors: 3 of 7', { exact: true })).toBeVisible();
  await expect(page.locator('.trace-findings').first()).toContainText('Ballot 2 carries lime');
  await expect.poll(() => watching.output).toContain(':6: SD-future');
});
