import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { answerTable } from '../answer.ts';
import { describeReason } from '../reasonText.ts';
import { formatTable } from '../table.ts';
import { type ReadTable, readTable } from './readTable.ts';

/** The table in its short form, or the error. */
function read(text: string): string {
  const reading = readTable(text);
  return 'error' in reading ? reading.error : formatTable(reading.table, reading.formatBallot);
}

const notesOn = (text: string): string => (readTable(text) as ReadTable).notes.join(' ');

test.each([
  '20:x,none,22:y',
  '(20, x), -, (22, y)',
  '(20,x),-,(22,y',
  ' 20 : x ; None ; 22 : y, ',
  '(20, "x")\t—\t⟨22, y⟩',
  'A: (20, x)\r\nB: nil\r\nC: <22, y>\r\n',
  'S1 = 20:x, S2 = none, S3 = 22:y',
  '20:x none 22:y',
  'S1:20:x S2: - S3: [22, y]',
])('reads %j', (text) => {
  expect(read(text)).toBe('20:x,none,22:y');
});

describe('reads 1:x,2:y,none from', () => {
  test.each([
    // Words for no vote
    '(1,x), (2,y), (3,null)',
    '1:x,2:y,3:none',
    '(1,x), (2,y), (3,-)',
    '(1,x),(2,y),(0,⊥)',
    '(1,x),(2,y),−',
    '(1,x), (2,y), (-1, NIL)',
    '(1,x), (2,y), (⊥, ⊥)',
    '(1,x), (2,y), (0, "")',
    '(1,x), (2,y), (3, N/A)',
    '(1,x), (2,y), (0, _)',
    '(1,x), (2,y), (0, Ø)',
    '(1,x), (2,y), (3, undefined)',
    '(1,x), (2,y), (none)',
    '(1,x), (2,y), (3, keine)',
    '(1,x) (2,y) no vote',
    // Sentences and pairs
    'x at 1, y at 2, no vote',
    'x@1 y@2 -',
    'S1 accepted x in ballot 1, S2 voted for y at 2, and S3 has not voted.',
    '(x,1),(y,2),-',
    '1,x; 2,y; -,-',
    '1 → x, 2 -> y, ∅',
    '{1, x}, «2; y», ()',
    '（１，x），（２，y），－',
    // Names
    'S3: -, S2: (2,y), S1: (1,x)',
    'C: -, A: (1,x), B: (2,y)',
    'A: (1,x) C: - B: (2,y)',
    'Acceptor 1: (1, x), Acceptor 2: (2, y), Acceptor 3: none',
    'A: (1, x), B: (2, y), C: ⊥.',
    'a0=(1,x) a1=(2,y) a2=nil',
    'S₁ (1,x), S₂ (2,y), S₃ –',
    'Alice: (1,x); Bob: (2,y); Carol: none',
    '1: (1,x), 2: (2,y), 3: none',
    'n7002: 2:y, n7001: 1:x, n7003: -',
    'S1:\t(1,x)\tS2:\t(2,y)\tS3:\t-',
    // Code
    '[(1, x), (2, y), None]',
    "votes = [(1, 'x'), (2, 'y'), None]",
    '[\n  [1, "x"],\n  [2, "y"],\n  null\n]\n',
    '{"S2": [2, "y"], "S1": [1, "x"], "S3": null}',
    '[{"ballot": 1, "value": "x"}, {"value": "y", "ballot": 2}, null]',
    "'1:x,2:y,none'",
    '$\\langle 1, x \\rangle$, $\\langle 2, y \\rangle$, $\\bot$',
    // Named fields
    'np=3 na=1 va=x; np=2 na=2 va=y; np=3',
    'S1: n_p=3, n_a=1, v_a=x, S2: n_p=2, n_a=2, v_a=y, S3: n_p=3, n_a=0, v_a=nil',
    'A: promised 3, accepted (1, x)\nB: promised 2, accepted (2, y)\nC: promised 3',
    'ballot 1, value x\nballot 2, value y\nnone',
    // Lists
    '- A1: (1, x)\n- A2: (2, y)\n- A3: ⊥',
    '- (1, x)\n- (2, y)\n- -',
    '* **S1**: `(1, x)`\n* **S2**: `(2, y)`\n* **S3**: none',
    '•\t(1, x)\n•\t(2, y)\n•\tnone',
    '-(1, x)\n-(2, y)\n-none',
    '1. (1, x)\n2. (2, y)\n3. none',
    '(a) x at 1\n(b) y at 2\n(c) no vote',
    'S1 – (1, x)\nS2 – (2, y)\nS3 – none',
    'S1: (1, x)\n\nS2: (2, y)\n\nS3:\n\n',
    '(1, x), (2, y),\nnone',
    '(1, x),\n(2, y),\nnone',
    'The acceptors hold these votes:\n\n(1, x)\n(2, y)\n-',
    '\ufeff(1,\u00a0x),\u200b (2,\u2009y), ⟂\r\n',
    // Spreadsheets
    '(1,x)\t(2,y)\t',
    'S1\tS2\tS3\n(1,x)\t(2,y)\t-',
    'S1\tS2\tS3\r\n(1,x)\t(2,y)\t\r\n',
    'S2\tS3\tS1\n(2,y)\t\t(1,x)',
    '1\t2\t3\n(1,x)\t(2,y)\t-',
    '\tA\tB\tC\nn_p\t3\t2\t3\nn_a\t1\t2\t\nv_a\tx\ty\t',
    'n_a\t1\t2\t-\nv_a\tx\ty\t-',
    'Acceptor\tValue\tBallot\nS1\tx\t1\nS2\ty\t2\nS3\t\t',
    'ballot\tvalue\n1\tx\n2\ty\n\t\n',
    'S1\t1\tx\nS2\t2\ty\nS3\t\t',
    '1\tx\n2\ty\n-\t-',
    'S1,S2,S3\n"(1,x)","(2,y)",',
    '"(1,x)","(2,y)",',
    'acceptor;ballot;value\n1;1;x\n2;2;y\n3;;',
    'S1,1,x\nS2,2,y\nS3,,',
    'ballot\tS1\tS2\tS3\n1\tx\t\t\n2\t\ty\t',
    '\t\t\n(1,x)\t(2,y)\t\n\t\t',
    'Exam 2020\t\t\t\n\t\t\t\n\tS1\tS2\tS3\n\t1:x\t2:y\t\n\t\t\t\n',
    'acceptor\tballot\tvalue\t\nS1\t1\tx\t\nS2\t2\ty\t\nS3\t\t\t\n\t\t\t\n',
    'Exam,,\nQuestion 3,,\n,,\nS1,S2,S3\n1:x,2:y,',
    'value,ballot,acceptor\ny,2,S2\nx,1,S1\n,,S3',
    'sep=;\nS1;S2;S3\n1:x;2:y;',
    // Markdown
    '| S1 | S2 | S3 |\n|---|:-:|---|\n| (1,x) | (2,y) | |',
    '| Acceptor | (n_a, v_a) |\n| - | - |\n| A | (1, x) |\n| B | (2, y) |\n| C | --- |',
    '| | | |\n|-|-|-|\n| (1,x) | (2,y) | - |',
    '| (1,x) | (2,y) | |',
    '```\n+----+-------+\n| S1 | (1,x) |\n| S2 | (2,y) |\n| S3 |       |\n+----+-------+\n```',
    // PDFs, which keep only spaces
    'S1 S2 S3\n(1, x) (2, y) –',
    'Acceptor 1 Acceptor 2 Acceptor 3\nx at 1 y at 2 no vote',
    'Server minProposal acceptedProposal acceptedValue\nS1 3 1 x\nS2 2 2 y\nS3 3 – –',
    'Acceptor Accepted ballot Accepted value\nAcceptor 1 1 x\nAcceptor 2 2 y\nAcceptor 3 none',
    'Table 2: State after the crash\nAcceptor A B C\nna 1 2 ⊥\nva x y ⊥',
    'Acceptor 1 2 3\nna 1 2 ⊥\nva x y ⊥',
    'ballot value\n\n1 x\n\n2 y\n\n- -',
    'S1 1 x\nS2 2 y\nS3 - -',
  ])('%j', (text) => {
    expect(read(text)).toBe('1:x,2:y,none');
  });
});

test.each([
  ['(1,x)\t(2,y)\t\t(1,x)\t', '1:x,2:y,none,1:x,none', 'empty cell is read as no vote (S3 and S5)'],
  ['\t(1,x)\t(2,y)\t(1,x)', 'none,1:x,2:y,1:x', 'empty cell is read as no vote (S1)'],
  ['1:x,2:y,,1:x,', '1:x,2:y,none,1:x,none', '(S3 and S5)'],
  ['1:x\n2:y\n\n1:x\n', '1:x,2:y,none,1:x', 'empty cell is read as no vote (S3)'],
  ['vote\n1:x\n\n2:y\n1:x', '1:x,none,2:y,1:x', 'empty cell is read as no vote (S2)'],
  ['1:x,\n,\n2:y', '1:x,none,2:y', 'empty cell is read as no vote (S2)'],
  ['- 1:x 2:y', 'none,1:x,2:y', 'The dash at the start is read as an acceptor'],
  ['1:x - 2:y - 1:x', '1:x,none,2:y,none,1:x', 'Each dash is read as an acceptor'],
  ['1\tx\n2\ty\n3\tx', '1:x,2:y,3:x', 'The number before each value is read as its ballot.'],
  ['n_a\t1\t\t2\t\nv_a\tx\t\ty\t', '1:x,none,2:y,none', 'no vote (S2 and S4)'],
  ['1:x,2:y,1:x,', '1:x,2:y,1:x', 'The separator at the end is read as punctuation.'],
  ['S1: (1,x), S3: (2,y), S5: (1,x)', '1:x,none,2:y,none,1:x', 'S2 and S4 have no entry'],
  ['A: (1,x), C: (2,y), D: (1,x)', '1:x,none,2:y,1:x', 'S2 has no entry'],
  ['X: (1,x), Y: (2,y), Z: -', '1:x,2:y,none', 'X, Y and Z are shown as S1, S2 and S3.'],
  ['(1,x), (2,y), (3,null)', '1:x,2:y,none', 'A number without a value is read as no vote (S3).'],
  ['(1,X),(1,x),-', '1:X,1:x,none', 'X and x differ only in case'],
  ['(1,𝑥),(1,x),-', '1:𝑥,1:x,none', 'differ only in case or typeface'],
  ['(1,7),(2,8),-', '1:7,2:8,none', 'the first is read as the ballot (S1 and S2)'],
  ['np=3 na=1 va=x; np=2 na=2 va=y; np=3', '1:x,2:y,none', 'Promises are not checked'],
  ['(0,x),(1,y),-', '0:x,1:y,none', 'Ballot 0 is read as a real ballot, with none below it.'],
  ['1.S1:apple, 1.S3:banana, none', '1.S1:apple,1.S3:banana,none', 'may have run: 1.S2.'],
  ['(3.1, X), (4.5, Y), -', '3.1:X,4.5:Y,none', 'may have run: 1.1 to 2.5 and 3.2 to 4.4.'],
  ['((1,0),x), ((2,0),y), -', '1.0:x,2.0:y,none', 'may have run: 1.1 to 1.2.'],
  ['((1,1),x), ((1,2),y), -', '1.1:x,1.2:y,none', 'No unused ballot lies between those shown.'],
  ['(0.0,x), (1.2,y), -', '0.0:x,1.2:y,none', 'with 3 in each round (0.0 to 0.2)'],
  ['x at 1.B, y at 2.a, -', '1.B:x,2.A:y,none', 'may have run: 1.A and 1.C.'],
  ['1.10:x, 1.9:y, (0,⊥)', '1.10:x,1.9:y,none', 'may have run: 1.1 to 1.8.'],
])('reads %j, and says what it assumes', (text, table, note) => {
  expect(read(text)).toBe(table);
  expect(notesOn(text)).toContain(note);
});

test.each([
  ['Ann at 1, Bob at 2, no vote', '1:Ann,2:Bob,none'],
  ['S3: (2,y), S1: (1,x), S2: -', '1:x,none,2:y'],
  ['1:yes, 2:no, 3:noop', '1:yes,2:no,3:noop'],
  ['(1,v), (2,v′), (3,value)', '1:v,2:v′,3:value'],
  ['acceptor\t(v_a, n_a)\nS1\t(7, 1)\nS2\t(8, 2)\nS3\t-', '1:7,2:8,none'],
  ['S1: -, S2: 2 : b, S3: -', 'none,2:b,none'],
  ['(1, x)\n-----\n(2, y)', '1:x,none,2:y'],
  ['---\n---\n---', 'none,none,none'],
])('reads %j without assuming anything', (text, table) => {
  expect([read(text), notesOn(text)]).toEqual([table, '']);
});

test.each([
  ['1:x,none,(1000, y)', 'Entry 3, “(1000, y)”: the ballot must be a whole number from 0 to 999'],
  ['1.000:x,none,none', 'Entry 1, “1.000:x”: the ballot'],
  ['-1:x,none,none', 'Entry 1, “-1:x”: the ballot'],
  ['x:1,none,none', 'Entry 1, “x:1”: the ballot'],
  ['1.S1:x,2:y,none', 'Entry 2, “2:y”: the ballot must be written like the first one, 1.S1.'],
  ['1.0:x,2.0:x,3.0:y', 'Entry 1, “1.0:x”: the ballot may be a whole number or have two parts'],
  ['1:x,2:,none', 'Entry 2, “2:”: expected'],
  ['(3, 1, x), -, -', 'Entry 1, “(3, 1, x)”: expected two parts'],
  ['(1, red wine), -, -', 'Entry 1, “(1, red wine)”: the value must be one word'],
  ['(1,x), (2,y), (0,?)', 'Entry 3, “(0,?)”: the value must be known'],
  ['(1,x), (2,y), (0,0)', 'Entry 3, “(0,0)”: this may be a vote or an initial state'],
  ['(1,x), (2,y), (0,ε)', 'Entry 3, “(0,ε)”: this may be a vote or an initial state'],
  ['S1: 1:x, S3: 2:y, Bob: 1:x', 'Entry 3, “Bob: 1:x”: expected a numbered name'],
  ['slot\tballot\tvalue\n1\t1\tx\n2\t2\ty\n3\t3\tz', 'The first column is “slot”.'],
  ['(1,x), (2,y), crashed', 'Entry 3, “crashed”: expected'],
  ['(x,1), (2,3), -', 'Entry 2, “(2,3)”: either number may be the ballot'],
  ['S1: 1:x, S2: 2:y, s1: 3:x', 'Entry 3, “s1: 3:x”: s1 is listed twice'],
  ['S1: 1:x, S2: 2:y, S7: 3:x', 'Entry 3, “S7: 3:x”: a table has at most 5 acceptors'],
  ['S3: 1:x, 2:y, none', 'Entry 2, “2:y”: expected a name'],
  ['S1: (1,x), (2,y); S2: (1,x); S3: -', 'Entry 1, “S1: (1,x), (2,y)”: expected one acceptor'],
  ['S1: (1,x), (2,y)\nS2: (1,x)\nS3: -', 'Entry 1, “S1: (1,x), (2,y)”: expected one acceptor'],
  ['S1, S2: (1,x); S3: (2,y); S4: -', 'Entry 1, “S1, S2: (1,x)”: expected one acceptor'],
  ['- A: (1, x) - B: (2, y)', 'Entry 1, “-”: expected a name'],
  ['Slot 1: 1:x, Slot 2: 2:y, Slot 3: -', 'Entry 1, “Slot 1: 1:x”: expected an acceptor’s name'],
  ['2 (1,x)\n3 (2,y)\n5 (1,x)', 'Entry 1, “2 (1,x)”: the 2 may be an acceptor or a promise'],
  ['np=3, (1,x); np=2, (2,y)', 'Entry 1, “np=3, (1,x)”: expected one acceptor'],
  ['np=3, (1,x), np=2, (2,y)', 'Entry 1, “np=3”: this promise may belong to the vote beside it'],
  ['na=1 va=x; na=2; np=3', 'Entry 2, “na=2”: the ballot has no value'],
  ['1:x\n\n2:y\n\n1:x', 'Entry 2, “”: this line is empty'],
  ['\n1:x\n2:y\n1:x', 'Entry 1, “”: this line is empty'],
  ['1:x\n2:y\n1:x\n\n', 'Entry 4, “”: this line is empty'],
  ['vote\n\n1:x\n2:y\n1:x', 'Entry 1, “”: this line is empty'],
  ['1:x\t2:y\n1:x\t-', 'Entry 1, “1:x 2:y”: expected one acceptor on each line'],
  ['S1 S2 S3 S4\n(1,x) (2,y) (1,x)', 'The heading names 4 acceptors, but'],
  ['S1\tS2\tS3\n1:x\t-\t-\n2:y\t-\t-', 'Expected one row of votes'],
  ['ballot\tS1\tS2\tS3\n1\tx\tx\t\n2\t\ty\t', 'Entry 2, “S2 1:x 2:y”: expected only the latest'],
  ['node\tvote\tdecided\nS1\t1:x\tno\nS2\t-\tno\nS3\t-\tno', 'The column “decided” cannot be read'],
  ['node np na va\nS1 3 1 x\nS2 2 y\nS3 3 - -', 'Entry 2, “S2 2 y”: expected 4 cells'],
  ['1:x,2:y', 'This one has 2.'],
  ['- A: (1, x)\n- B: (2, y)', 'This one has 2.'],
  ['-,-,-,-,-,-', 'This one has 6.'],
  ['', 'This one has 0.'],
  ['-,'.repeat(600), 'at most 1000 characters'],
  // Text from around an exam's table
  [
    '(6 points) (1, cat), (5, dog), none, (5, dog)',
    'Entry 1, “(6 points) (1, cat)”: expected one acceptor',
  ],
  ['(7, p), none, (7, p) [2 pts]', 'Entry 3, “(7, p) [2 pts]”: expected one acceptor'],
  ['- (6,m), (3,k), (3,k), none', 'Entry 1, “- (6,m)”: expected one acceptor'],
  ['— (4,g); (9,h); (4,g)', 'Entry 1, “— (4,g)”: expected one acceptor'],
  ['(8,t), (2,s), (2,s), none  _____', 'Entry 4, “none _____”: this may be a blank'],
  ['A: p1 a1X p6\nB: p1\nC: p1 p6 a6X\nD: p6', '“B: p1”'],
  [
    'S1: n_a=-1 v_a=<nil>\nS2: n_a=7 v_a=fig\nS3: n_a=7 v_a=fig\nS4: n_a=2 v_a=nut',
    'Entry 1, “S1: n_a=-1 v_a=<nil>”',
  ],
  ['(6 points) (1, cat) (5, dog) none', 'Entry 1, “(6 points)”: this may not be a vote'],
  ['(7, p)\nnone\n(7, p)\n[2 pts]', 'Entry 4, “[2 pts]”: this may not be a vote'],
  ['7:p, none, 7:p, 2 marks', 'Entry 4, “2 marks”: this may not be a vote'],
  ['-\t(6,m), (3,k), (3,k)', 'Entry 2, “(6,m), (3,k), (3,k)”: expected one acceptor'],
  ['- (6,m) (3,k) (3,k) none', 'Entry 1, “-”: this may be a bullet'],
  ['- none, (3,k), (3,k)', 'Entry 1, “- none”: expected one acceptor'],
  ['(8,t) (2,s) (2,s) ____', 'Entry 4, “____”: this may be a blank'],
  ['Ann: 8:t\nBob: 2:s\nCy: 2:s\nAnswer: ____', 'Entry 4, “Answer: ____”: this may be a blank'],
])('refuses %j', (text, message) => {
  expect(read(text)).toContain(message);
});

test.each([
  ['(1,x)\t(2,y)\t\t(1,x)\t', null],
  ['(1,x), (2,y), (3,null)', null],
  ['S1: (1,x), S3: (2,y), S5: (1,x)', null],
  ['0:x,1:y,none', null],
  ['0:x,0:x,1:y', 'ballot 1 could not propose y'],
  // Only a vote hidden between the first two ballots lets the last one propose y.
  ['1.S1:x, 1.S3:x, 2.S1:y', null],
  ['1.S1:x, 1.S2:x, 2.S1:y', 'ballot 2.S1 could not propose y'],
  ['1.3:x, 2.1:x, 2.2:y', 'ballot 2.2 could not propose y'],
  ['1.3:x, 2.1:x, 2.4:y', null],
])('answers %j', (text, expected) => {
  const { table, formatBallot } = readTable(text) as ReadTable;
  const { reason } = answerTable(table);
  expect(reason && describeReason(reason, formatBallot)).toBe(expected);
});

test('any table reads the same in every mix of notation and layout', {
  tags: ['slow'],
}, async () => {
  type Vote = { ballot: string; value: string };
  const notations: ((vote: Vote) => string)[] = [
    ({ ballot, value }) => `${ballot}:${value}`,
    ({ ballot, value }) => `(${ballot}, ${value})`,
    ({ ballot, value }) => `<${ballot},"${value}">`,
    ({ ballot, value }) => `[${value}, ${ballot}]`,
    ({ ballot, value }) => `${value} at ${ballot}`,
    ({ ballot, value }) => `{n_a: ${ballot}, v_a: ${value}}`,
  ];
  const names = (cells: string[]): string[] => cells.map((_, i) => `S${i + 1}`);
  const named = (cells: string[], between: string): string[] =>
    cells.map((cell, i) => `S${i + 1}${between}${cell}`);
  const layoutsWithEmptyCells: ((cells: string[]) => string)[] = [
    (cells) => cells.join('\t'),
    (cells) => `| ${cells.join(' | ')} |`,
    (cells) => `${names(cells).join('\t')}\n${cells.join('\t')}\n`,
    (cells) => `${names(cells).join(';')}\r\n${cells.join(';')}`,
    (cells) => `Acceptor\tVote\n${named(cells, '\t').join('\n')}`,
    (cells) => named(cells, '\t').reverse().join('\n'),
    (cells) => named(cells, ': ').reverse().join(', '),
    (cells) => `- ${named(cells, ': ').join('\n- ')}`,
  ];
  const layouts: typeof layoutsWithEmptyCells = [
    ...[', ', ';', ' ', '\n'].map((between) => (cells: string[]) => cells.join(between)),
    (cells) => `[${cells.join(', ')}]`,
    (cells) => `- ${cells.join('\n- ')}`,
    (cells) => `${names(cells).join(' ')}\n${cells.join(' ')}`,
    (cells) => named(cells, ' = ').join(' '),
  ];
  const vote = fc.record({
    round: fc.integer({ min: 0, max: 12 }),
    value: fc.constantFrom('x', 'Ann', 'v1', 'A', 'b', 'β'),
  });
  await fc.assert(
    fc.property(
      fc.array(fc.option(vote, { freq: 3 }), { minLength: 3, maxLength: 5 }),
      fc.constantFrom('', '.2', '.S3'),
      fc.constantFrom(...notations),
      fc.constantFrom('', '-', 'none', 'no vote', '⊥', '(0, null)'),
      fc.nat(),
      (rounds, server, write, none, pick) => {
        const votes = rounds.map((it) => it && { ballot: `${it.round}${server}`, value: it.value });
        const choices = [...layoutsWithEmptyCells, ...(none ? layouts : [])];
        const text = choices[pick % choices.length](votes.map((it) => (it ? write(it) : none)));
        expect(read(text), text).toBe(votes.map((it) => (it ? notations[0](it) : 'none')).join());
      },
    ),
    { numRuns: 300 },
  );
});
