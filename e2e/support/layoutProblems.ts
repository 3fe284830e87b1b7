import type { Frame, Page } from '@playwright/test';

/**
 * Describes everything a user cannot currently see or reach; empty if there is nothing. Each
 * control, once scrolled to, must be fully in the window and uncovered. Panels must have a usable
 * size, cards and clerks must not touch, text in the header, tabs and cards must not be clipped,
 * the page must not scroll sideways, and nothing may scroll on past its visible content.
 */
export async function findLayoutProblems(page: Page | Frame): Promise<string[]> {
  return page.evaluate(() => {
    const faults: string[] = [];
    const all = (selector: string) =>
      [...document.querySelectorAll<HTMLElement>(selector)].filter((one) =>
        one.checkVisibility({ visibilityProperty: true, opacityProperty: true }),
      );
    const nameOf = (one: Element) =>
      one.getAttribute('aria-label') ?? one.textContent?.trim().slice(0, 40) ?? one.className;
    const fail = (what: string, one: Element, more = '') =>
      faults.push(`${what}: ${nameOf(one)} ${more}`.trim());

    const { scrollWidth, clientWidth } = document.documentElement;
    if (scrollWidth > clientWidth) faults.push(`the page is ${scrollWidth} px wide`);

    // A text for screen readers is positioned absolutely, so it can lengthen an outer scroller.
    const scrollers = all('*').filter((one) => /auto|scroll/.test(getComputedStyle(one).overflowY));
    const heights = scrollers.map((one) => one.scrollHeight);
    const hiddenTexts = all('.visually-hidden');
    for (const text of hiddenTexts) text.style.position = 'fixed';
    for (const [i, scroller] of scrollers.entries())
      if (heights[i] > scroller.scrollHeight + 1) fail('scrolls into blank space', scroller);
    for (const text of hiddenTexts) text.style.position = '';

    for (const panel of all('[data-region]')) {
      const { width, height } = panel.getBoundingClientRect();
      // Beside a slide's lanes, the log is only as wide as the columns that the slide asks for.
      const fitsColumns = panel.matches('.slide-diagrams .timeline-with-log [data-region="Log"]');
      // Beside a contest for the first slot, a log has only that slot, the next one and the store.
      const minWidth = panel.matches('.timeline-and-log [data-region="Log"]') ? 160 : 220;
      if ((width < minWidth && !fitsColumns) || height < 120)
        fail('small', panel, `${width}x${height}`);
    }

    // Users expect to scroll in a panel's body, and its controls are repetitive.
    const controls = 'button, select, input, [role="tab"], [role^="menuitem"]';
    const menu = document.querySelector('[role="menu"]') ? '[role="menu"] ' : '';
    for (const control of all(`${menu}:is(${controls})`)) {
      if (control.closest('.visually-hidden, .cluster-label')) continue;
      control.scrollIntoView({ block: 'nearest', inline: 'nearest', behavior: 'instant' });
      const { left, right, top, bottom } = control.getBoundingClientRect();
      if (left < -1 || top < -1 || right > innerWidth + 1 || bottom > innerHeight + 1)
        fail('outside', control, `${left},${top} to ${right},${bottom}`);
      const [x, y] = [(left + right) / 2, (top + bottom) / 2];
      const there = document.elementsFromPoint(x, y).find((one) => !one.closest('.cluster-label'));
      if (there && !control.contains(there) && !there.closest('label')?.contains(control))
        fail('covered', control, `by ${there.tagName} ${there.className}`);
    }

    const boxes = all('.cluster-node, .cluster-client').map((one) => ({
      one,
      box: one.getBoundingClientRect(),
    }));
    for (const [i, a] of boxes.entries())
      for (const b of boxes.slice(i + 1))
        if (
          a.box.left < b.box.right &&
          b.box.left < a.box.right &&
          a.box.top < b.box.bottom &&
          b.box.top < a.box.bottom
        )
          fail('touch', a.one, `and ${nameOf(b.one)}`);

    for (const text of all('.narration, .tab-bar-tab, .cluster-server, .cluster-server *')) {
      const isCard = text.matches('.cluster-server');
      if (!isCard && getComputedStyle(text).overflow === 'visible') continue;
      if (text.scrollWidth > text.clientWidth + 1 || text.scrollHeight > text.clientHeight + 1)
        fail('cut', text);
    }
    scrollTo(0, 0);
    return faults;
  });
}
