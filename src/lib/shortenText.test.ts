import { expect, test } from 'vitest';
import { shortenText, shortenTextAtStart } from './shortenText.ts';

const FAMILY = '👨‍👩‍👧';

test.each([
  ['short', 5, 'short', 'short'],
  ['longer', 5, 'longe…', '…onger'],
  ['😀😁😂', 5, '😀😁…', '…😁😂'],
  ['e\u0301e\u0301e\u0301', 3, 'e\u0301…', '…e\u0301'],
  [FAMILY.repeat(2), 3, `${FAMILY}…`, `…${FAMILY}`],
  [FAMILY, 3, FAMILY, FAMILY],
])('“%s” is cut to %i between whole characters', (text, length, start, end) => {
  expect(shortenText(text, length)).toBe(start);
  expect(shortenTextAtStart(text, length)).toBe(end);
});
