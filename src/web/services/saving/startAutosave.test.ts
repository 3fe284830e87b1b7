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
  const share = vi.fn(() => true);
  const saver = { save: share, enforceLimits: vi.fn(), getLifetime: vi.fn(() => 'device') };
  const storage = { onIdle: vi.fn(), onPageHide: vi.fn() };
  const save = startAutosave(
    { store, isPartlyLoaded, notices: { showToast } },
    saver,
    storage,
    other,
  );
  return { store, other, showToast, isPartlyLoaded, share, saver, storage, save };
}

test.each([
  { snapshot: {} },
  { scenario: {} },
  { picture: 'ballots' },
  { lookBack: { round: null } },
  { selection: { kind: 'server', server: 1 } },
  { requestOptions: {} },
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
  async (change) => {
    const { store, share, storage } = start();
    store.setState(change);
    await Promise.resolve();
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

test('an action does not wait for the limits to be enforced', async () => {
  const { store, saver, save } = start();
  store.setState({ undoable: 2 });
  await Promise.resolve();
  expect(saver.enforceLimits).not.toHaveBeenCalled();
  save();
  expect(saver.enforceLimits).toHaveBeenCalledOnce();
});

test('nothing is stored during long work', () => {
  const { share, save } = start({ work: {} });
  save();
  expect(share).not.toHaveBeenCalled();
});

test('a partly loaded run is never stored', () => {
  const { isPartlyLoaded, share, save } = start();
  isPartlyLoaded.mockReturnValue(true);
  save();
  expect(share).not.toHaveBeenCalled();
});

test.each([
  [1, ['page', 'page'], ['cannot be saved']],
  [1, ['tab', 'page'], ['this tab', 'cannot be saved']],
  [1, ['tab', 'device', 'tab'], ['this tab', 'this tab']],
  [0, ['tab', 'page'], []],
])('with %i actions, storage that lasts for %j warns %j', (undoable, lifetimes, warnings) => {
  const { showToast, saver, save } = start({ undoable });
  for (const lifetime of lifetimes) {
    saver.getLifetime.mockReturnValue(lifetime);
    save();
  }
  expect(showToast.mock.calls).toEqual(warnings.map((text) => [expect.stringContaining(text)]));
});
