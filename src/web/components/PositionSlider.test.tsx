// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import {
  getByAccessibleName,
  renderWithSession,
} from '../../testing/web/services/renderPage.testkit.tsx';
import { PositionSlider } from './PositionSlider.tsx';
import { ThrottledRender } from './ThrottledRender.tsx';

test('the thumb follows a drag even while rendering lags', async () => {
  const script = [{ run: 5 }, { run: 5 }, { run: 5 }];
  const { session, page, act } = await renderWithSession(
    <ThrottledRender pace="close">
      <PositionSlider />
    </ThrottledRender>,
    {},
    script,
  );
  await act(() => session.playback.goToEnd());
  const slider = getByAccessibleName(page, 'Position') as HTMLInputElement;
  expect(slider.value).toBe('3');
  const matches = slider.matches.bind(slider);
  Object.assign(slider, {
    matches: (selector: string) => selector === ':active' || matches(selector),
  });
  await act(() => {
    slider.dispatchEvent(new Event('pointerdown', { bubbles: true }));
    Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set?.call(slider, '1');
    slider.dispatchEvent(new Event('input', { bubbles: true }));
  });
  expect(session.store.getState().eventIndex).toBe(1);
  expect(slider.getAttribute('aria-valuetext')).toMatch('Event 3 of 3');
  expect(slider.value).toBe('1');
});
