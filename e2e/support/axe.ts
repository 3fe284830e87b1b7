import AxeBuilder from '@axe-core/playwright';
import { expect, type Page } from '@playwright/test';

/**
 * Axe with its default rules but one. It does not describe the elements that pass, and the legacy
 * mode saves opening a second page, which only frames from other origins need.
 */
export const axe = (page: Page): AxeBuilder =>
  new AxeBuilder({ page }).setLegacyMode().options({
    resultTypes: ['violations'],
    // The name of an arrow or a cell says in words what it shows in symbols and in another order.
    rules: { 'label-content-name-mismatch': { enabled: false } },
  });

/**
 * Scans the page with every rule, and then for contrast in each further theme. Switching the theme
 * in place saves setting the scene again.
 * @param scope a selector for the part to scan
 */
export async function expectAccessible(
  page: Page,
  furtherThemes: string[] = [],
  scope = 'html',
): Promise<void> {
  const root = page.locator('html');
  const ownTheme = await root.getAttribute('data-theme');
  const setTheme = (theme: string) =>
    root.evaluate((html, name) => html.setAttribute('data-theme', name), theme);
  expect(await listViolations(axe(page).include(scope)), ownTheme).toEqual([]);
  for (const theme of furtherThemes) {
    await setTheme(theme);
    expect(
      await listViolations(axe(page).include(scope).withRules('color-contrast')),
      theme,
    ).toEqual([]);
  }
  await setTheme(ownTheme);
}

async function listViolations(scan: AxeBuilder): Promise<string[]> {
  const { violations } = await scan.analyze();
  return violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`));
}
