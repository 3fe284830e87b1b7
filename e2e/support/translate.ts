import type { Locator, Page } from '@playwright/test';

/**
 * Replaces current and future text nodes with elements containing other text, as browser
 * translation does.
 */
export async function simulateBrowserTranslation(page: Page): Promise<void> {
  await page.evaluate(() => {
    function visit(root: Node): void {
      const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
      const found: Text[] = [];
      while (texts.nextNode()) found.push(texts.currentNode as Text);
      for (const text of found) {
        const { parentElement: parent, data } = text;
        if (!parent || data.trim() === '' || parent.closest('font, style, script')) continue;
        if (parent instanceof SVGElement) text.replaceWith(data);
        else {
          const wrapper = document.createElement('font');
          wrapper.append(data);
          text.replaceWith(wrapper);
        }
      }
    }
    const watch = { childList: true, characterData: true, subtree: true };
    const observer = new MutationObserver((changes) => {
      for (const { target } of changes) visit(target);
      observer.takeRecords();
    });
    visit(document.body);
    observer.observe(document.body, watch);
  });
}

/**
 * The pieces in which Firefox sends an element's text to its translator. It cuts at every box that
 * is not inline, and at what is untranslatable in an element without bare text.
 */
export function listTranslatedPieces(locator: Locator): Promise<string[]> {
  return locator.evaluate((root) => {
    const excluded = '[translate="no"], code, kbd, samp, var';
    const isBlock = (element: Element) =>
      element instanceof SVGElement || !/^(inline|none)$/.test(getComputedStyle(element).display);
    function split(node: Node): string[] {
      const whole = node.textContent?.trim() ? [node.textContent] : [];
      if (!(node instanceof Element)) return whole;
      if (node.matches(excluded)) return [];
      const children = [...node.childNodes];
      const hasBareText = children.some((child) => child instanceof Text && child.data.trim());
      const isCut =
        [...node.querySelectorAll('*')].some(isBlock) ||
        (!hasBareText && node.querySelector(excluded) !== null);
      return isCut ? children.flatMap(split) : whole;
    }
    return root.parentElement?.closest(excluded) ? [] : split(root);
  });
}

/** The shown texts that match a pattern and are open to a translator. */
export function findTranslatable(page: Page, pattern: RegExp): Promise<string[]> {
  return page.evaluate((wanted) => {
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const found: string[] = [];
    while (texts.nextNode()) {
      const { data, parentElement: parent } = texts.currentNode as Text;
      const isOpen = parent?.checkVisibility() && !parent.closest('[translate="no"], code');
      if (isOpen && wanted.test(data)) found.push(data);
    }
    return found;
  }, pattern);
}
