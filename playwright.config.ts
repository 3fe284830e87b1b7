import { defineConfig, devices } from '@playwright/test';
import { launchOptions, recordedBrowser } from './scripts/browser/record.ts';

// Tests run against the production build, including its Content-Security-Policy.
const port = Number(process.env.E2E_PORT ?? 4317);
const baseURL = `http://127.0.0.1:${port}/`;

export default defineConfig({
  testDir: 'e2e',
  outputDir: 'test-results/e2e',
  fullyParallel: true,
  // Generous timeouts, since no test here measures speed.
  timeout: 120_000,
  expect: { timeout: 20_000 },
  forbidOnly: Boolean(process.env.CI),
  // Tests that pass only on retry are listed at the end and should be fixed.
  retries: 1,
  // A test often waits for a frame or a poll, so it takes three to keep two cores busy.
  workers: 3,
  reporter: [
    ['./scripts/test/browserSample.ts'],
    ['list'],
    ['json', { outputFile: 'test-results/playwright.json' }],
  ],
  use: {
    baseURL,
    viewport: { width: 1280, height: 720 },
    // Tracing slows every test considerably.
    trace: 'on-first-retry',
    launchOptions: launchOptions(recordedBrowser()),
  },
  projects: [
    {
      name: 'chromium',
      use: { ...devices['Desktop Chrome'], viewport: { width: 1280, height: 720 } },
    },
  ],
  webServer: {
    command: 'node scripts/start.ts',
    url: baseURL,
    env: { PORT: String(port), BROWSER: 'none' },
    reuseExistingServer: false,
    timeout: 120_000,
    gracefulShutdown: { signal: 'SIGTERM', timeout: 2_000 },
  },
});
