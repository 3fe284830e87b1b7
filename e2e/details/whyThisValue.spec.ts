import { says } from '../../src/testing/captions.testkit.ts';
import { axe } from '../support/axe.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

for (const [width, height] of [
  [1280, 720],
  [390, 844],
  [844, 390],
] as const) {
  test(`at ${width}x${height}, Enter on a slot’s heading leads to its votes`, async ({ page }) => {
    const scope = new Paxoscope(page);
    await page.setViewportSize({ width, height });
    await page.goto('./#view=sandbox&paused&scenario=lost-decision');
    await scope.toEnd();
    await page.getByRole('columnheader', { name: 'Instance 0' }).press('Enter');
    await expect(scope.narration).toContainText(says.wasChosen({ place: 'instance 0' }));
    await scope.button('Why this value?').press('Enter');
    const dialog = page.getByRole('dialog', { name: 'Instance 0: why this value?' });
    await expect(dialog.getByRole('columnheader', { name: 'S3' })).toBeInViewport();
    await expect(dialog.getByRole('list', { name: 'Ballots' })).toContainText(
      'could pick any value',
    );
    await expect(dialog.locator(':focus')).toHaveCount(1);
    expect((await axe(page).include('dialog').analyze()).violations).toEqual([]);

    await page.keyboard.press('Escape');
    await expect(scope.button('Why this value?')).toBeFocused();
    await expect(scope.panel('Inspector')).toHaveCount(0);
  });
}

test('a visit to an adopted slot keeps the ballot that had to adopt its value', async ({
  page,
}) => {
  const scope = new Paxoscope(page);
  await page.goto('./#view=sandbox&protocol=multi');
  await page.getByRole('button', { name: /^Crash the leader/ }).click();
  await scope.toEnd();
  await page.getByRole('columnheader', { name: /^Slot 1/ }).press('Enter');
  await scope.button('Why this value?').click();
  await expect(page.getByRole('list', { name: 'Ballots' })).toContainText('was forced');
});

test('“Why this value?” does not pin the panels after a new request', async ({ page }) => {
  const scope = new Paxoscope(page);
  await page.goto('./#view=sandbox');
  await scope.button('Put').click();
  await scope.toEnd();
  await scope.openDetails();
  await scope.button('Why this value?').click();
  await expect(scope.panel('Inspector')).toBeVisible();
  await scope.button('Details').click();
  await scope.button('Append').click();
  await scope.toEnd();
  await expect(scope.narration).toContainText(says.answered({ value: 'a+=y' }));
  await scope.pictureChoice('Cluster').click();
  for (const name of ['Cluster', 'State machines'])
    await expect(scope.panel(name)).toContainText('instance 1');
});
