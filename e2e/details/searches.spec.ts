import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test.use({ viewport: { width: 1280, height: 720 }, contextOptions: { reducedMotion: 'reduce' } });

test('a search of the events scrolls to its current match, and clearing it goes back', async ({
  page,
}) => {
  const scope = new Paxoscope(page);
  await page.goto('./#view=sandbox');
  await scope.button('Race two proposers').click();
  await scope.toEnd();
  await scope.openDetails();
  await scope.tab('Events').click();
  const events = scope.panel('Events');
  const field = page.getByRole('searchbox', { name: 'Search events' });
  await field.pressSequentially('reject');
  await expect(events.locator('[data-match]').last()).toBeInViewport({ ratio: 0.95 });
  await expect(events.locator('[aria-current]')).not.toBeInViewport();
  await field.press('Escape');
  await expect(events.locator('[aria-current]')).toBeInViewport({ ratio: 0.95 });
});

test('the bug filter shows a title’s match, also after scrolling', async ({ page }) => {
  const scope = new Paxoscope(page);
  await page.goto('./#view=sandbox');
  await scope.openDetails();
  await scope.tab('Bugs').click();
  await page.getByRole('tabpanel').getByRole('switch').last().scrollIntoViewIfNeeded();
  await page.getByRole('searchbox', { name: 'Filter the bugs' }).fill('get');
  await expect(page.getByRole('tabpanel').getByText('Get reads the local map')).toBeInViewport({
    ratio: 1,
  });
  await expect(page.locator('.bug-list')).toHaveJSProperty('scrollTop', 0);
});
