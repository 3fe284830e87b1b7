import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { pathToFileURL } from 'node:url';
import { test as base, expect } from '@playwright/test';
import { findCommand } from '../../scripts/browser/system.ts';

// Playwright cannot drive an ordinary WebKitGTK, so these tests speak WebDriver.

/** Sends a command of the open session, and returns its value. */
type Send = (path: string, body: object) => Promise<unknown>;

async function findFreePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

const test = base.extend<{ webDriver: Send }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern.
  webDriver: async ({}, use) => {
    const port = await findFreePort();
    // In a process group of its own, which the display and the browser join.
    const driver = spawn('xvfb-run', ['-a', 'WebKitWebDriver', `--port=${port}`], {
      detached: true,
      stdio: 'ignore',
    });
    const origin = `http://127.0.0.1:${port}`;
    const post: Send = async (path, body) => {
      const response = await fetch(origin + path, { method: 'POST', body: JSON.stringify(body) });
      const { value } = await response.json();
      if (!response.ok) throw new Error(`${path}: ${JSON.stringify(value)}`);
      return value;
    };
    try {
      await expect(() => fetch(`${origin}/status`)).toPass({ timeout: 60_000 });
      const capabilities = { alwaysMatch: { timeouts: { implicit: 60_000 } } };
      const { sessionId } = (await post('/session', { capabilities })) as { sessionId: string };
      await use((path, body) => post(`/session/${sessionId}${path}`, body));
    } finally {
      process.kill(-(driver.pid as number));
    }
  },
});

test.skip(
  !findCommand('WebKitWebDriver') || !findCommand('xvfb-run'),
  'WebKitGTK’s driver or Xvfb is not installed',
);

test('the single file, opened from disk in WebKit, checks the sample log', async ({
  request,
  webDriver,
}, testInfo) => {
  const path = testInfo.outputPath('paxoscope.html');
  writeFileSync(path, await (await request.get('paxoscope.html', { timeout: 0 })).body());
  await webDriver('/url', { url: `${pathToFileURL(path)}#view=check` });
  const button = await webDriver('/element', {
    using: 'xpath',
    value: '//button[contains(., "Open a sample with a bug")]',
  });
  await webDriver(`/element/${Object.values(button as object)[0]}/click`, {});
  await expect
    .poll(() => webDriver('/execute/sync', { script: 'return document.body.innerText', args: [] }))
    .toContain('although it has promised ballot 1.S3');
});
