// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import {
  getByAccessibleName,
  pressKey,
  renderWithSession,
  stepTimes,
} from '../../../testing/web/services/renderPage.testkit';
import { KeyValuePanel } from './KeyValuePanel';

const call = { call: { clerk: 'C1', op: 'put', key: 'a', value: 'x' } };

type Shown = Awaited<ReturnType<typeof renderWithSession>>;

async function openTargets({ page, act }: Shown): Promise<HTMLElement[]> {
  await act(() => getByAccessibleName(page, 'Request options').focus());
  await act(() => pressKey('Enter'));
  return [...document.querySelectorAll<HTMLElement>('[role="menuitemradio"]')];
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
  await shown.act(() => pressKey('Escape'));
});

test('in basic Paxos, a request goes first to the server that the options name', async () => {
  const shown = await renderWithSession(<KeyValuePanel />, { clerks: 1 }, []);
  const { page, act } = shown;
  const [first, second] = await openTargets(shown);
  expect(first?.textContent).toBe('S1, or the next if it does not answer');
  expect(first?.getAttribute('aria-checked')).toBe('true');
  await act(() => second?.click());
  expect(page.textContent).toContain('To S2, or the next if it does not answer');
  await act(() => page.querySelector<HTMLElement>('[data-op="put"]')?.click());
  expect(page.querySelector('.key-value-requests b')?.textContent).toBe('waiting at S2');
});
