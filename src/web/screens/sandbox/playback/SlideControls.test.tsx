// @vitest-environment happy-dom
import { describe, expect, test } from 'vitest';
import {
  getByAccessibleName,
  renderWithSession,
} from '../../../../testing/web/services/renderPage.testkit.tsx';
import { SlideControls } from './SlideControls.tsx';

const script = [{ run: 5 }, { say: 'A' }, { run: 5 }, { say: 'B' }, { run: 5 }];

describe('the slide controls', () => {
  test('show the current slide and step in both directions', async () => {
    const { session, page, act } = await renderWithSession(<SlideControls />, {}, script);
    expect(page.textContent).toBe('Slide – of 2');
    expect(getByAccessibleName(page, 'Previous slide').getAttribute('aria-disabled')).toBe('true');
    await act(() => getByAccessibleName(page, 'Next slide').click());
    expect(page.textContent).toBe('Slide 1 of 2');
    expect(session.store.getState().lesson.text).toBe('A');
    await act(() => getByAccessibleName(page, 'Next slide').click());
    expect(page.textContent).toBe('Slide 2 of 2');
    await act(() => getByAccessibleName(page, 'Previous slide').click());
    expect(page.textContent).toBe('Slide 1 of 2');
    await act(() => getByAccessibleName(page, 'Previous slide').click());
    expect(session.store.getState().eventIndex).toBe(0);
  });

  test('switch between stepping by slides and by events', async () => {
    const { session, page, act } = await renderWithSession(<SlideControls />, {}, script);
    const pressed = () => getByAccessibleName(page, 'Step by slides').getAttribute('aria-pressed');
    expect(pressed()).toBe('false');
    await act(() => getByAccessibleName(page, 'Step by slides').click());
    expect(pressed()).toBe('true');
    expect(session.store.getState().lesson.stepping).toBe('beats');
    await act(() => getByAccessibleName(page, 'Step by slides').click());
    expect(session.store.getState().lesson.stepping).toBe('events');
  });

  test('keep their width when the slide number gets a second digit', async () => {
    const many = Array.from({ length: 12 }, (_, i) => [{ run: 5 }, { say: `Slide ${i}` }]).flat();
    const { session, page, act } = await renderWithSession(<SlideControls />, {}, many);
    const lengths = new Set<number>();
    for (let slide = -1; slide < 12; slide++) {
      await act(() => session.lesson.goToSlide(slide));
      lengths.add(page.textContent?.length ?? 0);
    }
    expect([...lengths]).toEqual(['Slide  1 of 12'.length]);
  });

  test('are absent if the script has no slides', async () => {
    const { page } = await renderWithSession(<SlideControls />, {}, [{ run: 5 }]);
    expect(page.innerHTML).toBe('');
  });
});
