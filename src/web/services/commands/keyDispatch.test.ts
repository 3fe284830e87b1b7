import { describe, expect, test } from 'vitest';
import type { Session } from '#engine/session/session';
import { parseEventSearch } from '#engine/session/state/eventSearch';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { createLayoutStore } from '../layout.ts';
import { handleClickerKey, handleGlobalKey } from './keyDispatch.ts';

const SLIDES = scenario([
  { say: 'A' },
  { start: { peer: 'S1', seq: 0, value: 'x' } },
  { run: 30 },
  { say: 'B' },
  { run: 100 },
]);

const lesson = () => createTestSession({ ...SLIDES, playback: { speed: 1, step: 'beats' } });
const events = () => createTestSession(SLIDES);

const NONE = { ctrlKey: false, metaKey: false, shiftKey: false, altKey: false };

const place = { layout: createLayoutStore(), panel: 'Cluster' } as const;

const press = (session: Session, key: string, more: object = {}) =>
  handleGlobalKey(session, place, { ...NONE, key, ...more });
const click = (session: Session, key: string, more: object = {}) =>
  handleClickerKey(session, place, { ...NONE, key, ...more });

describe('the arrows and the keys of a clicker', () => {
  test.each([
    ['ArrowRight', 'ArrowLeft'],
    ['PageDown', 'PageUp'],
  ])('step by slides in a lesson: %s and %s', (forwardKey, back) => {
    const { session, state } = lesson();
    expect(press(session, forwardKey)).toBe(true);
    expect(state()).toMatchObject({ lesson: { text: 'B', isAtSlideStart: true } });
    expect(press(session, back)).toBe(true);
    expect(state()).toMatchObject({ lesson: { text: 'A' }, eventIndex: 0 });
  });

  test.each([
    ['ArrowRight', 'ArrowLeft'],
    ['PageDown', 'PageUp'],
  ])('step by events elsewhere: %s and %s', (forwardKey, back) => {
    const { session, state } = events();
    press(session, forwardKey);
    press(session, forwardKey);
    expect(state().eventIndex).toBe(2);
    press(session, back);
    expect(state().eventIndex).toBe(1);
  });

  test('step by events with Shift, also in a lesson', () => {
    const { session, state } = lesson();
    press(session, 'ArrowRight', { shiftKey: true });
    press(session, 'ArrowRight', { shiftKey: true });
    expect(state().eventIndex).toBe(2);
    press(session, 'ArrowLeft', { shiftKey: true });
    expect(state()).toMatchObject({ eventIndex: 1, lesson: { text: 'A' } });
  });

  test('Home and End go to the start and to the end, Space plays and pauses', () => {
    const { session, state } = lesson();
    press(session, 'End');
    expect(session.store.getState().snapshot.cue.step).toBe(SLIDES.script.length);
    press(session, 'Home');
    expect(state().eventIndex).toBe(0);
    press(session, ' ');
    expect(state().playing).toBe(true);
    press(session, ' ');
    expect(state().playing).toBe(false);
  });
});

describe('a clicker', () => {
  test('works wherever the focus is, but only in a lesson', () => {
    const fixture = lesson();
    expect(click(fixture.session, 'PageDown')).toBe(true);
    expect(fixture.state().lesson.text).toBe('B');
    expect(click(fixture.session, 'PageUp')).toBe(true);
    expect(fixture.state().lesson.text).toBe('A');
    const played = events();
    expect(click(played.session, 'PageDown')).toBe(false);
    expect(played.state().eventIndex).toBe(0);
  });

  test('uses only its two keys', () => {
    const { session, state } = lesson();
    for (const key of ['ArrowRight', ' ', 'b', '.', 'Home']) {
      expect(click(session, key), key).toBe(false);
    }
    for (const held of ['ctrlKey', 'metaKey', 'shiftKey', 'altKey']) {
      expect(click(session, 'PageDown', { [held]: true }), held).toBe(false);
    }
    expect(state().eventIndex).toBe(0);
  });
});

test.each([
  ['y', false],
  ['Z', true],
])('Ctrl+%s (Shift: %s) redoes what Ctrl+Z undid', async (key, shiftKey) => {
  const { session, state } = await openTestPage('view=sandbox');
  const context = { ...place, layout: session.layout };
  session.actions.perform({ type: 'crash', node: 1 }, 'Killed S1.');
  handleGlobalKey(session, context, { ...NONE, key: 'z', ctrlKey: true });
  expect(state().undoable).toBe(0);
  handleGlobalKey(session, context, { ...NONE, key, ctrlKey: true, shiftKey });
  expect(state().undoable).toBe(1);
});

describe('Escape', () => {
  test('leaves the lesson without moving the cursor', () => {
    const { session, state } = lesson();
    press(session, 'PageDown');
    const { eventIndex } = state();
    press(session, 'Escape');
    expect(state()).toMatchObject({ eventIndex, lesson: { stepping: 'events', text: 'B' } });
    expect(state().toast?.text).toMatch(/step by events/);
    press(session, 'ArrowRight');
    expect(state().eventIndex).toBe(eventIndex + 1);
  });

  test.each<[string, (session: Session) => void]>([
    ['a toast', (session) => session.notices.showToast('Hello.')],
    ['a selection', (session) => session.select({ kind: 'server', server: 1 })],
    ['a problem', (session) => session.notices.report({ title: 'Bad', reason: 'as can be' })],
  ])('closes %s first', (_what, open) => {
    const { session, state } = lesson();
    open(session);
    press(session, 'Escape');
    expect(state()).toMatchObject({
      lesson: { stepping: 'beats' },
      toast: null,
      selection: null,
      problem: null,
    });
    press(session, 'Escape');
    expect(state().lesson.stepping).toBe('events');
  });

  test('does nothing where there is nothing to leave', () => {
    const { session, state } = events();
    const before = state();
    press(session, 'Escape');
    expect(state()).toEqual(before);
  });
});

describe('global single-letter shortcuts', () => {
  test('G asks where to go; M and Shift+M go from match to match of a search', () => {
    const { session, state } = events();
    const before = state();
    press(session, 'm');
    expect(state()).toEqual(before);
    for (let i = 0; i < 6; i++) session.playback.step();
    session.search.ask(parseEventSearch('kind:deliver'));
    const [first, second] = state().search.matches?.eventIndexes ?? [];
    session.playback.goToStart();
    press(session, 'm');
    press(session, 'm');
    expect(state().eventIndex).toBe(second);
    press(session, 'M', { shiftKey: true });
    expect(state().eventIndex).toBe(first);
    press(session, 'g');
    expect(state().form).toEqual({ kind: 'goTo' });
  });

  test('do not act on the selection, which may be old', () => {
    const { session, state } = events();
    session.playback.step();
    const [envelope] = state().snapshot.world.wires;
    for (const target of [
      { kind: 'server', server: 1 },
      { kind: 'message', id: envelope?.id ?? 0 },
    ] as const) {
      session.select(target);
      for (const key of 'daherzxisnbc') press(session, key);
      expect(state()).toMatchObject({ undoable: 0, form: null });
    }
  });

  test('do nothing where letters are switched off', () => {
    const { session, state } = events();
    session.updatePreferences({ letterKeys: false });
    expect(press(session, 'g')).toBe(false);
    expect(state().form).toBeNull();
  });
});
