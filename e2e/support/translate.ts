import type { Page } from '@playwright/test';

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
