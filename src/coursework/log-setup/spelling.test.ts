import { expect, test } from 'vitest';
import { parseCell, parseRows } from './spelling.ts';

const read = (text) => parseCell({ text }, 3);

test.each([
  ['a=1', ['a=1', ' a = 1 ', 'put(a,1)', 'Put(a, 1)', 'PUT ("a", "1")']],
  ['a+=2', ['a+=2', 'a += 2', 'append(a,2)', 'APPEND( a , 2 )']],
  ['get a', ['get a', 'GET  a', 'Get(a)']],
  ['no-op', ['no-op', 'NO-OP', 'noop', 'No op', 'no‑op', 'NO_OP']],
  ['A', ['A', '(A)']],
  ['k=1.2', ['k=1.2', 'put(k, 1.2)']],
])('%s is read in each spelling, with and without a ballot', (label, spellings) => {
  for (const text of spellings)
    expect(read(text), text).toEqual({ label, ballot: null, isDecided: false });
  for (const text of spellings.filter((one) => one !== '(A)'))
    for (const typed of [
      `${text} 1.S2`,
      `${text} 1.s2`,
      `${text}@1.2`,
      `(${text}, 1.2)`,
      `(${text},1.S2)`,
    ])
      expect(read(typed), typed).toMatchObject({ label, ballot: { round: 1, server: 2 } });
});

test.each(['', ' ', '_', '______', '-', '–', '—'])('"%s" is a hole', (text) => {
  expect(read(text)).toBeNull();
});

test.each([
  ...['put(a', 'put(a)', 'a=', '=1', 'a==1', 'a-=1', 'get', 'get 1.2', 'A B', 'A 1', 'A@', 'A!'],
  ...['1.S2', 'A 0.S1', 'A 21.S1', 'A 1.S4', 'A 1.S2 1.S3', '_ 1.S2', 'A'.repeat(61)],
])('"%s" gets a message', (text) => {
  expect(read(text)).toBeTypeOf('string');
});

test.each([
  ['put(a, 1), ______, ______, append(a, 2)', ['put(a, 1)', '', '', 'append(a, 2)']],
  ['put(a, 1) _ - append(a, 2)', ['put(a, 1)', '', '', 'append(a, 2)']],
  ['\tA 1.S2\t\tget a', ['', 'A 1.S2', '', 'get a']],
  ['A,,B', ['A', '', 'B']],
  ['[A, 1.2, (B, 1.2)]', ['A, 1.2', '(B, 1.2)']],
  ['| A | - | no op |', ['A', '', 'no op']],
  ['A 1.S2  get a  b += 2 @ 1.3 no op', ['A 1.S2', 'get a', 'b += 2 @ 1.3', 'no op']],
  ['A 1.S2', ['A 1.S2']],
  ['S1 1.S2', ['S1 1.S2']],
])('the pasted row %j has the cells %j', (text, cells) => {
  expect(parseRows(text)).toEqual([{ server: null, cells }]);
});

test('pasted rows may be empty, or begin with their server', () => {
  expect(parseRows('S2: A, B\r\n\r\nServer 3\t\tC\r\n')).toEqual([
    { server: 2, cells: ['A', 'B'] },
    { server: null, cells: [''] },
    { server: 3, cells: ['', 'C'] },
  ]);
});
