// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import {
  pressKey,
  renderWithSession,
  stepTimes,
} from '../../../testing/web/services/renderPage.testkit.tsx';
import { KeyValuePanel } from './KeyValuePanel.tsx';
import { RequestBar } from './RequestBar.tsx';

const call = { call: { clerk: 'C1', op: 'put', key: 'a', value: 'x' } };

type Shown = Awaited<ReturnType<typeof renderWithSession>>;

async function openTargets({ page, act }: Shown): Promise<HTMLElement[]> {
  await act(() => page.querySelector<HTMLElement>('.request-route > button')?.click());
  return [...document.querySelectorAll<HTMLElement>('.request-popover [aria-pressed]')];
}

test('with a leader, a clerk asks all servers at once', async () => {
  const shown = await renderWithSession(<KeyValuePanel />, { protocol: 'multi', clerks: 1 }, [
    call,
  ]);
  await shown.act(() => stepTimes(shown.session, 1));
  expect(shown.page.querySelector('.key-value-requests b')?.textContent).toBe('waiting');
  const targets = await openTargets(shown);
  expect(targets.map(({ textContent }) => textContent)).toEqual([
    'All servers',
    'S1 only',
    'S2 only',
    'S3 only',
  ]);
  expect(document.body.textContent).not.toContain('Try other servers');
  await shown.act(() => pressKey('Escape'));
});

test('in basic Paxos, a request goes first to the server that the options name', async () => {
  const shown = await renderWithSession(<KeyValuePanel />, { clerks: 1 }, []);
  const { page, act } = shown;
  const [first, second] = await openTargets(shown);
  expect(first?.textContent).toBe('S1');
  expect(first?.getAttribute('aria-pressed')).toBe('true');
  await act(() => second?.click());
  expect(page.textContent).toContain('C1→S2');
  await act(() => page.querySelector<HTMLElement>('[data-op="put"]')?.click());
  expect(page.querySelector('.key-value-requests b')?.textContent).toBe('waiting at S2');
});

test('the one-line list shows the latest answer, also if its request is older', async () => {
  const shown = await renderWithSession(<RequestBar />, { clerks: 2, delivery: 'auto' }, [
    { kill: 'S1' },
    { call: { clerk: 'C1', op: 'put', key: 'a', value: 'old', to: ['S1'] } },
    { call: { clerk: 'C2', op: 'put', key: 'b', value: 'new', to: ['S2'] } },
    { run: 40 },
    { restart: 'S1' },
    { run: 3000 },
  ]);
  const getCalls = () => shown.session.store.getState().snapshot.facts.calls;
  await shown.act(() => {
    for (let i = 0; i < 300 && !getCalls()[0]?.returnedAt; i++) stepTimes(shown.session, 1);
  });
  expect(getCalls()[0].returnedAt).toBeGreaterThan(getCalls()[1].returnedAt);
  expect(shown.page.querySelector('.key-value-request')?.textContent).toBe('a=old ok');
});
