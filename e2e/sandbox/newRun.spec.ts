import { asText, says } from '../../src/testing/captions.testkit.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test('a new run starts with the chosen number of servers and survives a reload', async ({
  page,
}) => {
  const scope = new Paxoscope(page);
  await scope.openPaused();
  await scope.choose('More', 'New run…');
  const form = page.getByRole('dialog', { name: 'New run' });
  await form.getByRole('combobox', { name: 'Servers' }).selectOption('5');
  await form.getByRole('combobox', { name: 'Clients' }).selectOption('0');
  await form.getByRole('button', { name: 'Begin' }).click();

  await expect(form).toBeHidden();
  await expect(scope.server('S5, up')).toBeVisible();
  await expect(scope.button('Play')).toBeVisible();
  await expect(scope.narration).toContainText(says.libraryIntroduced());

  await scope.choose('Actions for S5 in the table', /^Propose…/);
  const start = page.getByRole('dialog');
  await start.getByRole('textbox', { name: 'Value' }).fill('pear');
  await start.getByRole('button', { name: 'Propose' }).click();
  await scope.step(2);
  await scope.sessionKept();
  await page.reload();
  await expect(scope.server('S5, up')).toBeVisible();
  await expect(scope.position).not.toHaveValue('0');
});

test('a new run can have a leader and clients', async ({ page }) => {
  const scope = new Paxoscope(page);
  await scope.openPaused();
  await scope.choose('More', 'New run…');
  const form = page.getByRole('dialog', { name: 'New run' });
  await form
    .getByRole('combobox', { name: 'Consensus protocol' })
    .selectOption({ label: 'Multi-Paxos, a leader' });
  await form
    .getByRole('combobox', { name: 'A preempted leader' })
    .selectOption('retries immediately');
  await form.getByRole('combobox', { name: 'Clients' }).selectOption('2');
  await form.getByRole('button', { name: 'Begin' }).click();

  await expect(page.getByRole('combobox', { name: 'When preempted' })).toHaveValue('retry');
  await expect(scope.panel('Key/value')).toContainText('C2');
  await expect(scope.narration).toContainText(asText(says.firstLeader({ server: 'S2' }), '.'));
  await scope.button('Step back').click();
  await expect(scope.narration).toContainText('promise of 1.S2');
});
