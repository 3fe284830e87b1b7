import { expect, test } from 'vitest';
import { normalizeKeyPress } from './command.ts';
import { findSpeakerCommand } from './presentationCommands.ts';

const PLAIN = { ctrlKey: false, metaKey: false, shiftKey: false, altKey: false };

test.each([
  ['a Russian letter', { key: 'ч', code: 'KeyX' }, 'x'],
  ['a Russian letter with Ctrl', { key: 'я', code: 'KeyZ', ctrlKey: true }, 'Ctrl+z'],
  ['a Greek capital', { key: 'Χ', code: 'KeyX', shiftKey: true }, 'Shift+x'],
  ['a German Z, which is on the Y key', { key: 'z', code: 'KeyY' }, 'z'],
  ['a letter on a punctuation key', { key: 'ж', code: 'Semicolon' }, 'ж'],
  ['the period key in Russian', { key: 'ю', code: 'Period' }, '.'],
  ['the period key in Hebrew', { key: 'ץ', code: 'Period' }, '.'],
  ['the Q key in Hebrew', { key: '/', code: 'KeyQ' }, 'q'],
  ['the Q key in Greek', { key: ';', code: 'KeyQ' }, 'q'],
  ['two Arabic letters on one key', { key: 'لا', code: 'KeyB' }, 'b'],
  ['an Arabic question mark', { key: '؟', code: 'Slash', shiftKey: true }, '?'],
  ['a Persian digit', { key: '۲', code: 'Digit2' }, '2'],
  ['a Hindi vowel sign', { key: 'ू', code: 'KeyT' }, 't'],
  ['a Dvorak period', { key: '.', code: 'KeyE' }, '.'],
  ['a French question mark', { key: '?', code: 'KeyM', shiftKey: true }, '?'],
  ['a symbol', { key: '?', code: 'Digit7', shiftKey: true }, '?'],
  ['a letter without a physical key', { key: 'ч', code: '' }, 'ч'],
])('normalizes %s', (_name, press, expected) => {
  expect(normalizeKeyPress({ ...PLAIN, ...press })).toBe(expected);
});

test('presentation shortcuts work on a Russian keyboard', () => {
  const command = findSpeakerCommand({ ...PLAIN, key: 'b' });
  expect(command).not.toBeNull();
  expect(findSpeakerCommand({ ...PLAIN, key: 'и', code: 'KeyB' })).toBe(command);
});
