import { expectAccessible } from '../support/axe.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** Two clients, a server that reads from its own map, and a stale read. */
const OLD_ANSWER = {
  format: 'paxoscope/1',
  title: 'An old answer',
  cluster: { protocol: 'basic', peers: 3, clerks: 2, seed: 3, broken: ['local-read'] },
  script: [
    {
      partition: [
        ['S1', 'S2', 'C1'],
        ['S3', 'C2'],
      ],
    },
    { call: { clerk: 'C1', op: 'put', key: 'x', value: '1', to: ['S1'], wait: 5000 } },
    { at: 1000, call: { clerk: 'C2', op: 'get', key: 'x', to: ['S3'], wait: 5000 } },
  ],
};

class Safety extends Paxoscope {
  get safety() {
    return this.panel('Safety');
  }

  get requests() {
    return this.panel('Requests');
  }

  async paste(scenario: object): Promise<void> {
    await this.page.evaluate((text) => {
      const data = new DataTransfer();
      data.setData('text/plain', text);
      window.dispatchEvent(new ClipboardEvent('paste', { clipboardData: data }));
    }, JSON.stringify(scenario));
  }
}

test('“Safe so far” opens the properties, and the keys go through the history of an append', async ({
  page,
}) => {
  const scope = new Safety(page);
  await scope.openPaused('life-of-an-append');
  await page.getByRole('button', { name: 'Safe so far' }).click();
  await expect(scope.safety.locator('.safety-verdict')).toHaveText(
    /^\d+ properties are monitored$/,
  );

  await scope.tab('Requests').click();
  await expect(scope.requests).toContainText('No client has called yet');
  await scope.toEnd();
  await expect(scope.requests.locator('.safety-verdict')).toHaveText('Linearizable: all 2 results');
  const bars = scope.requests.getByRole('group', { name: /^Client calls/ });
  await expect(bars.getByRole('button')).toHaveCount(2);
  await bars.getByRole('button', { name: /^C1 k\+=x: took effect as number 1/ }).focus();
  await page.keyboard.press('ArrowRight');
  await expect(
    bars.getByRole('button', { name: 'C2 get k: took effect as number 2; then k held “x”.' }),
  ).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(scope.requests.locator('.call-history-description')).toContainText(
    'took effect as number 2',
  );
});

test('a violation stops the run; its proof is shown, highlighted and closed', async ({ page }) => {
  test.slow();
  const scope = new Safety(page);
  await scope.openPaused('life-of-an-append');
  await scope.paste(OLD_ANSWER);
  await page.getByRole('combobox', { name: 'Speed' }).selectOption('1');
  await scope.button('Play').click();
  const alert = page.locator('.problem').filter({ hasText: 'Rule broken' });
  await expect(alert).toContainText('S3’s reply does not come from the log. What must hold');
  await expect(scope.button('Play')).toBeVisible();
  await alert.getByRole('button', { name: 'Show the proof' }).click();
  await expect(alert).toHaveCount(0);
  const proof = scope.safety.getByRole('listitem').filter({ hasText: 'Go back before it' });
  await expect(proof.getByRole('button', { name: 'Proof' })).toBeFocused();
  await expect(proof).toContainText('S3');
  await expect(page.locator('.timeline-marker[data-kind="rule"]')).toHaveCount(1);
  await expect(page.locator('.playback-violations rect')).toHaveCount(1);
  const broken = Number(await scope.position.inputValue());
  await proof.getByRole('button', { name: 'Go back before it' }).click();
  await expect(scope.position).toHaveValue(String(broken - 1));
  await expect(scope.safety).toContainText(`Later on this branch: rule broken at event ${broken}`);

  // The read returns a stale value.
  await scope.toEnd();
  await scope.tab('Requests').click();
  await expect(scope.requests.locator('.safety-verdict')).toHaveText('Not linearizable');
  await expect(scope.requests).toContainText(
    'get x → nothing by C2 cannot be placed: x holds “1” by then; put x=1 by C1 had returned before it began.',
  );
});

test('axe finds nothing in the safety panel', async ({ page }) => {
  test.slow();
  const scope = new Safety(page);
  await page.goto('./#paused&scenario=life-of-an-append');
  await expect(scope.button('Step')).toBeVisible();
  await scope.paste(OLD_ANSWER);
  await scope.toEnd();
  await scope.tab('Safety').click();
  await scope.safety
    .getByRole('listitem')
    .filter({ hasText: 'Some order of all calls' })
    .getByRole('button', { name: 'Proof' })
    .click();
  await expect(scope.safety).toContainText('Go back before it');
  await expectAccessible(page, ['dark', 'projector']);
  await scope.tab('Requests').click();
  await expect(scope.requests.locator('.safety-verdict')).toHaveText('Not linearizable');
  await expectAccessible(page, ['dark', 'projector']);
});
