// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { renderWithSession } from '../../../testing/web/services/renderPage.testkit.tsx';
import { SlotInspector } from './SlotInspector.tsx';

const start = (peer: string, seq: number) => ({ start: { peer, seq, value: 'x' } });

async function renderAtEnd(script: readonly object[]) {
  const view = await renderWithSession(<SlotInspector seq={0} />, { delivery: 'auto' }, script);
  await view.act(() => view.session.playback.goToEnd());
  const count = (selector: string): number => view.page.querySelectorAll(selector).length;
  return { ...view, countRows: () => [count('.votes tbody tr'), count('.slot-votes li')] };
}

test('shows the votes of a forgotten instance, and hides what is chosen on request', async () => {
  const servers = ['S1', 'S2', 'S3'];
  const { page, session, act, countRows } = await renderAtEnd([
    start('S1', 0),
    { run: 100 },
    ...servers.map((peer) => ({ done: { peer, seq: 0 } })),
    ...servers.flatMap((peer, i) => [start(peer, i + 1), { run: 100 }]),
  ]);
  expect(countRows()).toEqual([1, 1]);
  expect(page.textContent).toContain('★ x is chosen in 1.S1');
  await act(() => session.updatePreferences({ observer: false }));
  expect(page.querySelector('.slot-votes')?.textContent).not.toContain('★');
});

test('shows five of many ballots, and more on request', async () => {
  const { page, act, countRows } = await renderAtEnd([
    { kill: 'S2' },
    { kill: 'S3' },
    start('S1', 0),
    { run: 20_000 },
  ]);
  expect(countRows()).toEqual([5, 5]);
  expect(page.textContent).toMatch(/\d+ more ballots not shown/);
  await act(() => page.querySelector<HTMLElement>('.slot-votes > button')?.click());
  expect(countRows()).toEqual([20, 20]);
});
