// @vitest-environment happy-dom
import { describe, expect, test } from 'vitest';
import {
  getByAccessibleName,
  renderWithSession,
} from '../../testing/web/services/renderPage.testkit.tsx';
import { useKeyboardShortcuts } from './useKeyboardShortcuts.ts';

function Page() {
  useKeyboardShortcuts();
  return (
    <>
      <input type="range" aria-label="Slider" />
      <select aria-label="List" />
      <textarea aria-label="Text" />
      <dialog open>
        <button type="button" aria-label="Button of a dialog" />
      </dialog>
      <button type="button" aria-label="Greedy" onKeyDown={(event) => event.preventDefault()} />
    </>
  );
}

const script = [{ say: 'A' }, { run: 5 }, { say: 'B' }, { run: 5 }, { say: 'C' }];

/** Presses a key on a focused element. Returns true if the default action was prevented. */
function pressOn(element: HTMLElement, key: string): boolean {
  element.focus();
  return !element.dispatchEvent(
    new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }),
  );
}

describe('a clicker in a lesson', () => {
  test.each(['Slider', 'List', 'Greedy'])('works with the focus on: %s', async (name) => {
    const { session, page, act } = await renderWithSession(<Page />, {}, script);
    await act(() => session.lesson.setSteppingMode('beats'));
    await act(() => expect(pressOn(getByAccessibleName(page, name), 'PageDown')).toBe(true));
    await act(() => expect(pressOn(getByAccessibleName(page, name), 'PageDown')).toBe(true));
    expect(session.store.getState().lesson.text).toBe('C');
    await act(() => expect(pressOn(getByAccessibleName(page, name), 'PageUp')).toBe(true));
    expect(session.store.getState().lesson.text).toBe('B');
  });

  test.each(['Text', 'Button of a dialog'])('is ignored with the focus on: %s', async (name) => {
    const { session, page, act } = await renderWithSession(<Page />, {}, script);
    await act(() => session.lesson.setSteppingMode('beats'));
    await act(() => expect(pressOn(getByAccessibleName(page, name), 'PageDown')).toBe(false));
    expect(session.store.getState().lesson.text).toBe('A');
  });

  test('the slider keeps its own keys when stepping by events', async () => {
    const { session, page, act } = await renderWithSession(<Page />, {}, script);
    await act(() => expect(pressOn(getByAccessibleName(page, 'Slider'), 'PageDown')).toBe(false));
    expect(session.store.getState().eventIndex).toBe(0);
  });
});
