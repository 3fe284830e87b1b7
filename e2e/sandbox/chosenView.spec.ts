import { LogSetup } from '../support/logSetup.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 1366, height: 768 } });

test('the chosen view stays through a visit, Details, Start over, Undo and a reload', async ({
  page,
}) => {
  const scope = new Paxoscope(page);
  await page.goto('./#view=sandbox');
  for (let count = 0; count < 2; count++) await scope.button('Put').click();
  await scope.toEnd();
  await scope.pictureChoice('Ballots').click();
  await page.getByRole('columnheader', { name: 'Instance 0' }).click();
  await expect(scope.button('Back to the latest')).toBeVisible();
  await expect(scope.pictureChoice('Ballots')).toBeChecked();

  const cluster = scope.pictureChoice('Cluster');
  await cluster.click();
  for (const name of ['Back to the latest', 'Details', 'Close the panel', 'Start over', 'Undo']) {
    await scope.button(name).click();
    await expect(cluster, name).toBeChecked();
  }
  await scope.choose('Experiments', 'Race two proposers');
  await expect(scope.pictureChoice('Ballots')).toBeChecked();
  await scope.button('Start over').click();
  await expect(cluster).toBeChecked();
  await expect(page).toHaveURL(/picture=cluster/);
  await page.reload();
  await expect(cluster).toBeChecked();
});

test('in Present, Cluster has the log beside it once the run has several slots', async ({
  page,
}) => {
  const scope = new Paxoscope(page);
  await page.goto('./#view=sandbox&protocol=multi&picture=cluster');
  await scope.button('Present').click();
  await expect(scope.button('Exit')).toBeVisible();
  await expect(scope.panel('Cluster')).toBeVisible();
  await expect(scope.panel('Log')).toHaveCount(0);
  await scope.button('Exit').click();
  await new LogSetup(page).beginWithPreset('A takeover');
  await scope.button('Present').click();
  await expect(scope.button('Exit')).toBeVisible();
  await expect(scope.panel('Cluster')).toBeVisible();
  await expect(scope.panel('Log')).toContainText('A');
});
