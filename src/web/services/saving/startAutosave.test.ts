import { expect, test, vi } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { NO_EDGE_CHOICES } from '#engine/session/state/edgeChoices';
import { startAutosave } from './autosave.ts';

/** Autosave over a bare store, so that a test can change one field at a time. */
function start() {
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
    edgeChoices: NO_EDGE_CHOICES,
  }));
  const other = createStore(() => ({}));
  const share = vi.fn(() => true);
  const onChange = vi.fn();
  const storage = { onIdle: vi.fn(), onPageHide: vi.fn() };
  startAutosave({ store, onChange }, { save: share, prepare: (save) => save() }, storage, other);
  return { store, other, share, storage, act: onChange.mock.lastCall[0] };
}

test.each([
  { snapshot: {} },
  { scenario: {} },
  { picture: 'ballots' },
  { lookBack: { round: null } },
  { selection: { kind: 'server', server: 1 } },
  { requestOptions: {} },
  { speed: 2 },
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

test.each(['an action', 'an opened round'])(
  '%s is saved at once, and a later hover is not',
  async (change) => {
    const { store, share, storage, act } = start();
    if (change === 'an action') act();
    else store.setState({ lookBack: { round: { slot: 1 } } });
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

test('what could not be saved during long work is saved when the page is hidden', () => {
  const { store, share, storage } = start();
  share.mockReturnValueOnce(false);
  store.setState({ snapshot: {} });
  storage.onIdle.mock.lastCall[0]();
  storage.onPageHide.mock.lastCall[0]();
  expect(share).toHaveBeenCalledTimes(2);
});
