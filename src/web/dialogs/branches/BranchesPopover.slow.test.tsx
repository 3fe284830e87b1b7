// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { renderWithSession, stepTimes } from '../../../testing/web/services/renderPage.testkit.tsx';
import { BranchesPopover } from './BranchesPopover.tsx';

const script = [
  { start: { peer: 'S1', seq: 0, value: 'x' } },
  { deliver: { from: 'S1', to: 'S2', kind: 'prepare' } },
];

test('the button appears once there are two branches, and names the current one', async () => {
  const { session, page, act } = await renderWithSession(<BranchesPopover />, {}, script);
  await act(() => stepTimes(session, 2));
  expect(page.querySelector('button')).toBeNull();
  await act(() => session.playback.seek(1));
  await act(() => session.actions.perform({ type: 'crash', node: 2 }, 'Killed S2.'));
  expect(page.querySelector('button')?.getAttribute('aria-label')).toBe(
    'Branches 2, shown: what if 1',
  );
  await act(() => session.actions.undo());
  expect(page.querySelector('button')).toBeNull();
});
