// @vitest-environment happy-dom
import { act, type ReactElement } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, test } from 'vitest';

Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });

function drawing() {
  const page = document.createElement('div');
  const root = createRoot(page);
  return { page, draw: (view: ReactElement) => act(async () => root.render(view)) };
}

/**
 * Mimics browser translation: replaces every text node with an element containing the same text.
 */
function translate(page: HTMLElement): void {
  const texts = document.createTreeWalker(page, NodeFilter.SHOW_TEXT);
  const found: ChildNode[] = [];
  while (texts.nextNode()) found.push(texts.currentNode as ChildNode);
  for (const text of found) {
    if (!text.textContent?.trim()) continue;
    const wrapper = document.createElement('font');
    wrapper.textContent = text.textContent;
    text.replaceWith(wrapper);
  }
}

const Sentence = ({ n }: { n: number }) => <p>event {n} of 9</p>;

const Neighbour = ({ n }: { n: number }) => (
  <p>
    {n} <b>events</b>
  </p>
);

const Gone = ({ n }: { n: number }) => (
  <p>
    {n === 1 && <b>!</b>}event {n}
  </p>
);

const InPlace = ({ n }: { n: number }) => <p>So {n === 1 ? <b>it</b> : 'they'} went</p>;

const List = ({ n }: { n: number }) => <p>{['a', <b key="b">b</b>, n]}</p>;

const Fragments = ({ n }: { n: number }) => (
  <p>
    <b>events</b>
    {n > 1 && <> more</>}
  </p>
);

const Picture = ({ n }: { n: number }) => (
  <svg aria-hidden="true">
    <title>Picture {n}</title>
    <text>
      event <tspan>{n}</tspan> of {n}
    </text>
  </svg>
);

test.each([Sentence, Neighbour, Gone, InPlace, List, Fragments, Picture])(
  '%o re-renders after a translation',
  async (View) => {
    const [translated, plain] = [drawing(), drawing()];
    for (const n of [1, 2, 1]) {
      await translated.draw(<View n={n} />);
      await plain.draw(<View n={n} />);
      expect(translated.page.textContent).toBe(plain.page.textContent);
      translate(translated.page);
    }
  },
);

test('siblings of a conditional text are preserved', async () => {
  const { page, draw } = drawing();
  const view = (wrapper: string | null) => (
    <p>
      {wrapper}
      <input />
    </p>
  );
  await draw(view(null));
  const field = page.querySelector('input');
  await draw(view('words'));
  expect(page.querySelector('input')).toBe(field);
});
