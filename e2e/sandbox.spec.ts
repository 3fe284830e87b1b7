import { Paxoscope } from './paxoscope';
import { expect, test } from './test';
import { PLAYED, Visitor } from './visitor';

const DEVICES = [
  { input: 'mouse', viewport: { width: 1280, height: 720 }, tag: '' },
  { input: 'touch', viewport: { width: 390, height: 844 }, tag: ' @slow' },
  { input: 'keyboard', viewport: { width: 1280, height: 720 }, tag: ' @slow' },
] as const;

for (const { input, viewport, tag } of DEVICES)
  test.describe(`by ${input} at ${viewport.width}x${viewport.height}`, () => {
    test.use({ viewport, hasTouch: input === 'touch' });
    test.slow();

    test(`a key survives a crash, and Min advances after the restart${tag}`, async ({ page }) => {
      const user = new Visitor(page, input);
      await user.enterSandbox();
      await user.send('Put', 'put(a, x) ok');
      await user.activate(user.server('S3, up'));
      await user.send('Get', 'get(a) → x');
      expect(user.activations).toBeLessThanOrEqual(5);

      await expect(user.panel('Log')).toContainText('S3 is holding up garbage collection');
      await expect(user.cell(/^S1, instance 0, decided/)).toBeVisible();
      await user.expectAccessible();

      await user.activate(user.server('S3, crashed'));
      await expect(user.cell(/^S3, instance 1, decided/)).toBeVisible(PLAYED);
      // Done values travel on Paxos messages, so it takes another request to spread them.
      await user.send('Append', 'append(a, x) ok');
      for (const server of ['S1', 'S2', 'S3'])
        await expect(user.cell(`${server}, instance 0, forgotten`)).toBeVisible();
    });

    test(`a Paxos round fills a hole @slow`, async ({ page }) => {
      const user = new Visitor(page, input);
      await user.enterSandbox();
      await user.activate(user.button('Put'));
      // Stepping from the start reaches S1's prepares however far the request has played.
      await user.activate(user.button('More about the run'));
      await user.activate(user.button('Go to start'));
      await user.activate(user.button('Step'));
      await user.activate(user.button('Step'));
      await user.activate(user.server('S1, up'));
      await user.activate(user.button('Play'));
      expect(user.activations).toBeLessThanOrEqual(10);

      await expect(user.cell(/^S2, instance 0, .*hole/)).toBeVisible(PLAYED);
      await expect(user.cell(/^S2, instance 0, decided: no-op/)).toBeVisible(PLAYED);
      await expect(user.request('put(a, x) ok')).toBeVisible(PLAYED);
      await expect(user.button('Play')).toBeVisible(PLAYED);
      await user.expectAccessible();
    });
  });

test('Details opens the other panels, and the address and the links follow', async ({ page }) => {
  const scope = new Paxoscope(page);
  await page.goto('./#view=sandbox');
  await expect(scope.button('Put')).toBeVisible();
  await expect(scope.position).toHaveValue('0');
  await expect(scope.panel('Inspector')).toHaveCount(0);
  await scope.button('Details').click();
  await expect(scope.panel('Inspector')).toBeVisible();
  await expect(page).toHaveURL(/#view=bench$/);

  await page.getByRole('link', { name: 'Course' }).click();
  await page.getByRole('option', { name: /^1\. / }).click();
  await expect(scope.button('Next')).toBeVisible();
  await page.goBack();
  await expect(scope.panel('Inspector')).toBeVisible();
  await page.getByRole('link', { name: 'Check your lab' }).click();
  await expect(scope.button('Choose files…')).toBeVisible();
});
