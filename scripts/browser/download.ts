import { toolScript } from '../test/runNode.ts';
import { run } from './run.ts';

/** Downloads Playwright's own Chromium and returns whether that succeeded. */
export function downloadWithPlaywright(): boolean {
  const cli = toolScript('@playwright/test', 'playwright');
  // Without a connection timeout, an unresponsive server blocks for minutes.
  const env = { PLAYWRIGHT_DOWNLOAD_CONNECTION_TIMEOUT: '5000' };
  const args = [cli, 'install', '--only-shell', 'chromium'];
  return run(process.execPath, args, { limitMs: 240_000, env });
}
