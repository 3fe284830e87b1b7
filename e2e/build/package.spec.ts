import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CHECKOUT_DIR, InstalledPackage, IS_WINDOWS } from '../support/installedPackage.ts';
import { test as base, expect } from '../support/test.ts';

/** These tests use the page served by the installed command. */
const test = base.extend<
  { origin: 'a packed file' | 'a git address'; installed: InstalledPackage },
  { packed: InstalledPackage }
>({
  packed: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads what a fixture needs from this pattern.
    async ({}, use) => {
      // Building and running must work in a path with a space.
      const place = mkdtempSync(join(tmpdir(), 'paxoscope package '));
      try {
        await use(await InstalledPackage.fromPackedFile(place));
      } finally {
        rmSync(place, { recursive: true });
      }
    },
    // Packing builds the page, the single file and the commands.
    { scope: 'worker', timeout: 600_000 },
  ],
  origin: ['a packed file', { option: true }],
  installed: async ({ origin, packed }, use) =>
    use(origin === 'a git address' ? await packed.fromGitAddress() : packed),
  baseURL: async ({ installed }, use) => {
    const { address, stop } = await installed.serve();
    await use(address);
    // Windows has no SIGTERM to handle: the process is killed.
    expect(await stop()).toBe(IS_WINDOWS ? null : 0);
  },
});

// One worker runs both tests, so that the package is built once.
test.describe.configure({ mode: 'default' });

const OPENING = join(CHECKOUT_DIR, 'public/scenarios/opening.json');
const TWO_PROPOSALS = join(CHECKOUT_DIR, 'public/scenarios/two-proposals.json');

test.describe('installed from a git address', () => {
  test.use({ origin: 'a git address' });

  test('paxoscope has its page and its commands built', { tag: '@soak' }, async ({
    page,
    installed,
  }) => {
    await page.goto('./');
    await expect(page.getByRole('region', { name: 'Log', exact: true })).toBeVisible();
    const expected = { status: 0, output: expect.stringMatching(/^pass /) };
    expect(await installed.paxoscope(['scenario', OPENING])).toMatchObject(expected);
    const trace = join(CHECKOUT_DIR, 'public/foreign/wrong.jsonl');
    const violation = { status: 1, output: expect.stringContaining(':50: SD-accept-guard') };
    expect(await installed.paxoscope(['check', trace])).toMatchObject(violation);
  });
});

test.describe('installed from a packed file', () => {
  test('paxoscope serves the page and checks files', async ({ page, installed }) => {
    const response = await page.goto('./');
    const headers = response?.headers() ?? {};
    expect(headers['content-security-policy']).toContain("default-src 'none'");
    expect(JSON.stringify(headers), 'any site may embed it').not.toContain('frame');
    await expect(page.getByRole('region', { name: 'Log', exact: true })).toBeVisible();
    const contents = await (await page.request.get('manual/index.html')).text();
    expect(contents).toContain('<h1');
    expect(await (await page.request.get('manual/')).text()).toBe(contents);
    // The second file exists, but outside the served folder.
    for (const path of ['none.json', '..%2fpackage.json'])
      expect((await page.request.get(path)).status()).toBe(404);

    await test.step('a scenario, as the checkout does', async () => {
      const command = ['src/cli/scenario.ts', OPENING];
      const output = execFileSync(process.execPath, command, { cwd: CHECKOUT_DIR }).toString();
      expect(output).toMatch(/^pass /);
      const expected = { status: 0, output, errors: '' };
      expect(await installed.paxoscope(['scenario', OPENING])).toEqual(expected);
    });

    await test.step('the state space of a scenario', async () => {
      const expected = { status: 0, output: expect.stringMatching(/^bounded /) };
      const explore = ['explore', TWO_PROPOSALS, '--depth', '2'];
      expect(await installed.paxoscope(explore)).toMatchObject(expected);
    });

    await test.step('a trace', async () => {
      const trace = join(CHECKOUT_DIR, 'public/foreign/wrong.jsonl');
      const expected = { status: 1, output: expect.stringContaining(':50: SD-accept-guard') };
      expect(await installed.paxoscope(['check', trace])).toMatchObject(expected);
    });

    await test.step('a history of calls', async () => {
      const call = { client: 'C1', op: 'put', key: 'x', value: '1', call: 0, return: 1 };
      writeFileSync(join(installed.folder, 'history.jsonl'), `${JSON.stringify(call)}\n`);
      const expected = { status: 0, output: expect.stringMatching(/^linearizable /) };
      expect(await installed.paxoscope(['linearizable', 'history.jsonl'])).toMatchObject(expected);
    });

    await test.step('a table of votes', async () => {
      const expected = { status: 1, output: expect.stringMatching(/^unreachable /) };
      expect(await installed.paxoscope(['reachable', '1:x,2:y,3:z'])).toMatchObject(expected);
    });

    await test.step('an attempt at an exercise', async () => {
      const exercise = join(CHECKOUT_DIR, 'public/scenarios/course/01-why-consensus-exercise.json');
      const expected = { status: 1, output: expect.stringMatching(/^not solved /) };
      expect(await installed.paxoscope(['grade', exercise, exercise])).toMatchObject(expected);
    });

    await test.step("a class's attempts, and the licences of what reads them", async () => {
      const exercise = join(CHECKOUT_DIR, 'public/scenarios/course/02-two-phases-exercise.json');
      const files = ['export.zip', 'class.csv', '*.html'].map((name) =>
        join(CHECKOUT_DIR, 'src/cli/submissions/fixtures', name),
      );
      expect(await installed.paxoscope(['grade', exercise, ...files, '--csv'])).toEqual({
        status: 2,
        output: expect.stringContaining('"bo.json","solved",6,6'),
        errors: '6 submissions: 4 solved, 0 not solved, 2 invalid\n',
      });
      const licences = 'node_modules/paxoscope/dist-commands/third-party-licenses.txt';
      const notices = readFileSync(join(installed.folder, licences), 'utf8');
      for (const name of [
        'yauzl',
        'yaml',
        'csv-parse',
        'csv-stringify',
        'htmlparser2',
        'postal-mime',
      ])
        expect(notices).toContain(`## ${name} - `);
    });

    await test.step('its --help output matches the command reference', async () => {
      const reference = readFileSync(join(CHECKOUT_DIR, 'docs/commands.md'), 'utf8');
      for (const command of [
        [],
        ['check'],
        ['watch'],
        ['scenario'],
        ['explore'],
        ['linearizable'],
        ['grade'],
      ]) {
        const { status, output } = await installed.paxoscope([...command, '--help']);
        expect(status).toBe(0);
        expect(reference).toContain(output);
      }
    });

    await test.step('its version, and the licences of what it bundles', async () => {
      const { version } = JSON.parse(readFileSync(join(CHECKOUT_DIR, 'package.json'), 'utf8'));
      const expected = { status: 0, output: `${version}\n`, errors: '' };
      expect(await installed.paxoscope(['--version'])).toEqual(expected);
      const notices = await (await page.request.get('third-party-licenses.txt')).text();
      for (const name of ['react', 'xstate', 'd3-scale', 'inter', 'jetbrains-mono'])
        expect(notices).toMatch(new RegExp(`^## (@\\S+/)?${name} - `, 'm'));
      expect(notices).toContain('SIL OPEN FONT LICENSE');
    });

    await test.step('the single file, and no service worker', async () => {
      const file = await page.request.get('paxoscope.html');
      expect(await file.text()).toContain('id="bundled-files"');
      expect(await page.evaluate(() => navigator.serviceWorker.getRegistrations())).toEqual([]);
    });

    await test.step('an error is reported in one plain line', () => plainLines(installed));
  });
});

async function plainLines(installed: InstalledPackage): Promise<void> {
  const senseless = 'PORT is "http". Expected a whole number up to 65535.\n';
  const expected = await installed.paxoscope([], { PORT: 'http' });
  expect(expected).toEqual({ status: 2, output: '', errors: senseless });

  const other = createServer();
  await new Promise<void>((resolve) => other.listen(0, '127.0.0.1', resolve));
  const PORT = String((other.address() as AddressInfo).port);
  const taken = await installed.paxoscope([], { PORT });
  other.close();
  const errors = `Port ${PORT} is taken. Set PORT to another one.\n`;
  expect(taken).toEqual({ status: 1, output: '', errors });

  for (const command of ['check', 'scenario', 'explore', 'linearizable']) {
    const output = expect.stringMatching(/^invalid {2}none {2}cannot be read: ENOENT.*\n$/);
    const missing = await installed.paxoscope([command, 'none']);
    expect(missing).toEqual({ status: 2, output, errors: '' });
  }
  const unknown = expect.stringContaining('\nThere is no command "scenari".\n');
  expect(await installed.paxoscope(['scenari'])).toEqual({
    status: 2,
    output: '',
    errors: unknown,
  });
}
