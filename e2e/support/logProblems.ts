import type { Page } from '@playwright/test';

/**
 * Lists what is misleading in each drawn log: different values that are shortened to the same text,
 * and labels of Min or Done that are not under the column that they name.
 */
export const findLogProblems = (page: Page): Promise<string[]> =>
  page.locator('.log-grid').evaluateAll((grids) =>
    grids.flatMap((grid) => {
      const all = (selector: string): HTMLElement[] => [
        ...grid.querySelectorAll<HTMLElement>(selector),
      ];
      /** @param identify returns something that differs only between different values */
      const findAlike = (selector: string, identify: (one: HTMLElement) => unknown): string[] =>
        [...Map.groupBy(all(selector), (one) => one.textContent)]
          .filter(([text, group]) => text.includes('…') && new Set(group.map(identify)).size > 1)
          .map(([text]) => `different values read "${text}"`);
      const misplaced = all('.log-server > .log-label:not([data-quiet])').flatMap((label) => {
        const [, slot] = /^[A-Z][a-z ]+ (\d+),?$/.exec(label.textContent) ?? [];
        const column = all(`.log-column[data-seq="${slot}"]`)[0]?.getBoundingClientRect();
        const { left, right } = label.getBoundingClientRect();
        const isAway = column && (right < column.left || left > column.right);
        return isAway ? `"${label.textContent}" is not under its column` : [];
      });
      return [
        ...findAlike('.log-value', (one) => one.closest<HTMLElement>('.log-cell')?.dataset.look),
        ...findAlike('[data-field="store"] > b', (one) => one.dataset.stale),
        ...misplaced,
      ];
    }),
  );
