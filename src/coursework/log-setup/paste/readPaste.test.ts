import { range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { createPicker } from '#testing/engine/randomFaults.testkit';
import { build } from '#testing/engine/randomLogs.testkit';
import { scaleCount } from '#testing/lib/scale.testkit';
import { formatWrittenBallot } from '../../tables/ballots.ts';
import { parseCell } from '../spelling.ts';
import { LAYOUTS, printLog, randomLog } from './printedLogs.testkit.ts';
import { isOneCell, readPaste } from './readPaste.ts';

const paste = (text, target = {}) =>
  readPaste(text, { protocol: 'multi', size: 3, server: 1, column: 0, ...target });

function toRows({ cells, size }) {
  const getText = (server, column) =>
    cells.find((cell) => cell.server === server && cell.column === column)?.text ?? '';
  return range(1, size + 1).map((server) => range(8).map((i) => ({ text: getText(server, i) })));
}

/** The meaning of a paste in an empty grid, such as `red@2.1,,blue / red / `, or why it is refused. */
function read(text, target = {}) {
  const pasted = paste(text, target);
  if (typeof pasted === 'string') return `Refused: ${pasted}`;
  const describeCell = (typed) => {
    const { label = '', ballot } = parseCell(typed, pasted.size) ?? {};
    return ballot ? `${label}@${formatWrittenBallot(ballot).replace('S', '')}` : label;
  };
  return toRows(pasted)
    .map((row) => row.map(describeCell).join().replace(/,+$/, ''))
    .join(' / ');
}

const USUAL = 'red,blue / red / red,blue';

describe('reads red,blue / red / red,blue from', () => {
  test.each([
    'slot\t1\t2\nS1\tred\tblue\nS2\tred\t\nS3\tred\tblue',
    'S0: red blue\nS1: red\nS2: red blue',
    'S1: red, blue\nS2: red, null\nS3: red, blue',
    '| S1 | red | blue |\n| S2 | red | |\n| S3 | red | blue |',
    '| | 1 | 2 |\n|---|:-:|---|\n| S1 | red | blue |\n| S2 | red | |\n| S3 | red | blue |',
    '| Server | Slot 1 | Slot 2 |\n| - | - | - |\n| **A** | `red` | blue |\n| B | red | |\n| C | red | blue |',
    '| | |\n|-|-|\n| red | blue |\n| red | - |\n| red | blue |',
    'S1,red,blue\nS2,red,\nS3,red,blue',
    'N1,red,blue\r\nN2,red,\r\nN3,red,blue\r\n',
    'A: red, blue\nB: red\nC: red, blue',
    'S1;red;blue\nS2;red;\nS3;red;blue',
    'slot\tS1\tS2\tS3\n1\tred\tred\tred\n2\tblue\t\tblue',
    'S1\tS2\tS3\nred\tred\tred\nblue\t\tblue',
    'slot\tA\tB\tC\n1\tred\tred\tred\n2\tblue\t\tblue',
    '        Node 1  Node 2  Node 3\nslot 1  red     red     red\nslot 2  blue            blue',
    'S3: red, blue\n\nS1: red, blue\n\nS2: red\n\n',
    'Alice: red blue\nBob: red\nCarol: red blue',
    '- Server 1: [red, blue]\n- Server 2: [red]\n- Server 3: [red, blue]',
    'S1 = [red, blue]\nS2 = [red]\nS3 = [red, blue]',
    'S1 red, blue\nS2 red\nS3 red, blue',
    '1 red blue\n2 red\n3 red blue',
    '1: red, blue\n2: red\n3: red, blue',
    'Logs, after the crash\n\nS1 red blue\nS2 red\nS3 red blue',
    'Table 2: the logs\nred\tblue\nred\t\nred\tblue',
    'sep=;\n;;;\n;slot;1;2\n;"S1";"red";"blue"\n;"S2";"red";""\n;"S3";"red";"blue"\n;;;',
    '1\t2\nred\tblue\nred\t\nred\tblue',
    '+----+-----+------+\n| S1 | red | blue |\n+----+-----+------+\n| S2 | red |      |\n| S3 | red | blue |\n+----+-----+------+',
    '    | 1   | 2\n----+-----+-----\n S1 | red | blue\n S2 | red |\n S3 | red | blue',
    'slot 1 2\nS1 red blue\nS2 red\nS3 red blue',
    'S1: {1->red, 2->blue}\nS2: {1->red}\nS3: {2 → blue, 1 → red}',
  ])('%j', (text) => {
    expect(read(text)).toBe(USUAL);
  });
});

test.each([
  ['S1  red  blue  green\nS2  red        green\nS3  red', 'red,blue,green / red,,green / red'],
  ['S1 red blue green\nS2 red      green\nS3     blue', 'red,blue,green / red,,green / ,blue'],
  ['    1    2    3\nS1  red       x\nS2            x', 'red,,x / ,,x / '],
  ['S1  inc x  red 3\nS2  inc x\nS3         red 3', 'inc x,red@3 / inc x / ,red@3'],
  ['S1: SET x=1\nS2: SET x=1', 'x=1 / x=1 / '],
  ['S1: red, blue\nS2: red, null\nS3: red, null', 'red,blue / red / red'],
  ['S1 2.1 red\nS2 2.1 red\nS3 1.3 blue', 'red@2.1 / red@2.1 / blue@1.3'],
  ['{1->(A, 1.2), 2->(B, 1.2)}', 'A@1.2,B@1.2 /  / '],
  ['S2: {2->(B, 1.2)}', ' / ,B@1.2 / '],
  ['S0: red 1.S0\nS1: red 2.1\nS2: -', 'red@1.1 / red@2.2 / '],
  ['slot\t3\t5\nS1\tred\tblue\nS2\tred\t', ',,red,,blue / ,,red / '],
  ['| A | B |\n| - | - |\n| A | - |', 'A,B /  / A'],
  ['A\n\nB', 'A /  / B'],
  ['S1: a=$1, b=$2', 'a=$1,b=$2 /  / '],
  ['S1: x<-3, y := 4', 'x=3,y=4 /  / '],
  ['S1: , red', ',red /  / '],
  ['S1  | S2   | S3\nred | red  | red\n    | blue |', 'red / red,blue / red'],
  ['red | blue | x\n    | blue |\nred | blue | x', 'red,blue,x / ,blue / red,blue,x'],
  ['| red | blue\n| red |\n| | blue', 'red,blue / red / ,blue'],
  ['|S1|S2|S3|\n|-|-|-|\n|x|x|x|\n|-|-|-|\n|y|y|-|', 'x,,y / x,,y / x'],
  // The rows of release 3.1.0
  ['put(a, 1), ______, ______, append(a, 2)', 'a=1,,,a+=2 /  / '],
  ['put(a, 1) _ - append(a, 2)', 'a=1,,,a+=2 /  / '],
  ['\tA 1.S2\t\tget a', ',A@1.2,,get a /  / '],
  ['A,,B', 'A,,B /  / '],
  ['[A, 1.2, (B, 1.2)]', 'A@1.2,B@1.2 /  / '],
  ['| A | - | no op |', 'A,,no-op /  / '],
  ['A 1.S2  get a  b += 2 @ 1.3 no op', 'A@1.2,get a,b+=2@1.3,no-op /  / '],
  ['S2: A, B\r\n\r\nServer 3\t\tC\r\n', ' / A,B / ,C'],
])('reads %j', (text, expected) => {
  expect(read(text)).toBe(expected);
});

test.each([
  ['S1: red 3\nS2: red 3\nS3: blue 2', '“red 3” could be two slots, or one value with its ballot'],
  ['1: -  7\n2: v1 7\n3: A  -', '“v1 7” could be two slots'],
  ['S1  inc x\nS2  inc x', '“inc x” could be one value or several slots'],
  ['S1 red 3', '“red 3” could be two slots'],
  ['S1,red,3\nS2,red,3', '“red, 3” could be two slots'],
  ['S1 red 2.1 blue\nS2 red', 'could belong to the value before it or to the one after it'],
  ['S1  red  blue  green\nS2  reddish     green\nS3  red', 'The columns do not line up'],
  ['A\tB\nB\tB\nC\tA', 'could be the servers’ names or part of their logs'],
  ['Ann\tred\nBob\tred\nCy\tred', 'could be the servers’ names or part of their logs'],
  ['1 red\n2 red\n3 blue', 'could be the servers’ names or part of their logs'],
  ['1\t2\n1\t2\n1\t', 'could be slot numbers or a server’s log'],
  ['slot\t1\t2\t3\n1\ta\tb\tc\n2\ta\tb\tc\n3\ta\t\tc', 'either could be the servers'],
  ['My logs\nred\tblue\nred\t\nred\tblue', 'could be a heading or a server’s log'],
  ['A\tB\tC\nred\tred\tred\nred\t\tred', 'could be a heading or a server’s log'],
  ['red\n\nred\n\nblue', 'An empty line could be a server'],
  ['S1: red, blue\nS2: red blue', '“red blue” could be one value or several slots'],
  ['S1 S2 S3\nred red red\nblue blue', 'write _ for a hole'],
  ['Acceptor\tballot\tvalue\nS1\t1\tx\nS2\t2\ty', 'neither a heading of slot numbers nor'],
  ['S1\tred\nS2\tred\nTotal\t2', 'The row “Total 2” is neither'],
  ['server,slot 1,slot 2\n', 'is a heading with no rows'],
  ['S1 (leader)\tred\nS2\tred', 'could be a remark or a value'],
  ['slot 1: red red blue\nslot 2: x x _', 'Each row is a slot'],
  ['The logs\nred blue\nred', 'could be a heading or a server’s log'],
  ['S1: red\nS1: blue', 'Two rows have the name “S1”'],
  ['slot,1\nS1,red,blue\nS2,red', 'more cells than the heading'],
  ['S1: red, put(a,1\nS2: red', 'S1, slot 2 would be “put(a,1”. This cannot be read.'],
  ['{1->A, 1->B}', 'must list each slot once'],
  ['S1: [red blue]\nS2: [red blue]', '“[red blue]” could be one value or several slots'],
  ['S1: red | blue\nS2:     | blue', 'The row “S2: | blue” could begin with a hole'],
  ['S1 red, blue\nS2 , blue', 'could begin with a hole'],
  ['A\nA\nA\nA\nA\nA', 'The rows do not fit.'],
  ['1234,'.repeat(40_000), 'The text is too long.'],
])('refuses a text, and names the cause: %#', (text, cause) => {
  expect(read(text)).toMatch(/^Refused/);
  expect(read(text)).toContain(cause);
});

test.each([
  [
    'slot\t1\t2\nN1\tred\tblue\nN2\tred\t\nN3\tred\tblue',
    'The table replaced the grid. The first row was read as a heading, and N1 to N3 as S1 to S3.',
  ],
  [
    'Quiz\nslot,S1,S2,S3,S4\n134,x,x,x,x',
    'The table replaced the grid. “Quiz” was read as a title, the first row as a heading, each column as a server, and the number 134 as slot 1. There are 5 servers.',
  ],
  ['S2: red blue', 'The paste changed S2. Spaces were read as separating slots.'],
  ['S2: [red, blue]', 'The paste changed S2.'],
])('says what it assumed about %j', (text, note) => {
  expect(paste(text).note).toBe(note);
});

test('a table of three rows keeps five servers only if its ballots name the others', () => {
  expect(paste('S1: red\nS2: red\nS3: red', { size: 5 }).size).toBe(3);
  expect(paste('S1: red 1.4\nS2: red\nS3: red', { size: 5 }).size).toBe(5);
});

test.each([
  ['basic', 'S1 2.1 red\nS2 2.1 red\nS3 1.3 blue'],
  ['multi', '| S1 | red | blue |\n| S2 | red | |\n| S3 | red | blue |'],
  ['multi', 'slot\tS1\tS2\tS3\n1\tred\tred\tred\n2\tblue\t\tblue'],
])('in %s, the pasted table %j builds', (protocol, text) => {
  const rows = toRows(paste(text, { protocol }));
  expect(build(protocol, { rows, crashed: [] })).toHaveProperty('prelude');
});

test('a field takes one cell as typed text, even an unfinished one', () => {
  for (const text of ['A 1.S2', 'S1 1.S2', 'red 3\n', '(2, red)', 'put(a, 1', '1.S2', 'null', ''])
    expect(isOneCell(text), text).toBe(true);
  for (const text of ['A, B', 'A\tB', 'A B', 'S1: A', 'S1 red 3', '{1->A}', 'A\nB'])
    expect(isOneCell(text), text).toBe(false);
});

describe.each(Object.keys(LAYOUTS))('random logs printed with %s', (layout) => {
  /** Returns the share of the logs that are read. Each other one must be refused as ambiguous. */
  function check(count) {
    const results = range(count).map((seed) => {
      const pick = createPicker(layout, seed);
      const { text, expected } = printLog(randomLog(pick), layout, pick);
      const result = read(text);
      if (result.startsWith('Refused')) expect(result, text).toMatch(/ could | is unclear /);
      else expect(result, text).toBe(expected);
      return result === expected;
    });
    return results.filter(Boolean).length / count;
  }

  test('are read exactly or refused as ambiguous', () => void check(10));
  test('are never misread, and most are read', { tags: ['slow'] }, () =>
    expect(check(scaleCount(300))).toBeGreaterThan(0.7),
  );
});
