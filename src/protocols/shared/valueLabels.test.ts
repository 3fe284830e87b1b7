import { expect, test } from 'vitest';
import { encodeOperation } from './kv/index.ts';
import { shortenEntryLabel } from './valueLabels.ts';

test.each([
  ['put', 'a', 'x', 'a=x'],
  ['put', 'shopping cart', 'milk', 'shopping…=milk'],
  ['append', 'shopping cart', 'eggs', 'shoppin…+=eggs'],
  ['put', 'shopping cart', 'a dozen brown eggs', 'sho…=a dozen …'],
  ['put', 'k', '😀'.repeat(9), `k=${'😀'.repeat(5)}…`],
  ['get', 'shopping cart', '', 'get shopping …'],
] as const)('%s of “%s” and “%s” is labelled “%s”', (op, key, value, label) => {
  expect(shortenEntryLabel(encodeOperation({ clerk: 101, id: 1, op, key, value }), 14)).toBe(label);
});
