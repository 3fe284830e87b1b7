import { expect, test } from 'vitest';
import { normalizeKeyPress } from './command';
import { findSpeakerCommand } from './presentationCommands';

const PLAIN = { ctrlKey: false, metaKey: false, shiftKey: false, altKey: false };

test.each([
  ['a Russian letter', { key: 'ч', code: 'KeyX' }, 'x'],
  ['a Russian letter with Ctrl', { key: 'я', code: 'KeyZ', ctrlKey: true }, 'Ctrl+z'],
  ['a Greek capital', { key: 'Χ', code: 'KeyX', shiftKey: true }, 'Shift+x'],
  ['a German Z, which is on the Y key', { key: 'z', code: 'KeyY' }, 'z'],
  ['a letter on a punctuation key', { key: 'ж', code: 'Semicolon' }, 'ж'],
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
