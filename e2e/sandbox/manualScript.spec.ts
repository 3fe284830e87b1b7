import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { toolScript } from '../../scripts/test/runNode.ts';

const MANUAL = new URL('../../docs/automation.md', import.meta.url);

test('the manual’s Playwright script passes as printed', ({ baseURL, launchOptions }, info) => {
  const script = /```js\n(.*?)```/s.exec(readFileSync(MANUAL, 'utf8'))?.[1] ?? '';
  writeFileSync(info.outputPath('paxos.spec.js'), script);
  // A reader needs no configuration. This one only finds the browser, and allows for a busy machine.
  const config = {
    outputDir: 'results',
    reporter: 'list',
    timeout: 80_000,
    expect: { timeout: 20_000 },
    use: { launchOptions },
  };
  writeFileSync(
    info.outputPath('playwright.config.js'),
    `export default ${JSON.stringify(config)};`,
  );

  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [toolScript('@playwright/test', 'playwright'), 'test'],
    {
      cwd: info.outputPath(),
      env: { ...process.env, PORT: new URL(baseURL ?? '').port },
      encoding: 'utf8',
    },
  );
  expect(status, stdout + stderr).toBe(0);
  expect(stdout).toContain('1 passed');
});
