// @vitest-environment happy-dom
import { expect, test, vi } from 'vitest';
import { renderWithSession, stepTimes } from '../../testing/web/services/renderPage.testkit.tsx';
import { ErrorBoundary } from './ErrorBoundary.tsx';

test('a rendering error keeps the run, which can be rendered again or saved', async () => {
  vi.spyOn(console, 'error').mockImplementation(() => {});
  const createUrl = vi.spyOn(URL, 'createObjectURL').mockReturnValue('blob:saved');
  const download = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(() => {});
  let broken = true;
  // biome-ignore lint/correctness/noComponentHookFactories: It is created once for a test, never during a render.
  function Fragile() {
    if (broken) throw new Error('a bad day');
    return <p>All is well.</p>;
  }
  const view = (
    <ErrorBoundary name="The clock">
      <Fragile />
    </ErrorBoundary>
  );
  const { session, page, act } = await renderWithSession(view, {}, [{ kill: 'S2' }]);
  const button = (label: string) =>
    [...page.querySelectorAll('button')].find(({ textContent }) => textContent?.includes(label));
  expect(page.textContent).toContain('The clock could not be drawn. The run is kept.');
  expect(page.textContent).toContain('a bad day');
  await act(() => stepTimes(session, 1));
  await act(() => button('Save the run')?.click());
  expect(page.textContent).toContain('Saved.');
  const text = await (createUrl.mock.calls[0][0] as Blob).text();
  expect(download.mock.contexts[0].download).toBe('paxoscope-a-test-recorded.json');
  expect(JSON.parse(text).script).toEqual([{ at: 0, kill: 'S2' }]);
  broken = false;
  await act(() => button('Draw it again')?.click());
  expect(page.textContent).toBe('All is well.');
});
