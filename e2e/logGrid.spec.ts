import { Paxoscope } from './paxoscope';
import { expect, test } from './test';

test.use({ viewport: { width: 1280, height: 720 }, contextOptions: { reducedMotion: 'reduce' } });

for (const protocol of ['basic', 'multi', 'pmmc'])
  test(`at 1280×720 the sandbox’s log shows several slots of all servers: ${protocol}`, async ({
    page,
  }) => {
    const scope = new Paxoscope(page);
    await page.goto('./#view=sandbox');
    await page.getByRole('combobox', { name: 'Protocol' }).selectOption(protocol);
    // Details leaves neither its narrow log nor its selection behind.
    await scope.button('Why this value?').click();
    await expect(page.locator('.log-column[aria-selected="true"]')).toHaveCount(1);
    await scope.button('Details').click();
    await expect(page.locator('.log-column[aria-selected="true"]')).toHaveCount(0);
    const names = scope.panel('Log').getByRole('rowheader', { name: /^S\d/ });
    for (const [servers, slots] of [
      [3, protocol === 'basic' ? 4 : 3],
      [5, protocol === 'basic' ? 4 : 3],
      [9, protocol === 'basic' ? 4 : 3],
    ]) {
      await page.getByRole('combobox', { name: 'Servers' }).selectOption(String(servers));
      await scope.button('Put').click();
      await expect(names).toHaveCount(servers);
      await expect(page.locator('.log-column')).toHaveCount(slots);
      await expect(page.locator('.log-heading')).toHaveText(
        protocol === 'basic' ? ['Done', 'Min', 'store'] : ['Applied', 'First kept', 'store'],
      );
      for (let server = 1; server <= servers; server++)
        await expect(scope.cell(`S${server}, key/value store`)).toBeInViewport({ ratio: 0.99 });
      await expect(scope.cell(/^S1, key\/value store/)).toHaveClass('log-field');
    }
  });
