// @vitest-environment happy-dom
import { describe, expect, test } from 'vitest';
import { LOCAL_READ_CLUSTER, STALE_READ_SCRIPT } from '#testing/engine/session/safety.testkit';
import {
  pressKey,
  renderWithSession,
} from '../../../../testing/web/services/renderPage.testkit.tsx';
import { CallHistoryTab } from './CallHistoryTab.tsx';

const SERVICE = { clerks: 2, seed: 5, delivery: 'auto' };
const CALLS = [
  { call: { clerk: 'C1', op: 'append', key: 'k', value: 'x', wait: 9000 } },
  { call: { clerk: 'C2', op: 'get', key: 'k', wait: 9000 } },
  { call: { clerk: 'C2', op: 'put', key: 'm', value: '1', wait: 9000 } },
];

const bars = (page: HTMLElement) => [...page.querySelectorAll<SVGElement>('.call-history-call')];
/** A label may be broken at its spaces. */
const readLabel = (bar: SVGElement) => bar.textContent.replaceAll(' ', '');
const points = (page: HTMLElement) =>
  [...page.querySelectorAll('.call-history-point')].map(({ textContent }) => textContent);
const chip = (page: HTMLElement, text: string) => {
  const found = [...page.querySelectorAll<HTMLElement>('.call-history-keys button')].find(
    ({ textContent }) => textContent === text,
  );
  if (!found) throw new Error(`no key ${text}`);
  return found;
};

describe('the history', () => {
  test('without clients shows instructions', async () => {
    const { page } = await renderWithSession(<CallHistoryTab />, {}, []);
    expect(page.textContent).toContain('This scenario has no clients');
  });

  test('before the first call shows instructions', async () => {
    const { page } = await renderWithSession(<CallHistoryTab />, SERVICE, CALLS);
    expect(page.textContent).toContain('No client has called yet: press Play');
  });

  test('has a bar for each call, with a numbered linearization point', async () => {
    const { session, page, act } = await renderWithSession(<CallHistoryTab />, SERVICE, CALLS);
    await act(() => session.playback.step());
    expect(bars(page)).toHaveLength(1);
    expect(bars(page)[0]?.dataset.open).toBe('true');
    expect(points(page)).toEqual([]);
    await act(() => session.playback.goToEnd());
    expect(bars(page).map(readLabel)).toEqual(['k+=x', 'getk→x', 'm=1']);
    expect(page.textContent).toContain('The numbers follow the order of the log.');
    expect(points(page)).toEqual(['1', '2', '3']);
    expect(page.querySelector('.safety-verdict')?.textContent).toBe('Linearizable: all 3 results');
  });

  test('can be filtered to one key', async () => {
    const { session, page, act } = await renderWithSession(<CallHistoryTab />, SERVICE, CALLS);
    await act(() => session.playback.goToEnd());
    await act(() => chip(page, 'm').click());
    expect(bars(page).map(({ textContent }) => textContent)).toEqual(['m=1']);
    expect(chip(page, 'm').getAttribute('aria-pressed')).toBe('true');
    await act(() => chip(page, 'All keys').click());
    expect(bars(page)).toHaveLength(3);
  });

  test('describes a hovered call and selects a clicked one', async () => {
    const { session, page, act } = await renderWithSession(<CallHistoryTab />, SERVICE, CALLS);
    await act(() => session.playback.goToEnd());
    await act(() => bars(page)[2]?.focus());
    await act(() => pressKey('ArrowLeft'));
    expect(session.store.getState().hover).toMatchObject({ kind: 'call', clerk: 102 });
    expect(page.querySelector('.call-history-description')?.textContent).toBe(
      'C2 get k: took effect as number 2; then k held “x”.',
    );
    await act(() => pressKey('Enter'));
    expect(session.store.getState().selection).toMatchObject({ kind: 'call', clerk: 102 });
    expect(bars(page).filter(({ tabIndex }) => tabIndex === 0)).toHaveLength(1);
  });

  test('that is not linearizable marks the call that cannot be placed', async () => {
    const { session, page, act } = await renderWithSession(
      <CallHistoryTab />,
      LOCAL_READ_CLUSTER,
      STALE_READ_SCRIPT,
    );
    await act(() => session.playback.goToEnd());
    expect(page.querySelector('.safety-verdict')?.textContent).toBe('Not linearizable');
    expect(page.querySelector('.call-history-reason')?.textContent).toContain('cannot be placed');
    const stuck = bars(page).filter(({ dataset }) => dataset.stuck);
    expect(stuck.map((bar) => bar.getAttribute('aria-label'))).toEqual([
      'C2 get x: it fits no valid order.',
    ]);
  });
});
