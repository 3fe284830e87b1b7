import { expect, test, vi } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { NO_EDGE_CHOICES } from '#engine/session/state/edgeChoices';
import { startAutosave } from './autosave';

/** Autosave over a bare store, so that a test can change one field at a time. */
function start(initial = {}) {
  const store = createStore(() => ({
    scenario: {},
    snapshot: {},
    length: 10,
    work: null,
    picture: null,
    selection: null,
    lookBack: { round: null },
    lesson: { slide: 0 },
    captionTopic: 'event',
    undoable: 1,
    redoable: 1,
    edgeChoices: NO_EDGE_CHOICES,
    ...initial,
  }));
  const other = createStore(() => ({}));
  const showToast = vi.fn();
  const isPartlyLoaded = vi.fn(() => false);
  const share = vi.fn(async () => ({ ok: true, text: 'run' }));
  const storage = {
    save: vi.fn(),
    onIdle: vi.fn(),
    onPageHide: vi.fn(),
    getLifetime: vi.fn(() => 'device'),
  };
  const save = startAutosave(
    { store, isPartlyLoaded, notices: { showToast } },
    share,
    storage,
    other,
  );
  return { store, other, showToast, isPartlyLoaded, share, storage, save };
}

test.each([
  { snapshot: {} },
  { scenario: {} },
  { picture: 'ballots' },
  { lookBack: { round: null } },
  { selection: { kind: 'server', server: 1 } },
  { lesson: { slide: 1 } },
  { captionTopic: 'outcome' },
])('the change %j is saved when the page is idle', (change) => {
  const { store, share, storage } = start();
  store.setState(change);
  expect(share).not.toHaveBeenCalled();
  const [becomeIdle] = storage.onIdle.mock.lastCall;
  becomeIdle();
  expect(share).toHaveBeenCalledOnce();
});

test.each([{ undoable: 2 }, { redoable: 2 }, { lookBack: { round: { slot: 1 } } }])(
  'the change %j is saved at once, and a later hover is not',
  (change) => {
    const { store, share, storage } = start();
    store.setState(change);
    expect(share).toHaveBeenCalledOnce();
    storage.onIdle.mockClear();
    store.setState({ hover: { kind: 'server', server: 1 } });
    expect(share).toHaveBeenCalledOnce();
    expect(storage.onIdle).not.toHaveBeenCalled();
  },
);

test('hiding the page saves only what is unsaved, also in another store', () => {
  const { other, share, storage } = start();
  const [hide] = storage.onPageHide.mock.lastCall;
  hide();
  expect(share).not.toHaveBeenCalled();
  other.setState({ view: 'stage' });
  hide();
  hide();
  expect(share).toHaveBeenCalledOnce();
});

test.each([{ snapshot: {} }, { undoable: 2 }])(
  'a closing page saves %j, although no compression ends',
  async (change) => {
    const { store, share, storage } = start();
    share.mockImplementation((pack) => (pack ? { ok: true, text: 'run' } : new Promise(() => {})));
    store.setState(change);
    storage.onPageHide.mock.lastCall[0]();
    await Promise.resolve();
    expect(storage.save).toHaveBeenCalledOnce();
  },
);

test('a hidden page keeps a run that fits only when compressed', async () => {
  const { store, share, storage } = start();
  share.mockResolvedValueOnce({ ok: false });
  store.setState({ snapshot: {} });
  storage.onPageHide.mock.lastCall[0]();
  await vi.waitFor(() => expect(storage.save.mock.calls.map(([text]) => text)).toEqual(['run']));
});

test('a run is stored with the position that it had when it was encoded', async () => {
  const { store, storage, save } = start();
  const saving = save();
  store.setState({ lesson: { slide: 1 } });
  await saving;
  expect(storage.save.mock.calls).toEqual([['run', { slide: 0, caption: 'event' }]]);
});

test('nothing is stored during long work', async () => {
  const { storage, save } = start({ work: {} });
  await save();
  expect(storage.save).not.toHaveBeenCalled();
});

test.each([true, false])(
  'a partly loaded run is never stored (when encoding begins: %s)',
  async (atFirst) => {
    const { isPartlyLoaded, storage, save } = start();
    isPartlyLoaded.mockReturnValue(atFirst);
    const saving = save();
    isPartlyLoaded.mockReturnValue(!atFirst);
    await saving;
    expect(storage.save).not.toHaveBeenCalled();
  },
);

test.each([
  [{ length: 11 }, [null]],
  [{ length: 10 }, [null]],
  [{ length: 9 }, [null, 'run']],
  [{ scenario: {} }, [null, 'run']],
])('after a run of 10 events was too large, %j stores %j', async (change, stored) => {
  const { store, share, showToast, storage, save } = start();
  share.mockResolvedValueOnce({ ok: false });
  await save();
  store.setState(change);
  await save();
  expect(storage.save.mock.calls.map(([text]) => text)).toEqual(stored);
  expect(showToast.mock.calls).toEqual([[expect.stringContaining('too large')]]);
});

test.each([
  [1, ['page', 'page'], ['cannot be saved']],
  [1, ['tab', 'page'], ['this tab', 'cannot be saved']],
  [1, ['tab', 'device', 'tab'], ['this tab', 'this tab']],
  [0, ['tab', 'page'], []],
])('with %i actions, storage that lasts for %j warns %j', async (undoable, lifetimes, warnings) => {
  const { showToast, storage, save } = start({ undoable });
  for (const lifetime of lifetimes) {
    storage.getLifetime.mockReturnValue(lifetime);
    await save();
  }
  expect(showToast.mock.calls).toEqual(warnings.map((text) => [expect.stringContaining(text)]));
});
