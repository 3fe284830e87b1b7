import { BugLab, LATE_REJECTIONS_TITLE } from '../support/bugLab.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const TITLE = 'The acceptor ignores its promise';

test('toggling a bug appears on screen, in the events and on the timeline, and can be undone', async ({
  page,
}) => {
  const lab = new BugLab(page);
  const { scope } = lab;
  await scope.openPaused();
  await lab.open('Bugs');
  await expect(lab.badge).toHaveCount(0);
  await lab.rule(TITLE).click();
  await expect(lab.rule(TITLE)).toBeChecked();
  await expect(lab.badge).toContainText(TITLE);
  const sentence = `Bug enabled: “${TITLE}”.`;
  await expect(scope.narration).toHaveText(sentence);
  await scope.tab('Events').click();
  await expect(scope.panel('Events')).toContainText(sentence);
  await lab.open('Bugs');
  const marked = scope.panel('Timeline').locator('title', { hasText: sentence });
  await expect(marked).toHaveCount(1);
  expect(await lab.violations()).toEqual([]);

  // Before the toggle no bug is active, and the badge's space stays reserved.
  await scope.stepBack();
  await expect(page.getByText('No bug is enabled at this event')).toBeVisible();
  await scope.step();
  await page.getByRole('button', { name: `Disable: ${TITLE}` }).click();
  await expect(lab.badge).toHaveCount(0);
  await expect(lab.rule(TITLE)).not.toBeChecked();
  await scope.button('Undo').click();
  await expect(lab.badge).toContainText(TITLE);
});

test('an enabled bug is included in the link', async ({ page, browser }) => {
  const lab = new BugLab(page);
  const { scope } = lab;
  await scope.openPaused();
  await scope.step(3);
  await lab.open('Bugs');
  await lab.rule(TITLE).click();
  await scope.button('Share').click();
  const link = page.getByRole('textbox', { name: 'Link to this moment' });
  await expect(link).toHaveValue(/#view=\w+&run=/);
  const elsewhere = await browser.newContext({ reducedMotion: 'reduce' });
  const other = new BugLab(await elsewhere.newPage());
  await other.page.goto(await link.inputValue());
  await expect(other.badge).toContainText(TITLE);
  await elsewhere.close();
});

test('the bug list can be filtered, shows what each bug violates, and plays its lesson', async ({
  page,
}) => {
  const lab = new BugLab(page);
  const { scope } = lab;
  await scope.openPaused('multi/stable-leader');
  await lab.open('Bugs');
  await page.getByRole('searchbox', { name: 'Filter the bugs' }).fill('late rejection');
  await expect(page.getByRole('switch')).toHaveCount(1);
  await page.getByRole('button', { name: `More about “${LATE_REJECTIONS_TITLE}”` }).click();
  await expect(page.getByText('Breaks a rule:')).toBeVisible();
  await page.getByRole('button', { name: 'Play the lesson' }).click();
  await expect(page.getByRole('combobox', { name: 'Scenario' })).toHaveValue(
    'bugs/late-rejections',
  );
  await expect(lab.badge).toContainText(LATE_REJECTIONS_TITLE);
});

test('the bug badge stays visible on a phone and opens the bug lab', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const lab = new BugLab(page);
  await lab.scope.openPaused('bugs/late-rejections');
  await expect(lab.badge).toBeVisible();
  await lab.scope.panel('Log').scrollIntoViewIfNeeded();
  await expect(lab.badge).toBeVisible();
  await page.getByRole('button', { name: 'Bugs enabled:' }).click();
  await expect(lab.rule(LATE_REJECTIONS_TITLE)).toBeChecked();
  expect(await lab.violations()).toEqual([]);
});
