import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test.use({ viewport: { width: 1280, height: 720 }, contextOptions: { reducedMotion: 'reduce' } });

for (const protocol of ['basic', 'multi', 'pmmc'])
  test(`at 1280×720 the sandbox’s log shows several slots of all servers: ${protocol}`, async ({
    page,
  }) => {
    const scope = new Paxoscope(page);
    await page.goto('./#view=sandbox');
    await page.getByRole('combobox', { name: 'Protocol' }).selectOption(protocol);
    // Details leaves neither its narrow log nor its selection behind.
    await scope.openDetails();
    await page.locator('.log-column').first().click();
    await expect(page.locator('.log-column[aria-selected="true"]')).toHaveCount(1);
    await scope.button('Details').click();
    await expect(page.locator('.log-column[aria-selected="true"]')).toHaveCount(0);
    const names = scope.panel('Log').getByRole('rowheader', { name: /^S\d/ });
    for (const servers of [3, 5, 9]) {
      await page.getByRole('combobox', { name: 'Servers' }).selectOption(String(servers));
      await scope.button('Put').click();
      await expect(names).toHaveCount(servers);
      // These are the slot in use, and two empty ones in which to propose.
      await expect(page.locator('.log-column').nth(2)).toBeInViewport();
      await expect(page.locator('[data-field-heading]')).toHaveText(
        protocol === 'basic'
          ? ['Done', 'Min', 'Store']
          : ['Applied', protocol === 'pmmc' ? 'Votes from' : 'First kept', 'Store'],
      );
      for (let server = 1; server <= servers; server++)
        await expect(scope.cell(`S${server}, key/value store`)).toBeInViewport({ ratio: 0.99 });
      await expect(scope.cell(/^S1, key\/value store/)).toHaveClass('log-field');
    }
  });

test('the arrow keys work after the log’s form has closed', async ({ page }) => {
  const scope = new Paxoscope(page);
  await page.goto('./#view=sandbox');
  await scope.cell(/^S2, instance 1/).press('Enter');
  await expect(scope.button('Propose')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(scope.cell(/^S2, instance 1/)).toBeFocused();
  await page.keyboard.press('ArrowLeft');
  await expect(scope.cell(/^S2, instance 0/)).toBeFocused();
});

test('in PMMC, a crashed replica’s cell offers no proposal', async ({ page }) => {
  const scope = new Paxoscope(page);
  const label = page.locator('.log-cell > .click-label');
  await page.goto('./#view=sandbox&protocol=pmmc');
  await scope.lane('S1').click();
  await scope.cell(/^S2, slot 2/).hover();
  await expect(label).toHaveText('propose…');
  await scope.cell(/^S1, slot 2/).hover();
  await expect(label).toHaveCount(0);
});

test('a clicked instance stays under the pointer, during an outage and after it', async ({
  page,
}) => {
  const scope = new Paxoscope(page);
  // With half of this picture, the log shows the instances that are clicked.
  await page.setViewportSize({ width: 1460, height: 720 });
  await page.goto('./#view=sandbox');
  await scope.widenLog();
  async function put(count) {
    for (let i = 0; i < count; i++) {
      await scope.button('Put').click();
      await scope.toEnd();
    }
  }
  async function expectStill(instance) {
    const heading = page.getByRole('columnheader', {
      name: new RegExp(`^Instance ${instance}\\b`),
    });
    const findLeft = async () => (await heading.boundingBox()).x;
    await heading.hover();
    const before = await findLeft();
    await heading.click();
    await expect(scope.cell(new RegExp(`^S1, instance ${instance + 1}\\b`))).toHaveAccessibleName(
      /untouched/,
    );
    await expect.poll(findLeft).toBeCloseTo(before, 0);
    await scope.toEnd();
  }
  await put(2);
  await scope.button('Crash server S3').click();
  await put(8);
  await expectStill(8);
  await scope.button('Restart server S3').click();
  await put(3);
  for (const instance of [7, 8, 11]) await expectStill(instance);

  // Instance 10 left S3 with a hole, and showing that matters more than holding still.
  await page.getByRole('columnheader', { name: /^Instance 10\b/ }).click();
  await expect(scope.cell(/^S3, instance 2\b/)).toBeInViewport();
});
