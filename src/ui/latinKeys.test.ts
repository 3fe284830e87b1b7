// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { normalizeKeysToLatin } from './latinKeys';

normalizeKeysToLatin();

test.each([
  ['Russian', { key: 'ч', code: 'KeyX' }, 'x'],
  ['Greek', { key: 'Χ', code: 'KeyX', shiftKey: true }, 'X'],
  ['German, where Y and Z change places', { key: 'z', code: 'KeyY' }, 'z'],
  ['a letter where English has none', { key: 'ж', code: 'Semicolon' }, 'ж'],
  ['no letter', { key: '?', code: 'Digit7', shiftKey: true }, '?'],
  ['no place', { key: 'ч', code: '' }, 'ч'],
])('%s', (_what, pressed, read) => {
  let key = '';
  document.body.addEventListener('keydown', (event) => {
    key = event.key;
  });
  document.body.dispatchEvent(new KeyboardEvent('keydown', { ...pressed, bubbles: true }));
  expect(key).toBe(read);
});
