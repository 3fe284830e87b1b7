import { axe } from '../support/axe.ts';
import { findLayoutProblems } from '../support/layoutProblems.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';
import { simulateBrowserTranslation } from '../support/translate.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const PANELS = [
  'Variables and messages',
  'Timeline',
  'Log',
  'State machines',
  'Key/value',
  'Inspector',
  'Events',
  'Safety',
];

const nine = { peers: 9, seed: 4 };
const NINE_SERVERS = {
  cluster: { ...nine, protocol: 'basic' },
  script: [
    { start: { peer: 'S1', seq: 0, value: 'a' } },
    { start: { peer: 'S9', seq: 0, value: 'b' } },
    { run: 300 },
  ],
};
const THIRTY_CLERKS = {
  cluster: { ...nine, protocol: 'multi', clerks: 30 },
  script: Array.from({ length: 30 }, (_, i) => ({
    call: { clerk: `C${i + 1}`, op: 'append', key: 'k', value: `${i};` },
  })),
};

interface Case {
  readonly size: string;
  readonly theme?: string;
  readonly scenario?: object;
  readonly translated?: true;
  /** Also run axe. It is slow, so this is set once per layout. */
  readonly read?: true;
}

const CASES: Readonly<Record<string, Case>> = {
  'the narrowest phone': { size: '320x640', read: true },
  'a phone': { size: '390x844', theme: 'dark' },
  'a phone on its side': { size: '844x390', read: true },
  'a small phone on its side': { size: '667x375', theme: 'dark' },
  'a tablet': { size: '820x1180', read: true },
  'a small desk, translated': { size: '1024x768', translated: true },
  'a projector': { size: '1280x720', theme: 'projector' },
  'a laptop at 200 %': { size: '683x384' },
  'nine servers on a small desk': { size: '1024x768', scenario: NINE_SERVERS },
  'nine servers and thirty clerks': { size: '1280x720', scenario: THIRTY_CLERKS },
};

for (const [name, { size, theme = 'light', scenario, translated, read }] of Object.entries(CASES)) {
  test(`everything can be seen and reached: ${name}, ${size}`, async ({ page }) => {
    const [width = 0, height = 0] = size.split('x').map(Number);
    await page.setViewportSize({ width, height });
    await page.goto(`./#paused&theme=${theme}`);
    const scope = new Paxoscope(page);
    await expect(scope.button('Step')).toBeVisible();
    if (scenario) {
      const text = JSON.stringify({ format: 'paxoscope/1', title: name, ...scenario });
      const file = { name: 'size.json', mimeType: 'application/json', buffer: Buffer.from(text) };
      await page.locator('input[type="file"]').setInputFiles(file);
      await expect(page.getByRole('combobox', { name: 'Scenario' })).toHaveValue('');
    }
    if (translated) await simulateBrowserTranslation(page);
    await scope.step(16);
    expect(await findLayoutProblems(page), 'what is seen at first').toEqual([]);
    for (const panel of PANELS.filter((one) => scenario === THIRTY_CLERKS || one !== 'Key/value')) {
      const tab = page.getByRole('tab', { name: panel, exact: true }).first();
      if (!(await scope.panel(panel).isVisible())) await tab.click();
      await expect(scope.panel(panel)).toBeVisible();
      expect(await findLayoutProblems(page), panel).toEqual([]);
    }
    if (await scope.button('Controls').isVisible()) await scope.button('Controls').click();
    await scope.button('More').click();
    const menu = page.getByRole('menu');
    await expect(menu).toBeVisible();
    expect(await findLayoutProblems(page), 'the menu').toEqual([]);
    if (!read) return;
    // A menu accepts keys only shortly after it becomes visible.
    await expect(async () => {
      if (await menu.isVisible()) await page.keyboard.press('Escape');
      await expect(menu).toBeHidden({ timeout: 1_000 });
    }).toPass();
    const { violations } = await axe(page).analyze();
    expect(
      violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' | ')}`),
    ).toEqual([]);
  });
}

for (const scenario of ['try-it', 'dslabs/d02-single-client'])
  test(`no event narration is truncated on a laptop: ${scenario}`, async ({ page }) => {
    await page.goto(`./#paused&scenario=${scenario}`);
    const scope = new Paxoscope(page);
    for (let event = 1; event <= (scenario === 'try-it' ? 24 : 70); event++) {
      await scope.step(1);
      const hidden = await scope.narration.evaluate((one) => one.scrollHeight - one.clientHeight);
      expect(hidden, (await scope.narration.textContent()) ?? '').toBeLessThanOrEqual(1);
    }
  });

test('printing shows the current snapshot in portrait and landscape', async ({ page }) => {
  await page.goto('./#paused&theme=dark');
  const scope = new Paxoscope(page);
  await scope.step(16);
  await page.emulateMedia({ media: 'print' });
  for (const [width, height] of [
    [718, 1047],
    [1047, 718],
  ] as const) {
    await page.setViewportSize({ width, height });
    for (const panel of ['Cluster', 'Timeline', 'Log'])
      await expect(scope.panel(panel)).toBeInViewport({ ratio: 1 });
    for (const server of ['S1', 'S2', 'S3', 'S4', 'S5'])
      await expect(scope.server(`${server}, up`)).toBeInViewport({ ratio: 1 });
    await expect(scope.narration).toBeInViewport({ ratio: 1 });
    await expect(scope.button('Play')).toBeHidden();
  }
  await page.emulateMedia({ media: 'screen' });
  await expect(scope.button('Play')).toBeVisible();
});
