// @vitest-environment happy-dom
import { describe, expect, test } from 'vitest';
import { renderWithSession } from '../../../../testing/web/services/renderPage.testkit.tsx';
import { getCaptionSizeClass, getLongestCaptions } from '../../../services/captionSizing.ts';
import { LessonCaption } from './LessonCaption.tsx';
import { NarrationBar } from './NarrationBar.tsx';

const LONG = 'Then nothing happens for quite a while, and that is the point.';
const script = [{ say: 'Here it begins.' }, { run: 10 }, { say: LONG }, { run: 10 }];
const caption = (page: HTMLElement) => page.querySelector<HTMLElement>('.caption');

describe('the caption', () => {
  test('of a lesson shows the slide’s text and announces it once per slide', async () => {
    const { session, page, act } = await renderWithSession(<LessonCaption />, {}, script);
    await act(() => session.lesson.setSteppingMode('beats'));
    expect(caption(page)?.textContent).toBe('Here it begins.');
    expect(caption(page)?.dataset.announce).toBe('true');
    await act(() => session.lesson.nextSlide());
    expect(caption(page)?.textContent).toBe(LONG);
    await act(() => session.lesson.previousSlide());
    expect(caption(page)?.textContent).toBe('Here it begins.');
  });

  test('of a lesson stops when the user acts, and returns with Undo', async () => {
    const { session, page, act } = await renderWithSession(<LessonCaption />, {}, script);
    await act(() => session.lesson.setSteppingMode('beats'));
    await act(() => session.actions.perform({ type: 'crash', node: 2 }, ''));
    expect(caption(page)).toBeNull();
    await act(() => session.actions.undo());
    expect(caption(page)?.textContent).toBe('Here it begins.');
  });

  test('reserves space for every text without exposing any', async () => {
    const { session, page, act } = await renderWithSession(<LessonCaption />, {}, script);
    await act(() => session.lesson.setSteppingMode('beats'));
    const rooms = [...page.querySelectorAll<HTMLElement>('.caption-room')];
    expect(rooms.map(({ dataset }) => dataset.text)).toEqual([LONG, 'Here it begins.']);
    expect(page.textContent).toBe('Here it begins.');
  });

  test('is the sandbox’s only caption when stepping by events', async () => {
    const both = (
      <>
        <NarrationBar />
        <LessonCaption />
      </>
    );
    const { page } = await renderWithSession(both, {}, script);
    expect([...page.querySelectorAll('p')].map(({ textContent }) => textContent)).toEqual([
      'Here it begins.',
    ]);
  });

  test('is the one region Caption, until the user acts', async () => {
    const both = (
      <>
        <NarrationBar />
        <LessonCaption />
      </>
    );
    const { session, page, act } = await renderWithSession(both, {}, script);
    const regions = () =>
      [...page.querySelectorAll('section[aria-label="Caption"]')].map((one) => one.textContent);
    await act(() => session.lesson.setSteppingMode('beats'));
    expect(regions()).toEqual(['Here it begins.']);
    await act(() => session.actions.perform({ type: 'crash', node: 2 }, ''));
    expect(regions()).toEqual([expect.stringContaining('S2')]);
  });

  test('is absent if the script has no slides', async () => {
    const { page } = await renderWithSession(<LessonCaption />, {}, [{ run: 10 }]);
    expect(page.innerHTML).toBe('');
  });
});

describe('caption sizing', () => {
  const slides = (...lengths: number[]) =>
    lengths.map((length, step) => ({ step, text: 'x'.repeat(length) }));

  test('uses the longest distinct texts', () => {
    const texts = getLongestCaptions([...slides(3, 9, 3), ...slides(...Array(30).keys())]);
    expect(texts).toHaveLength(12);
    expect(texts[0]).toHaveLength(29);
    expect(texts.at(-1)).toHaveLength(18);
  });

  test('uses a smaller font for longer texts', () => {
    expect(getCaptionSizeClass([])).toBe('short');
    expect([140, 141, 280, 281].map((length) => getCaptionSizeClass(['x'.repeat(length)]))).toEqual(
      ['short', 'medium', 'medium', 'long'],
    );
  });
});
