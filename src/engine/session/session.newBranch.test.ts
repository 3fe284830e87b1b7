import { expect, test } from 'vitest';
import type { ClusterEvent } from '#protocols/api/world';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import type { Session } from './session.ts';

const ONE = scenario([{ start: { peer: 'S1', seq: 0, value: 'x' } }, { run: 2000 }], { seed: 3 });

const shown = (session: Session) => session.store.getState().branches.find((one) => one.isCurrent);

/** At event 1, three messages can be dropped. */
const drops = (session: Session, ...envelopes: number[]): ClusterEvent[] => {
  const at = session.store.getState().snapshot.world.now;
  return envelopes.map((envelope) => ({ type: 'drop', wire: envelope, at }));
};

const here = (session: Session) => session.actions.placeAt(session.store.getState().eventIndex);

const NAME = 'Counterexample: at most one value';

test('applies all events as a new branch, leaves the cursor before them, and is undone in one step', () => {
  const { session, state } = createTestSession(ONE);
  session.playback.goToEnd();
  const end = state().length;
  session.playback.seek(1);
  const place = here(session);
  const events = drops(session, 1, 2);
  expect(
    session.actions.applyAsBranch(place, { events, leadUp: 0, name: NAME }, 'Opened it.'),
  ).toBe(true);
  expect(shown(session)).toMatchObject({
    id: 1,
    name: NAME,
    parent: 0,
    forkEventIndex: 1,
    length: 3,
  });
  expect(state()).toMatchObject({ eventIndex: 1, length: 3, undoable: 1 });
  expect(state().toast).toMatchObject({ text: 'Opened it.', undo: true });
  session.playback.step();
  session.playback.step();
  expect(
    state()
      .trace.messages.slice(0, 2)
      .map(({ fate }) => fate),
  ).toEqual(['dropped', 'dropped']);

  session.actions.undo();
  expect(state().branches).toHaveLength(1);
  expect(state()).toMatchObject({ eventIndex: 1, length: end });
  session.actions.redo();
  expect(shown(session)?.name).toBe(NAME);
});

test('creates a new branch even at the end of a branch', () => {
  const { session, state } = createTestSession(ONE);
  session.playback.step();
  const events = drops(session, 1);
  session.actions.applyAsBranch(here(session), { events, leadUp: 0, name: NAME }, 'Opened it.');
  expect(state().branches.map(({ length }) => length)).toEqual([1, 2]);
  expect(shown(session)).toMatchObject({ forkEventIndex: 1 });
  session.branches.show(0);
  session.playback.step();
  expect(state().trace.messages[0]?.fate).not.toBe('dropped');
});

test('works after the cursor has moved or the branch has changed', () => {
  const { session, state } = createTestSession(ONE);
  session.playback.step();
  const place = here(session);
  const events = drops(session, 2);
  session.playback.goToEnd();
  session.playback.seek(4);
  session.actions.perform({ type: 'crash', node: 2 }, 'Killed S2.');
  session.actions.applyAsBranch(place, { events, leadUp: 0, name: NAME }, 'Opened it.');
  expect(shown(session)).toMatchObject({ id: 2, parent: 0, forkEventIndex: 1 });
  expect(state().eventIndex).toBe(1);
});

test('places the cursor after events that only lead up to it', () => {
  const { session, state } = createTestSession(ONE);
  const beginning = here(session);
  session.playback.step();
  const first = session.record.eventAt(1) as ClusterEvent;
  const events = [first, ...drops(session, 1)];
  session.actions.applyAsBranch(beginning, { events, leadUp: 1, name: NAME }, 'Opened it.');
  expect(state()).toMatchObject({ eventIndex: 1, length: 2 });
  // Only the last event differs from main.
  expect(shown(session)).toMatchObject({ parent: 0, forkEventIndex: 1 });
});

test('repeating it shows the existing branch', () => {
  const { session, state } = createTestSession(ONE);
  session.playback.step();
  const place = here(session);
  const events = drops(session, 1, 2);
  session.actions.applyAsBranch(place, { events, leadUp: 0, name: NAME }, 'Opened it.');
  session.branches.show(0);
  session.actions.applyAsBranch(place, { events, leadUp: 0, name: NAME }, 'Opened it.');
  expect(state().branches).toHaveLength(2);
  expect(shown(session)?.id).toBe(1);
});

test('an impossible event changes nothing and reports why', () => {
  const { session, state } = createTestSession(ONE);
  session.playback.goToEnd();
  session.playback.seek(1);
  const before = { eventIndex: state().eventIndex, length: state().length };
  const events = [...drops(session, 1), ...drops(session, 999)];
  expect(
    session.actions.applyAsBranch(here(session), { events, leadUp: 0, name: NAME }, 'Opened it.'),
  ).toBe(false);
  expect(state()).toMatchObject({ ...before, undoable: 0 });
  expect(state().branches).toHaveLength(1);
  expect(state().toast?.text).toBe('That cannot be shown: message 999 is not in flight.');
});

test('a position from another run is rejected', () => {
  const { session, state } = createTestSession(ONE);
  const place = here(session);
  session.open(ONE, null);
  expect(
    session.actions.applyAsBranch(place, { events: [], leadUp: 0, name: NAME }, 'Opened it.'),
  ).toBe(false);
  expect(state().toast?.text).toContain('another run was opened meanwhile');
});
