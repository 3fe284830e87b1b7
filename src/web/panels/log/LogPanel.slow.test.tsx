// @vitest-environment happy-dom
import { describe, expect, test } from 'vitest';
import {
  getAllPageText,
  getByAccessibleName,
  pressKey,
  renderWithSession,
  stepTimes,
} from '../../../testing/web/services/renderPage.testkit.tsx';
import { LogPanel } from './LogPanel.tsx';

const start = (peer: string, value: string, seq = 0) => ({ start: { peer, seq, value } });
const deliver = (from: string, to: string, kind: string) => ({ deliver: { from, to, kind } });

const untilAccepted = [
  start('S1', 'x', 1),
  deliver('S1', 'S2', 'prepare'),
  deliver('S2', 'S1', 'promise'),
  deliver('S1', 'S2', 'accept'),
];

const active = () => document.activeElement?.getAttribute('aria-label');

describe('the log', () => {
  test('labels every cell, and distinguishes chosen from decided', async () => {
    const { session, page, act } = await renderWithSession(<LogPanel />, {}, untilAccepted);
    await act(() => stepTimes(session, 4));
    getByAccessibleName(page, 'S1, instance 1, accepted 1.S1: x, chosen but not known here');
    getByAccessibleName(page, 'S2, instance 1, accepted 1.S1: x, chosen but not known here');
    getByAccessibleName(page, 'S3, instance 1, untouched, chosen but not known here');
    getByAccessibleName(page, 'S3, instance 0, untouched');
    expect(page.querySelector('[aria-label^="instance 1, chosen x at 1.S1"]')).not.toBeNull();
  });

  test('tells votes for the chosen value from votes for another', async () => {
    const { session, page, act } = await renderWithSession(<LogPanel />, {}, [
      start('S1', 'apple'),
      start('S3', 'pear'),
      deliver('S1', 'S2', 'prepare'),
      deliver('S2', 'S1', 'promise'),
      deliver('S3', 'S2', 'prepare'),
      deliver('S2', 'S3', 'promise'),
      deliver('S3', 'S2', 'accept'),
    ]);
    await act(() => stepTimes(session, 7));
    const held = getByAccessibleName(
      page,
      'S1, instance 0, accepted 1.S1: apple, another value is chosen',
    );
    expect(held.dataset.reason).toBe(
      'S1 has accepted apple in ballot 1.S1, but does not know that another value is chosen.',
    );
    expect(held.textContent).toBe('apple1.S1accepted');
    const chosen = getByAccessibleName(
      page,
      'S2, instance 0, accepted 1.S3: pear, chosen but not known here',
    );
    expect(chosen.textContent).toBe('pear1.S3accepted');
  });

  test('hides chosen values when the observer view is off', async () => {
    const { session, page, act } = await renderWithSession(<LogPanel />, {}, untilAccepted);
    await act(() => stepTimes(session, 4));
    await act(() => session.updatePreferences({ observer: false }));
    getByAccessibleName(page, 'S3, instance 1, untouched');
    expect(page.textContent).not.toContain('★');
    expect(page.querySelector('[aria-label*="not known here"]')).toBeNull();
  });

  test('is one tab stop, and the arrow keys move between cells', async () => {
    const { session, page, act } = await renderWithSession(<LogPanel />, {}, untilAccepted);
    await act(() => stepTimes(session, 1));
    expect(page.querySelectorAll('[tabindex="0"]')).toHaveLength(1);
    await act(() => getByAccessibleName(page, 'S1, instance 0, untouched').focus());
    for (const [key, name] of [
      ['ArrowRight', 'S1, instance 1, promised 1.S1'],
      ['ArrowDown', 'S2, instance 1, untouched'],
      ['Home', 'S2'],
      ['End', 'S2, Min 0'],
      ['ArrowLeft', 'S2, no Done yet'],
      ['ArrowLeft', 'S2, Max none'],
      ['ArrowUp', 'S1, Max 1'],
      ['Home', 'S1'],
      ['ArrowUp', 'chosen'],
      ['ArrowRight', 'instance 0, nothing chosen'],
      ['ArrowUp', 'Instance 0'],
    ] as const) {
      await act(() => pressKey(key));
      expect(active(), key).toBe(name);
      expect(page.querySelectorAll('[tabindex="0"]')).toHaveLength(1);
    }
  });

  test('selects with Enter, and opens the Start form with S', async () => {
    const { session, page, act } = await renderWithSession(<LogPanel />, {}, untilAccepted);
    await act(() => getByAccessibleName(page, 'S3, instance 2, untouched').focus());
    await act(() => pressKey('Enter'));
    expect(session.store.getState()).toMatchObject({
      selection: { kind: 'cell', server: 3, seq: 2 },
    });
    expect(session.store.getState().getCurrentSlot()).toBe(2);
    await act(() => pressKey('s'));
    expect(session.store.getState().form).toMatchObject({ kind: 'start', server: 3 });
  });

  test('renders only the visible columns of ten thousand instances', async () => {
    const { session, page, act } = await renderWithSession(<LogPanel />, {}, [
      start('S1', 'x', 9999),
    ]);
    await act(() => stepTimes(session, 1));
    getByAccessibleName(page, 'S1, instance 9999, promised 1.S1');
    expect(page.querySelectorAll('[role="gridcell"]').length).toBeLessThan(80);
    expect(page.querySelector('[role="grid"]')?.getAttribute('aria-colcount')).toBe('10005');
    await act(() => getByAccessibleName(page, 'S1, instance 9999, promised 1.S1').focus());
    await act(() => pressKey('Home'));
    await act(() => pressKey('ArrowRight'));
    expect(active()).toBe('S1, instance 0, untouched');
    getByAccessibleName(page, 'S1, instance 9999, promised 1.S1');
  });

  test('marks a hole, and a server that is down', async () => {
    const { session, page, act } = await renderWithSession(<LogPanel />, { peers: 1 }, [
      start('S1', 'x', 1),
      { kill: 'S1' },
    ]);
    await act(() => stepTimes(session, 1));
    getByAccessibleName(page, 'S1, instance 0, untouched, hole');
    await act(() => stepTimes(session, 1));
    getByAccessibleName(page, 'S1, instance 1, decided: x, server down');
    getByAccessibleName(page, 'S1, crashed');
  });
});

const fire = (peer: string, timer: string) => ({ fire: { peer, timer } });
const propose = (value: string) => ({ propose: { peer: 'S1', value } });
const about = (seq: number, from: string, to: string, kind: string) => ({
  deliver: { from, to, kind, seq },
});
const slide = (to: string) => [
  deliver('S1', to, 'heartbeat'),
  deliver(to, 'S1', 'heartbeat-reply'),
];

/** S1 is elected with S2's promise, and S3 hears of it. */
const elected = [
  fire('S1', 'heartbeatCheck'),
  fire('S1', 'heartbeatCheck'),
  deliver('S1', 'S2', 'p1a'),
  deliver('S1', 'S3', 'p1a'),
  deliver('S2', 'S1', 'p1b'),
];

/** The accessible names of a server's three numbers and its first cells. */
function rowOf(page: HTMLElement, server: string, slots: number) {
  const names = [...page.querySelectorAll('[role="gridcell"]:not([data-field="promise"])')]
    .map((cell) => cell.getAttribute('aria-label') ?? '')
    .filter((name) => name.startsWith(`${server}, `));
  return [...names.slice(-3), ...names.slice(0, slots)];
}

describe('the log of a stable leader', () => {
  const leader = { protocol: 'multi' };

  test('begins at slot 1', async () => {
    const { session, page, act } = await renderWithSession(<LogPanel />, leader, elected);
    expect(getByAccessibleName(page, 'Slot 1').getAttribute('aria-colindex')).toBe('2');
    expect(page.querySelector('[data-seq="0"], [aria-label*="lot 0"]')).toBeNull();
    expect(page.querySelector('[aria-label*="nstance"]')).toBeNull();
    getByAccessibleName(page, 'Log: server by slot');
    getByAccessibleName(page, 'first non-cleared');
    expect(session.store.getState().getCurrentSlot()).toBe(1);
    expect(getByAccessibleName(page, 'Slot 1').dataset.focus).toBe('true');
    await act(() => getByAccessibleName(page, 'S2, slot 1, empty').focus());
    await act(() => pressKey('End'));
    expect(active()).toBe('S2, first non-cleared 1');
  });

  test('distinguishes accepted, chosen, decided and garbage-collected', async () => {
    const { session, page, act } = await renderWithSession(<LogPanel />, leader, [
      ...elected,
      propose('x'),
      deliver('S1', 'S2', 'p2a'),
      deliver('S2', 'S1', 'p2b'),
      deliver('S1', 'S3', 'p2a'),
      fire('S1', 'heartbeat'),
      ...slide('S2'),
      ...slide('S3'),
      { kill: 'S3' },
    ]);
    const row = (server: string) => rowOf(page, server, 1);
    const go = (count: number) => act(() => stepTimes(session, count));
    await go(elected.length + 1);
    expect(row('S1')).toEqual([
      'S1, last non-empty 1',
      'S1, nothing applied',
      'S1, first non-cleared 1',
      'S1, slot 1, accepted 1.S1: x',
    ]);
    expect(page.querySelector('[data-state="applied"]')).toBeNull();
    getByAccessibleName(page, 'slot 1, nothing chosen');
    await go(1);
    getByAccessibleName(page, 'S1, slot 1, accepted 1.S1: x, chosen but not known here');
    getByAccessibleName(page, 'S3, slot 1, empty, chosen but not known here');
    expect(page.querySelector('[aria-label^="slot 1, chosen x at 1.S1, "]')).not.toBeNull();
    await go(1);
    expect(row('S1').slice(1)).toEqual([
      'S1, applied 1',
      'S1, first non-cleared 1',
      'S1, slot 1, decided: x, applied',
    ]);
    expect(page.querySelectorAll('[data-state="applied"]')).toHaveLength(1);
    await go(6);
    expect(row('S1')).toEqual([
      'S1, last non-empty 1',
      'S1, applied 1',
      'S1, first non-cleared 2',
      'S1, slot 1, cleared',
    ]);
    expect(row('S2')[3]).toBe('S2, slot 1, decided: x, applied');
    await go(1);
    expect(row('S3').slice(1)).toEqual([
      'S3, applied 1',
      'S3, first non-cleared 1',
      'S3, slot 1, decided: x, server down, applied',
    ]);
  });

  test('marks a hole, beyond which nothing is applied', async () => {
    const { session, page, act } = await renderWithSession(<LogPanel />, leader, [
      ...elected,
      propose('x'),
      propose('y'),
      about(2, 'S1', 'S2', 'p2a'),
      about(2, 'S2', 'S1', 'p2b'),
    ]);
    await act(() => stepTimes(session, elected.length + 4));
    expect(rowOf(page, 'S1', 2)).toEqual([
      'S1, last non-empty 2',
      'S1, nothing applied',
      'S1, first non-cleared 1',
      'S1, slot 1, accepted 1.S1: x, hole',
      'S1, slot 2, decided: y',
    ]);
    getByAccessibleName(page, 'S2, slot 1, empty');
  });

  test('selects the slot under the pointer', async () => {
    const { session, page, act } = await renderWithSession(<LogPanel />, leader, elected);
    await act(() => getByAccessibleName(page, 'S3, slot 2, empty').click());
    expect(session.store.getState()).toMatchObject({
      selection: { kind: 'cell', server: 3, seq: 2 },
    });
    expect(session.store.getState().getCurrentSlot()).toBe(2);
    expect(getByAccessibleName(page, 'S3, slot 2, empty').dataset.lit).toBe('selection');
    expect(session.store.getState().form).toBeNull();
  });

  test.each(['.log-column[data-seq="1"]', '.log-chosen [data-seq="1"]', '.log-why'])(
    'a click on %s explains the slot in a dialog, or with Details in the Inspector',
    async (selector) => {
      const { session, page, act } = await renderWithSession(<LogPanel />, leader, elected);
      await act(() => session.layout.setState({ view: 'sandbox' }));
      await act(() => page.querySelector<HTMLElement>(selector)?.click());
      expect(session.store.getState().form).toEqual({ kind: 'votes', slot: 1 });
      expect(session.layout.getState().view).toBe('sandbox');

      await act(() => session.layout.setState({ view: 'bench' }));
      await act(() => page.querySelector<HTMLElement>(selector)?.click());
      expect(session.store.getState().selection).toEqual({ kind: 'instance', seq: 1 });
      expect(session.layout.getState()).toMatchObject({
        view: 'bench',
        details: { tab: 'inspector' },
      });
    },
  );

  test('shows on request what the leader has heard', async () => {
    const { session, page, act } = await renderWithSession(<LogPanel />, leader, elected);
    await act(() => stepTimes(session, elected.length));
    expect(page.querySelector('[data-field="heard"]')).toBeNull();
    page.querySelector<HTMLElement>('[aria-haspopup=menu]')?.focus();
    await act(() => pressKey('Enter'));
    await act(() => document.querySelector<HTMLElement>('[role=menuitemcheckbox]')?.click());
    getByAccessibleName(page, 'S1, applied values heard: S1 none, S2 none, S3 none');
    getByAccessibleName(page, 'S2 has no applied values heard');
  });

  test('uses the DSLabs vocabulary throughout, or not at all', async () => {
    const { session, page, act } = await renderWithSession(<LogPanel />, leader, [
      ...elected,
      propose('x'),
      deliver('S1', 'S2', 'p2a'),
      deliver('S2', 'S1', 'p2b'),
    ]);
    await act(() => session.updatePreferences({ words: 'dslabs' }));
    await act(() => stepTimes(session, elected.length + 3));
    expect(rowOf(page, 'S1', 1).slice(1)).toEqual([
      'S1, executed 1',
      'S1, first non-cleared 1',
      'S1, slot 1, chosen: x, executed',
    ]);
    getByAccessibleName(page, 'S2, slot 1, accepted 1.S1: x, majority-accepted but not known here');
    getByAccessibleName(page, 'majority-accepted');
    expect(
      page.querySelector('[aria-label^="slot 1, majority-accepted x at 1.S1"]'),
    ).not.toBeNull();
    expect(getAllPageText(page)).not.toMatch(/decided|applied/i);
  });
});

describe('a hole', () => {
  const cluster = { edition: 3, clerks: 1, delivery: 'auto' };
  const pear = { start: { peer: 'S2', seq: 1, value: 'pear' } };

  test('that nobody waits for says so, and a click on it offers a no-op', async () => {
    const { session, page, act } = await renderWithSession(<LogPanel />, cluster, [pear]);
    for (let event = 0; event < 30; event++) {
      await act(() => session.playback.step());
      expect(page.textContent).not.toMatch(/S\d (is|are) waiting/);
    }
    expect(page.textContent).toContain('No request is waiting for the hole in instance 0.');
    await act(() => page.querySelector<HTMLElement>('[data-hole]')?.click());
    await act(() => document.querySelector<HTMLElement>('[role=dialog] button')?.click());
    await act(() => stepTimes(session, 60));
    getByAccessibleName(page, 'S3, instance 0, decided: no-op, applied');
    expect(page.textContent).not.toContain('hole');
  });

  test('before a request is waited for', async () => {
    const script = [
      pear,
      { run: 100 },
      { start: { peer: 'S2', seq: 2, value: 'put("a","x") C1.1' } },
      { run: 100 },
    ];
    const { session, page, act } = await renderWithSession(<LogPanel />, cluster, script);
    await act(() => session.playback.goToEnd());
    expect(page.textContent).toContain('S1, S2 and S3 are waiting for the hole in instance 0.');
    expect(page.textContent).not.toContain('Nobody');
  });
});

describe('without Details', () => {
  const cluster = { edition: 3, clerks: 1, delivery: 'auto' };
  const decide = (slot: number) => [start('S1', 'pear', slot), { run: 100 }];
  const read = (page: HTMLElement, selector: string, attribute: string) =>
    [...page.querySelectorAll(selector)].map((one) => one.getAttribute(attribute));
  const slots = (page: HTMLElement) => read(page, '.log-column', 'data-seq').map(Number);
  async function renderAtEnd(settings: object, script: object[]) {
    const rendered = await renderWithSession(<LogPanel />, settings, script);
    await rendered.act(() => rendered.session.layout.setState({ view: 'sandbox' }));
    await rendered.act(() => rendered.session.playback.goToEnd());
    return rendered;
  }

  test('Show has the fields that Details would add', async () => {
    const { session, page, act } = await renderAtEnd({ protocol: 'pmmc', clerks: 1 }, []);
    const fields = () => read(page, '[data-field-heading]', 'data-field-heading').sort();
    expect(fields()).toEqual(['applied', 'min', 'store']);
    page.querySelector<HTMLElement>('[aria-haspopup=menu]')?.focus();
    await act(() => pressKey('Enter'));
    await act(() =>
      document.querySelector<HTMLElement>('[role=menuitemcheckbox]:last-child')?.click(),
    );
    expect(fields()).toEqual(['applied', 'min', 'store', 'window']);
    await act(() => session.layout.setState({ view: 'bench' }));
    expect(fields()).toEqual(['applied', 'max', 'min', 'promise', 'store', 'window']);
  });

  test('the focused slot is in view, and a click beside it moves nothing', async () => {
    const { page, act } = await renderAtEnd(cluster, [...decide(60), start('S1', 'plum', 40)]);
    const shown = slots(page);
    expect(shown).toContain(40);
    await act(() => page.querySelector<HTMLElement>('.log-cell[data-seq="41"]')?.click());
    expect(slots(page)).toEqual(shown);
  });

  test('a hole stays in view rather than an empty column', async () => {
    const visible = slots((await renderAtEnd(cluster, [])).page).length;
    const { page } = await renderAtEnd(cluster, [...decide(0), ...decide(visible)]);
    expect(page.textContent).toContain('the hole in instance 1');
    expect(slots(page)).toEqual(expect.arrayContaining([1, visible]));
  });

  test('a log of bare values has no store, and one with a request has', async () => {
    const bare = await renderAtEnd(cluster, decide(0));
    expect(bare.page.querySelector('[data-field="store"]')).toBeNull();
    const put = await renderAtEnd(cluster, [start('S1', 'put("a","x") C1.1'), { run: 100 }]);
    expect(put.page.querySelector('[data-field="store"]').textContent).toBe('a: x');
  });
});
