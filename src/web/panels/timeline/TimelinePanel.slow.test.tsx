// @vitest-environment happy-dom
import { describe, expect, test } from 'vitest';
import {
  getByAccessibleName,
  pressKey,
  renderWithSession,
  stepTimes,
} from '../../../testing/web/services/renderPage.testkit.tsx';
import { Menu } from '../../design-system/Menu.tsx';
import { TimelinePanel } from './TimelinePanel.tsx';
import { FollowButton, TimelineToggles } from './TimelineTools.tsx';
import { useTimelineView } from './useTimelineView.ts';

function TimelineWithTools() {
  const view = useTimelineView();
  return (
    <>
      <Menu trigger={<button type="button" className="panel-menu" />}>
        <TimelineToggles view={view} />
      </Menu>
      <FollowButton view={view} />
      <TimelinePanel />
    </>
  );
}

const check = (peer: string) => ({ fire: { peer, timer: 'heartbeatCheck' } });
const deliver = (kind: string, from: string, to: string) => ({ deliver: { kind, from, to } });

/**
 * S1 leads and sends one heartbeat. S2 misses two checks and runs, and S3, which has heard nothing,
 * follows it.
 */
const TWO_LEADERS = [
  check('S1'),
  check('S1'),
  deliver('p1a', 'S1', 'S2'),
  { run: 10 },
  deliver('p1b', 'S2', 'S1'),
  { fire: { peer: 'S1', timer: 'heartbeat' } },
  { run: 10 },
  { drop: { kind: 'heartbeat', from: 'S1', to: 'S3' } },
  deliver('heartbeat', 'S1', 'S2'),
  { propose: { peer: 'S1', value: 'A' } },
  check('S2'),
  check('S2'),
  check('S2'),
  deliver('p1a', 'S2', 'S3'),
  { run: 10 },
  deliver('p1b', 'S3', 'S2'),
  { run: 10 },
];

const open = async () => {
  const shown = await renderWithSession(<TimelineWithTools />, { protocol: 'multi' }, TWO_LEADERS);
  await shown.act(() => stepTimes(shown.session, TWO_LEADERS.length));
  return shown;
};

const all = (page: HTMLElement, selector: string) => [...page.querySelectorAll(selector)];
const names = (page: HTMLElement) =>
  all(page, '.timeline [role="button"]').map((one) => one.getAttribute('aria-label') ?? '');
const button = (page: HTMLElement, text: string) =>
  all(page, 'button').find((one) => one.textContent === text) as HTMLElement;
const click = (element: Element, more = {}) =>
  element.dispatchEvent(new MouseEvent('click', { bubbles: true, ...more }));
const DROPPED_HEARTBEAT = 'heartbeat 1.S1, S1 to S3, dropped';
const IN_FLIGHT = 'accept 1.S1, S1 to S2, slot 1: A';

/** The whole run, because the test's panel is narrow. */
async function openWholeRun() {
  const shown = await open();
  await shown.act(() => shown.page.querySelector<SVGElement>('.timeline > svg')?.focus());
  await shown.act(() => pressKey('0'));
  return shown;
}

describe('the timeline of Multi-Paxos', () => {
  test('shows two leaders at the same time', async () => {
    const { page } = await openWholeRun();
    const spans = all(page, '.timeline-span[data-kind="leading"] path').map((path) => {
      const [from, , to] = (path.getAttribute('d') ?? '').split(/[M H]/).slice(1).map(Number);
      return { from, to };
    });
    expect(spans).toHaveLength(2);
    expect(spans[1]?.from).toBeGreaterThan(spans[0]?.from as number);
    expect(spans[1]?.from).toBeLessThan(spans[0]?.to as number);
  });

  test('hides idle heartbeats until all messages are asked for, and says so', async () => {
    const { page, act } = await openWholeRun();
    const countHeartbeats = () => names(page).filter((name) => name.startsWith('heartbeat')).length;
    const usualCount = countHeartbeats();
    expect(names(page)).toContain(DROPPED_HEARTBEAT);
    expect(page.textContent).toContain('some messages hidden');
    await act(() => page.querySelector<HTMLElement>('.panel-menu')?.focus());
    await act(() => pressKey('Enter'));
    const items = [...document.querySelectorAll<HTMLElement>('[role="menuitemcheckbox"]')];
    await act(() => items.find(({ textContent }) => textContent?.startsWith('Routine'))?.click());
    expect(countHeartbeats()).toBeGreaterThan(usualCount);
    expect(page.textContent).not.toContain('some messages hidden');
  });

  test('draws a selected heartbeat', async () => {
    const { session, page, act } = await openWholeRun();
    const { messages } = session.store.getState().trace;
    const id = messages.find(({ fate }) => fate === 'dropped')?.id ?? 0;
    await act(() => session.select({ kind: 'message', id }));
    expect(getByAccessibleName(page, DROPPED_HEARTBEAT).hasAttribute('data-emphasized')).toBe(true);
  });

  test('a click drops a message in flight, and with Shift selects it', async () => {
    const { session, page, act } = await openWholeRun();
    await act(() => click(getByAccessibleName(page, IN_FLIGHT), { shiftKey: true }));
    expect(session.store.getState().selection?.kind).toBe('message');
    await act(() => click(getByAccessibleName(page, IN_FLIGHT)));
    expect(names(page)).toContainEqual(
      expect.stringMatching(/(^|: )accept 1\.S1, S1 to S2, slot 1, dropped: A$/),
    );
  });

  test('the arrow keys reach every message', async () => {
    const { page, act } = await openWholeRun();
    const expected = new Set(names(page));
    await act(() => page.querySelector<SVGElement>('[data-arrow][tabindex="0"]')?.focus());
    const seen = new Set([document.activeElement?.getAttribute('aria-label')]);
    for (let i = 1; i < expected.size; i++) {
      await act(() => pressKey('ArrowUp'));
      seen.add(document.activeElement?.getAttribute('aria-label'));
    }
    expect(seen).toEqual(expected);
  });

  test('panning back leaves the cursor, and Follow returns to it', async () => {
    const { page, act } = await open();
    const before = names(page);
    await act(() => page.querySelector<SVGElement>('.timeline > svg')?.focus());
    await act(() => pressKey('ArrowLeft', { shiftKey: true }));
    expect(names(page)).not.toEqual(before);
    await act(() => click(button(page, ' Follow')));
    expect(names(page)).toEqual(before);
  });
});

test('selecting an instance leaves only its messages', async () => {
  const script = [0, 1].map((seq) => ({ start: { peer: 'S1', seq, value: 'x' } }));
  const { session, page, act } = await renderWithSession(<TimelinePanel />, {}, script);
  await act(() => stepTimes(session, 2));
  expect(names(page)).toHaveLength(4);
  await act(() => session.select({ kind: 'instance', seq: 0 }));
  expect(names(page).toSorted()).toEqual([
    'prepare 1.S1, S1 to S2, instance 0',
    'prepare 1.S1, S1 to S3, instance 0',
  ]);
});
