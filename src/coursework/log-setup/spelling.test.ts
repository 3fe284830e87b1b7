import { expect, test } from 'vitest';
import { formatWrittenBallot } from '../tables/ballots.ts';
import { parseCell } from './spelling.ts';

const parse = (text) => parseCell({ text }, 3);

/** The cell's label and ballot. */
function read(text) {
  const cell = parse(text);
  if (!cell?.label) return cell;
  return [cell.label, cell.ballot && formatWrittenBallot(cell.ballot).replace('S', '')];
}

test.each([
  ['a=1', ['a=1', ' a = 1 ', 'put(a,1)', 'Put(a, 1)', 'PUT ("a", "1")']],
  ['x=3', ['x←3', 'x <- 3', 'x:=3', 'SET x=3', 'PUT x 3', 'write(x,3)']],
  ['a+=2', ['a+=2', 'a += 2', 'append(a,2)', 'APPEND( a , 2 )']],
  ['get a', ['get a', 'GET  a', 'Get(a)']],
  ['no-op', ['no-op', 'NO-OP', 'noop', 'No op', 'no‑op', 'NO_OP']],
  ['A', ['A', '"A"', '“A”']],
  ['inc x', ['inc x', '"inc x"']],
  ['k=1.2', ['k=1.2', 'k = 1.2', 'put(k, 1.2)']],
])('%s is read in each spelling, with and without a ballot', (label, spellings) => {
  for (const text of spellings) {
    expect([read(text), read(`(${text})`)], text).toEqual([
      [label, null],
      [label, null],
    ]);
    for (const typed of [
      ...[`${text} 1.S2`, `${text} 1.s2`, `${text}@1.2`, `(${text}, 1.2)`, `(${text},1.S2)`],
      ...[`1.2 ${text}`, `⟨1.2, ${text}⟩`, `1.2:${text}`, `${text} (1.2)`, `<${text}, 1.2>`],
      ...[`${text} (1,2)`, `[1.2, ${text}]`, `${text} at 1.2`, `${text}, 1.2`],
    ])
      expect(read(typed), typed).toEqual([label, '1.2']);
    for (const typed of [`(2, ${text})`, `${text} 2`, `${text}@2`, `${text} in ballot 2`])
      expect(read(typed), typed).toEqual([label, '2']);
  }
});

test.each([
  ['3', ['3', null]],
  ['3 1.2', ['3', '1.2']],
  ['7@2', ['7', '2']],
  ['a=<b>', ['a=<b>', null]],
  ['red 0.1', ['red', '0.1']],
  ['red 27.1', ['red', '27.1']],
  ['n_a=2 v_a=red', ['red', '2']],
])('"%s" is %j', (text, expected) => {
  expect(read(text)).toEqual(expected);
});

test.each(['', ' ', '_', '______', '-', '–', '—', '⊥', '∅', 'null', 'None', '(0, ⊥)'])(
  '"%s" is a hole',
  (text) => expect(parse(text)).toBeNull(),
);

test.each([
  ...['put(a', 'put(a)', 'put(a,1', 'put a', 'SET x', 'a=', '=1', 'a==1', 'a-=1', 'get', 'get 1.2'],
  ...['(', 'A@', 'A!', 'A decided', '(1, 2)', '(3, 3)', '(A, 1.2', 'A (1.2', 'A 1.', 'A 1.S'],
  ...['1.S2', 'A 1.S4', 'A 1.S0', 'A 1000', 'A 1.S2 1.S3', '_ 1.S2', '{1->A}', 'A'.repeat(61)],
])('"%s" gets a message', (text) => {
  expect(parse(text)).toBeTypeOf('string');
});
