// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { renderWithSession, stepTimes } from '../../../../testing/web/services/renderPage.testkit';
import { useSession } from '../../../hooks/useSession';
import { BranchComparison } from './BranchComparison';
import { BranchesPopover } from './BranchesPopover';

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

test('a comparison lists the actions of all intermediate branches and each side’s position', async () => {
  const { session, page, act } = await renderWithSession(<Compared />, {}, script);
  await act(() => stepTimes(session, 2));
  await act(() => session.playback.seek(1));
  await act(() => session.actions.perform({ type: 'crash', node: 2 }, 'Killed S2.'));
  await act(() => session.actions.perform({ type: 'restart', node: 2 }, 'Restarted S2.'));
  await act(() => session.playback.seek(2));
  await act(() => session.actions.perform({ type: 'crash', node: 3 }, 'Killed S3.'));
  expect(page.textContent).toContain('The branches are identical up to event 1.');
  expect(page.textContent).toContain('In what if 2: Killed S2. Killed S3.');
  expect(page.textContent).toContain('event 3 of 3, 0\u00a0ms: its end');
  const marked = [...page.querySelectorAll('.log-cell[data-lit="difference"]')].map((cell) =>
    cell.getAttribute('aria-label'),
  );
  // S2 promised on main. On the other branch it had crashed, which is shown beside its name.
  expect(marked.every((text) => text?.includes('differs'))).toBe(true);
  expect(marked).toHaveLength(2);
});

/** Compares the last branch with the first. */
function Compared() {
  const branches = useSession((state) => state.branches);
  const [first, last] = [branches[0], branches.at(-1)];
  return first && last && first !== last && <BranchComparison shown={last} other={first} />;
}
