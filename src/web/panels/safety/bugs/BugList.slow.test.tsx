// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import {
  getByAccessibleName,
  renderWithSession,
  stepTimes,
} from '../../../../testing/web/services/renderPage.testkit.tsx';
import { ActiveBugsBanner } from './ActiveBugsBanner.tsx';
import { BugList } from './BugList.tsx';

const script = [
  { start: { peer: 'S1', seq: 0, value: 'x' } },
  { deliver: { from: 'S1', to: 'S2', kind: 'prepare' } },
];

const Lab = () => (
  <>
    <ActiveBugsBanner />
    <BugList />
  </>
);

const TITLE = 'The acceptor ignores its promise';

function switchOf(page: HTMLElement, title: string): HTMLElement {
  const label = [...page.querySelectorAll('label')].find(
    ({ textContent }) => textContent === title,
  );
  const found = label && page.querySelector<HTMLElement>(`[id="${label.htmlFor}"]`);
  if (!found) throw new Error(`no switch is called "${title}"`);
  return found;
}

test('a switch enables a bug, expands its card and shows a banner until it is disabled', async () => {
  const { session, page, act } = await renderWithSession(<Lab />, {}, script);
  expect(page.querySelector('.active-bugs')).toBeNull();
  await act(() => switchOf(page, TITLE).click());
  expect(session.store.getState().snapshot.world.broken).toEqual(['no-promise-check']);
  expect(switchOf(page, TITLE).getAttribute('aria-checked')).toBe('true');
  const card = switchOf(page, TITLE).closest('li');
  expect(card?.querySelector('.bug-list-details')?.hasAttribute('hidden')).toBe(false);
  expect(page.querySelector('.active-bugs')?.textContent).toContain(TITLE);

  // Before the bug was enabled, the banner stays visible and says that no bug is active.
  await act(() => session.playback.stepBack());
  expect(page.querySelector('.active-bugs')?.textContent).toContain('No bug is enabled');
  await act(() => session.playback.step());
  await act(() => getByAccessibleName(page, `Disable: ${TITLE}`).click());
  expect(session.store.getState().snapshot.world.broken).toBeUndefined();
  expect(page.querySelector('.active-bugs')?.textContent).toContain('No bug is enabled');
  await act(() => session.actions.undo());
  await act(() => session.actions.undo());
  expect(page.querySelector('.active-bugs')).toBeNull();
});

test('several bugs can be enabled together and disabled at once', async () => {
  const { session, page, act } = await renderWithSession(<Lab />, {}, script);
  await act(() => stepTimes(session, 1));
  await act(() => switchOf(page, TITLE).click());
  await act(() => switchOf(page, 'Accepting does not raise the promise').click());
  expect(session.store.getState().snapshot.world.broken).toHaveLength(2);
  const all = [...page.querySelectorAll('button')].find(
    ({ textContent }) => textContent === 'Disable all',
  );
  await act(() => all?.click());
  expect(session.store.getState().snapshot.world.broken).toBeUndefined();
});

test('a card expands on request', async () => {
  const { page, act } = await renderWithSession(<Lab />, {}, script);
  const more = getByAccessibleName(page, `More about “${TITLE}”`);
  const details = more.closest('li')?.querySelector('.bug-list-details');
  expect(details?.hasAttribute('hidden')).toBe(true);
  await act(() => more.click());
  expect(more.getAttribute('aria-expanded')).toBe('true');
  expect(details?.hasAttribute('hidden')).toBe(false);
  expect(details?.textContent).toMatch(
    /^An acceptor accepts every .*Breaks a rule: .*Is it still safe\?/s,
  );
});

test('the filter keeps the matching bugs and shows their count', async () => {
  const { page, act } = await renderWithSession(<Lab />, {}, script);
  const filter = getByAccessibleName(page, 'Filter the bugs') as HTMLInputElement;
  const all = page.querySelectorAll('.bug-list-card').length;
  const type = (text: string) => {
    Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set?.call(filter, text);
    filter.dispatchEvent(new Event('input', { bubbles: true }));
  };
  await act(() => type('BL-01'));
  expect(page.querySelectorAll('.bug-list-card')).toHaveLength(1);
  expect(page.querySelector('.bug-list-count')?.textContent).toBe(`1 of ${all}`);
  await act(() => type('xyzzy'));
  expect(page.querySelector('.bug-list-empty')?.textContent).toContain('No bug matches');
});

test.each(['basic', 'multi', 'pmmc'])(
  'the cards of %s show no ids, and write variables with subscripts',
  async (protocol) => {
    const { page } = await renderWithSession(<BugList />, { protocol, clerks: 1 }, []);
    expect(page.querySelectorAll('.bug-list-card').length).toBeGreaterThan(0);
    expect(page.textContent).not.toMatch(/\b[nv]_[ap]\b|\b(BL|SD|MP|KV|GC|PM|LIB)-\w/);
  },
);
