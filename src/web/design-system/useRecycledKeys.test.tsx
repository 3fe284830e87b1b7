// @vitest-environment happy-dom
import { act, useRef } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { useRecycledKeys } from './useRecycledKeys.ts';

function List({ ids }) {
  const container = useRef(null);
  const keys = useRecycledKeys(ids, container);
  return (
    <div ref={container}>
      {ids.map((id, i) => (
        <button key={keys[i]} type="button">
          {id}
        </button>
      ))}
    </div>
  );
}

/** Returns a function that renders one button per letter and returns the buttons. */
function mountList() {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
  const host = document.body.appendChild(document.createElement('div'));
  const root = createRoot(host);
  onTestFinished(() => {
    act(() => root.unmount());
    host.remove();
  });
  return (letters) => {
    act(() => root.render(<List ids={[...letters]} />));
    expect(host.textContent).toBe(letters);
    return [...host.querySelectorAll('button')];
  };
}

test('items that stay keep their elements, and new items take over those in their place', () => {
  const render = mountList();
  const before = render('abcd');
  expect(render('xcyz').map((button) => before.indexOf(button))).toEqual([0, 2, 3, -1]);
});

test('no element is moved past one that stays', () => {
  const render = mountList();
  const before = render('bcd');
  expect(render('abc').map((button) => before.indexOf(button))).toEqual([-1, 0, 1]);
});

test('a focused element is never given to another item', () => {
  const render = mountList();
  const before = render('ab');
  before[0].focus();
  expect(render('cb').map((button) => before.indexOf(button))).toEqual([-1, 1]);
});
