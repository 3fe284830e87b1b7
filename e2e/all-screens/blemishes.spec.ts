import { findLastingBlemishes } from '../support/blemishes';
import { expect, test } from '../support/test';
import { Visitor } from '../support/visitor';

/** Each style plants one fault in the sandbox. */
const FAULTS = [
  ['.sidebar-title { margin-bottom: -1.9em !important }', /^overlap: “Lose messages”/],
  ['.narration { max-width: 5em; overflow: hidden; white-space: nowrap }', /^cut: /],
  ['.log-title { translate: -1.5em }', /^across an edge: “Log”/],
  ['.keep-sending { position: relative; top: -60px }', /^covered: “Append”/],
] as const;

test('the random user’s checks find each fault that is planted in a clean picture', async ({
  page,
}) => {
  const user = new Visitor(page, 'mouse');
  await user.enterSandbox();
  await user.button('Put').click();
  await user.button('Go to end').click();
  await user.playUntil(user.request('a=x ok'));
  expect(await findLastingBlemishes(page)).toEqual([]);

  for (const [style, blemish] of FAULTS) {
    // The security policy forbids a style element.
    await page.evaluate((text) => {
      const sheet = new CSSStyleSheet();
      sheet.replaceSync(text);
      document.adoptedStyleSheets = [sheet];
    }, style);
    expect
      .soft(await findLastingBlemishes(page), style)
      .toContainEqual(expect.stringMatching(blemish));
  }
});
