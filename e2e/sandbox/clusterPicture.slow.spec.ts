import type { Page } from '@playwright/test';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

async function openExperiment(page: Page, name: string, servers = 3): Promise<Paxoscope> {
  const scope = new Paxoscope(page);
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.goto('./#view=sandbox');
  await page.getByRole('combobox', { name: 'Servers' }).selectOption(String(servers));
  await page.getByRole('button', { name }).click();
  await scope.button('Pause').click();
  await scope.button('Go to start').dispatchEvent('click');
  await scope.pictureChoice('Cluster').click();
  return scope;
}

/** Runs in the page. The layout only estimates its texts, so this checks their real boxes. */
function findCoveredTexts(diagram: Element): string[] {
  const measure = (selector: string, within = diagram) =>
    [...within.querySelectorAll(selector)].map((one) => ({
      one,
      box: one.getBoundingClientRect(),
    }));
  const isInside = (a: DOMRect, b: DOMRect) =>
    a.left >= b.left + 2 &&
    a.right <= b.right - 2 &&
    a.top >= b.top + 1 &&
    a.bottom <= b.bottom - 1;
  const meet = (a: DOMRect, b: DOMRect) =>
    a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
  const things = measure(
    '.cluster-node, .cluster-client, .cluster-note, .cluster-disc-text > *, .cluster-label:not([data-collapsed])',
  );
  const faults = [];
  for (const [i, { one, box }] of things.entries()) {
    if (!isInside(box, diagram.getBoundingClientRect()))
      faults.push(`${one.textContent} leaves the panel`);
    for (const other of things.slice(0, i))
      if (meet(box, other.box)) faults.push(`${one.textContent} covers ${other.one.textContent}`);
  }
  for (const { one, box } of measure('.cluster-card, .cluster-client'))
    for (const text of measure('.cluster-line > *', one))
      if (!isInside(text.box, box))
        faults.push(`${text.one.textContent} touches the border of ${one.textContent}`);
  return faults;
}

for (const [name, servers] of [
  ['Crash the proposer', 3],
  ['Split the network', 5],
] as const)
  test(`${name} with ${servers} servers fills two thirds of a low window, and no text is covered`, async ({
    page,
  }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const scope = await openExperiment(page, name, servers);
    await page.setViewportSize({ width: 1280, height: 650 });
    const diagram = page.locator('.cluster-diagram');
    for (let stop = 0; stop < 6; stop++) {
      await scope.button('Next phase').click();
      await expect.poll(() => diagram.evaluate(findCoveredTexts)).toEqual([]);
    }
    await expect(diagram.locator(servers === 3 ? '.cluster-card' : '.cluster-disc')).toHaveCount(
      servers,
    );
    const cluster = await diagram.boundingBox();
    const log = await scope.panel('Log').boundingBox();
    expect(cluster.width / log.width).toBeCloseTo(2, 1);
  });

test('after Next phase a dot travels under its still pill, and the card changes as it lands', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.clock.install();
  const scope = await openExperiment(page, 'Crash the proposer');
  await scope.button('Next phase').click();
  const pill = scope.message('prepare 1.S1, S1 to S2, instance 0');
  const id = await pill.locator('..').getAttribute('data-label');
  const dot = page.locator(`[data-dot="${id}"]`);
  const start = { pill: await pill.boundingBox(), dot: await dot.boundingBox() };

  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.clock.pauseAt(Date.now() + 600_000);
  await scope.button('Next phase').click();
  await page.clock.runFor(200);
  expect((await dot.boundingBox()).y).toBeGreaterThan(start.dot.y + 10);
  expect(await pill.boundingBox()).toEqual(start.pill);
  await expect(scope.server('S2, up')).not.toContainText('1.S1');
  await page.clock.runFor(500);
  await expect(dot).toHaveCount(0);
  await expect(scope.server('S2, up')).toContainText('1.S1');
});
