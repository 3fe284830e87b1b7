import type { Page } from '@playwright/test';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

/** Far more than any layout needs, and far fewer than one element per slot or event. */
const MAX_ELEMENTS = 4000;

/** Runs a scenario that fills `slots` slots to its end, and returns the number of its events. */
async function openAtEnd(
  scope: Paxoscope,
  slots: number,
  cluster: object,
  script: object[],
): Promise<number> {
  const json = { format: 'paxoscope/1', title: 'Large run', cluster, script };
  await scope.page.route('**/scenarios/opening.json*', (route) => route.fulfill({ json }));
  await scope.page.goto('./#paused&view=sandbox&scenario=opening');
  await scope.button('Step').press('End');
  await expect(scope.cell(RegExp(`^slot ${slots}, chosen`))).toBeAttached({ timeout: 0 });
  await scope.arrived();
  return Number(await scope.position.inputValue());
}

async function seekAndStep(scope: Paxoscope, eventIndex: number): Promise<void> {
  await scope.position.fill(String(eventIndex));
  await expect(scope.position).toHaveAttribute('aria-valuetext', RegExp(`^Event ${eventIndex} of`));
  await scope.step();
  await expect
    .poll(async () => Number(await scope.position.inputValue()))
    .toBeGreaterThan(eventIndex);
  await expect(scope.onTimeline(/ to /).first()).toBeVisible();
  expect(await countElements(scope.page)).toBeLessThan(MAX_ELEMENTS);
}

const countElements = (page: Page) => page.locator('body *').count();

test('a log of 10,000 slots can be opened anywhere, sought and stepped', { tag: '@soak' }, async ({
  page,
}) => {
  test.slow();
  const scope = new Paxoscope(page);
  // With the default seed, S2 wins the election.
  const proposals = [{ propose: { peer: 'S2', value: 'v$i' } }, { run: 10 }];
  const length = await openAtEnd(scope, 10_000, { protocol: 'multi', peers: 3 }, [
    { run: 1000 },
    // A crashed server prevents garbage collection.
    { kill: 'S1' },
    { repeat: { times: 10_000, as: 'i', script: proposals } },
    { run: 500 },
  ]);
  await expect(scope.cell(/^S3, slot 10000, decided/)).toBeVisible();
  expect(await countElements(page)).toBeLessThan(MAX_ELEMENTS);

  await page
    .locator('.log-strip[data-server="3"]')
    .first()
    .click({ modifiers: ['Shift'] });
  await expect(scope.cell(/^S3, slot (49|50)\d\d, decided/)).toBeVisible();
  await scope.firstInstances();
  await expect(scope.cell(/^S3, slot 1, decided/)).toBeVisible();
  await expect(scope.cell(/^S3, slot 10000,/)).toBeVisible();

  await seekAndStep(scope, Math.floor(length / 2));
  await expect(scope.cell(/^S3, slot 10000,/)).toHaveCount(0);
});

test('nine servers and 30 clients can be opened anywhere, sought and stepped', async ({ page }) => {
  const scope = new Paxoscope(page);
  const clerks = Array.from({ length: 30 }, (_, i) => `C${i + 1}`);
  const length = await openAtEnd(scope, 30, { protocol: 'multi', peers: 9, clerks: 30 }, [
    ...clerks.map((clerk) => ({ call: { clerk, op: 'put', key: clerk, value: 'x' } })),
    { run: 3000 },
  ]);
  await scope.firstInstances();
  const first = scope.cell(/^S9, slot 1,/);
  await first.click({ button: 'right' });
  await expect(first).toBeInViewport();
  await expect(page.getByRole('menu', { name: 'S9' })).toBeVisible();
  await page.keyboard.press('Escape');

  await seekAndStep(scope, Math.floor(length / 4));
  await scope.pictureChoice('Cluster').check();
  await expect(scope.cluster.getByRole('button', { name: /^S\d, up/ })).toHaveCount(9);
});
