import { describe, expect, test } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { createLessonFixture } from '#testing/engine/session/lessonPlayer.testkit';
import { createLayoutStore } from '../layout.ts';
import { getCommandKeys } from './command.ts';
import { PAGE_COMMANDS } from './pageCommands.ts';
import {
  handlePresentationKey,
  INITIAL_PRESENTATION_UI,
  PRESENTATION_COMMANDS,
} from './presentationCommands.ts';

const question = { question: 'Q', options: ['a', 'b'], answer: 0, because: 'So.', starred: true };
const LESSON = [
  { say: 'A' },
  { start: { peer: 'S1', seq: 0, value: 'x' } },
  { say: 'B' },
  { ask: question },
  { start: { peer: 'S2', seq: 0, value: 'x' } },
  { say: 'C' },
];

function inPresentation() {
  const fixture = createLessonFixture(LESSON, { delivery: 'manual' });
  const place = createStore(() => INITIAL_PRESENTATION_UI);
  const layout = createLayoutStore();
  layout.setState({ view: 'stage' });
  const press = (key: string, more: object = {}) =>
    handlePresentationKey(
      fixture.session,
      { ui: place, layout, isOwnRun: false, openSpeakerWindow: () => {} },
      { key, ctrlKey: false, metaKey: false, altKey: false, ...more },
    );
  const hear = (...keys: string[]) =>
    keys.map((key) => {
      press(key);
      return fixture.said();
    });
  return { ...fixture, place, layout, press, hear };
}

describe('presentation shortcuts', () => {
  test.each([
    ['PageDown', 'PageUp'],
    ['ArrowRight', 'ArrowLeft'],
    ['ArrowDown', 'ArrowUp'],
    [' ', 'PageUp'],
  ])('%s continues, and %s goes back', (next, back) => {
    const { hear } = inPresentation();
    expect(hear(next, next, next, back, back, back)).toEqual(['B', 'Q', 'C', 'Q', 'B', 'A']);
  });

  test('go to the first and last slide, to a slide number and to the sandbox', () => {
    const { hear, place, layout } = inPresentation();
    expect(hear('End', 'Home')).toEqual(['C', 'A']);
    hear('g', 'V');
    expect(place.getState().typedSlide).toBe('');
    expect(layout.getState().view).toBe('sandbox');
  });

  test('a digit starts a slide number, unless it answers a question', () => {
    const { press, place } = inPresentation();
    press('PageDown');
    press('3');
    expect(place.getState().typedSlide).toBe('3');
    place.setState({ typedSlide: null });
    press('PageDown');
    press('2');
    expect(place.getState().typedSlide).toBeNull();
  });

  test.each(['b', '.'])('%s blanks the screen, and any key restores it', (key) => {
    const { hear, press, place, state } = inPresentation();
    for (const second of [key, 'PageDown', 'PageUp', 'Escape']) {
      press(key);
      expect(place.getState().isBlank).toBe(true);
      expect(hear(second)).toEqual(['A']);
      expect(place.getState().isBlank).toBe(false);
    }
    expect(state().eventIndex).toBe(0);
  });

  test('select an answer by letter or number', () => {
    const { hear, telling, place } = inPresentation();
    const chosen = () => [...telling.answers.getState().values()].map(({ option }) => option);
    hear('PageDown', 'PageDown', 'b');
    expect([chosen(), place.getState().isBlank]).toEqual([[1], false]);
    hear('1');
    expect(chosen()).toEqual([0]);
  });

  test('leave unbound keys to the browser, and single letters if they are disabled', () => {
    const { press, session, state } = inPresentation();
    expect([press('F5'), press('x'), press('Enter'), press('b', { ctrlKey: true })]).toEqual(
      Array(4).fill(false),
    );
    session.updatePreferences({ letterKeys: false });
    expect([press('g'), press('b'), press('PageDown')]).toEqual([false, false, true]);
    press('Escape');
    expect(state().lesson.text).toBe('B');
  });

  test('each key has one command, and keys shared with the sandbox do the same there', () => {
    const keys = PRESENTATION_COMMANDS.flatMap((command) => getCommandKeys(command, 'beats'));
    expect(new Set(keys).size).toBe(keys.length);
    const ofPage = (id: string) => PAGE_COMMANDS.find((command) => command.id === id)?.keys;
    expect([ofPage('stage'), ofPage('browse')]).toEqual(['v', 'o']);
    expect(keys).toEqual(expect.arrayContaining(['v', 'o']));
  });
});
