// @vitest-environment happy-dom
import { cross } from 'd3-array';
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, test } from 'vitest';
import { emphasize, Prose } from './Prose.tsx';
import { TextWithValues, ValueNamesContext } from './TextWithValues.tsx';
import { ValueMention } from './ValueChip.tsx';

Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });

async function render(view) {
  const page = document.createElement('div');
  const root = createRoot(page);
  const draw = (next) => act(async () => root.render(next));
  await draw(view);
  return { page, draw };
}

/** Replaces each text node with an element, and reverses the order of the words. */
function translate(element: Element): void {
  if (element.getAttribute('translate') === 'no') return;
  for (const child of element.children) translate(child);
  const nodes = [...element.childNodes].map((node) =>
    node instanceof Text
      ? Object.assign(document.createElement('font'), { textContent: node.data.toUpperCase() })
      : node,
  );
  element.replaceChildren(...nodes.toReversed());
}

const chip = (text: string) => <ValueMention text={text} styleIndex={0} punctuation="." />;

const SENTENCES = [
  ['S1 waits'],
  ['S1 accepts ', chip('pear')],
  ['S2 accepts ', chip('pear')],
  [chip('pear'), ' is chosen'],
  ['S1 ', emphasize('strong', ['adopts ', chip('pear')]), ' now'],
  ['S1 ', emphasize('strong', ['drops ', chip('pear')]), ' now'],
  ['S1 ', emphasize('em', ['drops ', chip('pear')]), ' now'],
];

test('any sentence replaces any other that has been translated', async () => {
  for (const [first, second] of cross(SENTENCES, SENTENCES, (a, b) => [a, b])) {
    if (first === second) continue;
    const { page, draw } = await render(<Prose parts={first} />);
    translate(page);
    await draw(<Prose parts={second} />);
    expect(page.innerHTML).toBe((await render(<Prose parts={second} />)).page.innerHTML);
  }
});

test('a sentence that stays keeps its translation', async () => {
  const { page, draw } = await render(<Prose parts={['S1 accepts ', chip('pear')]} />);
  translate(page);
  await draw(<Prose parts={['S1 accepts ', chip('pear')]} />);
  expect(page.textContent).toBe('.pearS1 ACCEPTS ');
});

test.each([
  ['Cat wins, but Catherine appears.', ['Cat'], ['Cat']],
  ['It answers accept(5, Bob) with k+=a.', [], ['accept(5, Bob)', 'k+=a']],
  ['So Min = 1 (for now).', [], []],
  ['Both a.* and a.* [b] are values, but ab is not.', ['a.*', 'a.* [b]', ''], ['a.*', 'a.* [b]']],
])('%j keeps its values and code from a translator', async (text, values, kept) => {
  const { page } = await render(
    <ValueNamesContext value={values}>
      <TextWithValues text={text} />
    </ValueNamesContext>,
  );
  expect(page.textContent).toBe(text);
  expect([...page.querySelectorAll('[translate="no"]')].map((one) => one.textContent)).toEqual(
    kept,
  );
});
