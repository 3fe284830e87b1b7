// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { renderWithSession, stepTimes } from '../../../testing/web/services/renderPage.testkit.tsx';
import { submitClerkCall } from '../key-value/clerkCalls.ts';
import { ClusterPanel } from './ClusterPanel.tsx';

test('a click drops a message, which stays visible as dropped, and pale after the next event', async () => {
  const script = [{ start: { peer: 'S1', seq: 0, value: 'x' } }];
  const { session, page, act } = await renderWithSession(<ClusterPanel />, {}, script);
  const find = (name: string) => page.querySelector<HTMLElement>(`[aria-label="${name}"]`);
  const prepare = 'prepare 1.S1, S1 to S2, instance 0';
  await act(() => stepTimes(session, 1));
  await act(() => find(prepare)?.click());
  expect(find(prepare)).toBeNull();
  expect(find(`${prepare}, dropped`)?.textContent).toContain('dropped');
  await act(() => find('S1, up')?.click());
  expect(find(`${prepare}, dropped`)?.dataset.faint).toBe('true');
  expect(find('S1, crashed')?.textContent).toContain('1.S1');
});

test('an earlier Put is not announced as chosen beside one that is stuck', async () => {
  const cluster = { protocol: 'multi', clerks: 1, delivery: 'auto' };
  const { session, page, act } = await renderWithSession(<ClusterPanel />, cluster, []);
  const call = { op: 'put', key: 'a', value: 'x', first: null, only: false, autoplay: false };
  function put(): void {
    submitClerkCall(session, { clerk: 101, ...call });
    stepTimes(session, 150);
  }
  await act(put);
  expect(page.textContent).toContain('is chosen');
  for (const node of [2, 3]) await act(() => session.actions.perform({ type: 'crash', node }, ''));
  await act(put);
  expect(page.textContent).not.toContain('is chosen');
  await act(() => session.select({ kind: 'instance', seq: 1 }));
  expect(page.textContent).toContain('is chosen');
});

test('at rest, idle heartbeats are drawn only as they are sent, or with Details open', async () => {
  const script = [{ run: 1000 }];
  const { session, page, act } = await renderWithSession(
    <ClusterPanel />,
    { protocol: 'multi', delivery: 'auto' },
    script,
  );
  const countArrows = () => page.querySelectorAll('.cluster-arrow').length;
  const stepEvent = async () => {
    await act(() => session.layout.setState({ view: 'bench' }));
    await act(() => stepTimes(session, 1));
    const detailed = countArrows();
    await act(() => session.layout.setState({ view: 'sandbox' }));
    return `${countArrows()} of ${detailed}`;
  };
  await act(() => session.playback.goToEnd());
  const seen = new Set<string>();
  for (let event = 0; event < 12; event++) seen.add(await stepEvent());
  expect([...seen]).toEqual(expect.arrayContaining(['2 of 2', '0 of 2']));
});

test('messages that a bug’s script leaves undelivered are pale, and can still be dropped', async () => {
  const prepare = (peer: string, value: string) => [
    { start: { peer, seq: 0, value } },
    { deliver: { from: peer, to: 'S2', kind: 'prepare' } },
    { deliver: { from: 'S2', to: peer, kind: 'promise' } },
  ];
  const { session, page, act } = await renderWithSession(
    <ClusterPanel />,
    { broken: ['no-promise-check'] },
    [
      ...prepare('S1', 'x'),
      ...prepare('S3', 'y'),
      { deliver: { from: 'S1', to: 'S2', kind: 'accept' } },
      { say: 'S2 breaks its promise.' },
    ],
  );
  await act(() => stepTimes(session, 7));
  const count = (selector: string) => page.querySelectorAll(selector).length;
  const inFlight = count('button.cluster-message:not([data-faint])');
  expect(inFlight).toBeGreaterThan(3);
  await act(() => session.layout.setState({ view: 'sandbox' }));
  expect(count('[data-collapsed] > button[data-faint]')).toBe(inFlight);
});
