// @vitest-environment happy-dom
import { describe, expect, test } from 'vitest';
import {
  pressKey,
  renderWithSession,
  stepTimes,
} from '../../../testing/web/services/renderPage.testkit.tsx';
import { EventsPanel } from './EventsPanel.tsx';

const script = [
  { start: { peer: 'S1', seq: 0, value: 'x' } },
  { deliver: { from: 'S1', to: 'S2', kind: 'prepare' } },
  { deliver: { from: 'S2', to: 'S1', kind: 'promise' } },
];

describe('the events', () => {
  test('are listed up to the cursor, with the last one marked as current', async () => {
    const { session, page, act } = await renderWithSession(<EventsPanel />, {}, script);
    expect(page.textContent).toContain('Nothing has happened yet');
    await act(() => stepTimes(session, 3));
    expect(page.querySelectorAll('[role="option"]')).toHaveLength(3);
    await act(() => session.playback.stepBack());
    const lines = [...page.querySelectorAll('[role="option"]')];
    expect(lines).toHaveLength(2);
    expect(lines[1]?.getAttribute('aria-current')).toBe('step');
    expect(lines[1]?.textContent).toContain('S2 promises 1.S1');
  });

  test('are selected with the arrow keys, and Enter seeks to the selection', async () => {
    const { session, page, act } = await renderWithSession(<EventsPanel />, {}, script);
    await act(() => stepTimes(session, 3));
    await act(() => page.querySelector<HTMLElement>('[role="listbox"]')?.focus());
    await act(() => pressKey('ArrowUp'));
    expect(session.store.getState().selection).toEqual({ kind: 'event', depth: 2 });
    expect(page.querySelector('[role="option"][aria-selected="true"]')?.textContent).toContain(
      'S2 promises 1.S1',
    );
    await act(() => pressKey('Enter'));
    expect(session.store.getState().eventIndex).toBe(2);
  });
});

describe('heartbeats', () => {
  const check = { fire: { peer: 'S1', timer: 'heartbeatCheck' } };
  const slides = [
    check,
    check,
    { deliver: { kind: 'p1a', to: 'S2' } },
    { deliver: { kind: 'p1b' } },
    { fire: { peer: 'S1', timer: 'heartbeat' } },
    { deliver: { kind: 'heartbeat', to: 'S2' } },
    { deliver: { kind: 'heartbeat-reply' } },
    { propose: { peer: 'S1', value: 'pear' } },
  ];
  const texts = (page: HTMLElement) =>
    [...page.querySelectorAll('[role="option"]')].map((line) => line.textContent ?? '');

  test('that change nothing fold into one expandable row', async () => {
    const { session, page, act } = await renderWithSession(
      <EventsPanel />,
      { protocol: 'multi' },
      slides,
    );
    await act(() => stepTimes(session, 8));
    expect(texts(page)).toHaveLength(6);
    expect(texts(page)[4]).toContain('3 heartbeat events, nothing new');
    await act(() => page.querySelectorAll<HTMLElement>('[role="option"]')[4]?.click());
    expect(texts(page)).toHaveLength(8);
    expect(session.store.getState().selection).toEqual({ kind: 'event', depth: 5 });
    await act(() => session.select(null));
    await act(() => session.updatePreferences({ heartbeats: 'full' }));
    expect(texts(page)).toHaveLength(8);
  });

  test('are not listed when hidden', async () => {
    const { session, page, act } = await renderWithSession(
      <EventsPanel />,
      { protocol: 'multi' },
      slides,
    );
    await act(() => session.updatePreferences({ heartbeats: 'hidden' }));
    await act(() => stepTimes(session, 5));
    expect(texts(page)[4]).toContain('1 heartbeat event hidden');
  });
});
