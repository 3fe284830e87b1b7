import AxeBuilder from '@axe-core/playwright';
import { expect, type Page } from '@playwright/test';

/** By rule, the elements that it reports wrongly. `docs/accessibility.md` lists the real exceptions. */
const FALSE_ALARMS: Readonly<Record<string, readonly string[]>> = {
  'label-content-name-mismatch': [
    // These hold a state, and have no label. Their names say in a sentence what they show in several places.
    '.log-cell',
    '.column-body',
    '.cluster-server',
    '.votes-cell',
    '.call-history-call',
    // The name has the slide's number and its whole caption, with the event between them.
    '.editor-slides button[aria-label^="Slide "]',
  ],
  // The header above the log's chips has its name in `aria-label`, which screen readers speak.
  'empty-table-header': ['.log-ticks'],
  'target-size': [
    // The marks above the slider overlap its box, but the whole height of its track takes a click.
    '.playback-position',
    // The criterion allows a small target that has a large equivalent. The slider reaches every event of these marks.
    '.run-marks > button',
    // Next, Back and Overview reach every slide of these dots.
    '.slide-dots button',
    // This one is a real exception, which the manual lists. It is as high as the line of code that it stands for.
    '.code-fold',
  ],
};

/** Leaves the false alarms out of its results. */
class Scanner extends AxeBuilder {
  readonly #page: Page;

  constructor(page: Page) {
    super({ page });
    this.#page = page;
  }

  override async analyze() {
    const results = await super.analyze();
    for (const violation of results.violations) {
      const isFalse = await this.#page.evaluate(
        ([targets, excepted]) =>
          targets.map((target) =>
            excepted.some((one) => document.querySelector(target)?.matches(one)),
          ),
        [violation.nodes.map(({ target }) => String(target)), FALSE_ALARMS[violation.id] ?? []],
      );
      violation.nodes = violation.nodes.filter((_, index) => !isFalse[index]);
    }
    return { ...results, violations: results.violations.filter(({ nodes }) => nodes.length > 0) };
  }
}

/**
 * Axe with its default rules, and two rules of WCAG 2.2 AA that it leaves off. It does not describe the
 * elements that pass, and the legacy mode saves opening a second page, which only frames from other origins need.
 */
export const axe = (page: Page): AxeBuilder =>
  new Scanner(page).setLegacyMode().options({
    resultTypes: ['violations'],
    rules: { 'label-content-name-mismatch': { enabled: true }, 'target-size': { enabled: true } },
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
