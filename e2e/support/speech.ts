import type { Page } from '@playwright/test';

/** What a screen reader would be told by the page's announcer. */
export interface Speech {
  /** Each announcement since the page was opened, in order. */
  all(): Promise<string[]>;
  /** The same as one text. */
  text(): Promise<string>;
  forget(): Promise<void>;
}

/** Records the announcer through its closed shadow root. Call it before opening the page. */
export async function listen(page: Page): Promise<Speech> {
  await page.addInitScript(() => {
    const said = [];
    window.said = said;
    const { attachShadow } = Element.prototype;
    Element.prototype.attachShadow = function (options) {
      const root = attachShadow.call(this, options);
      new MutationObserver((changes) => {
        const added = changes.flatMap(({ addedNodes }) => [...addedNodes]);
        const messages = added.filter((node) => node.parentElement?.ariaLive === 'polite');
        said.push(...messages.map((node) => node.innerHTML));
      }).observe(root, { subtree: true, childList: true });
      return root;
    };
  });
  const all = (): Promise<string[]> => page.evaluate(() => window.said);
  return {
    all,
    text: async () => (await all()).join(' '),
    forget: () => page.evaluate(() => void window.said.splice(0)),
  };
}
