import { describe, expect, test } from 'vitest';
import { checkFiles } from '../checkFiles.ts';

const checkAll = (text: string, options = {}) =>
  checkFiles([{ name: 'lab.log', text: `${text}\n` }], options, (_, match) => match());
const check = (text: string, options = {}) => checkAll(text, options).log.verdict.runs[0];

/** Prints a round of Paxos in instance 0. Each struct has the ballot before the instance. */
const round = (proposer: number, ballot: number, value: string) =>
  [1, proposer]
    .flatMap((peer) => [
      `${proposer} -> ${peer} paxos.PrepareArgs {${ballot} 0}`,
      `${peer} -> ${proposer} paxos.PrepareReply {${ballot} 0 true}`,
    ])
    .concat(
      [1, proposer].flatMap((peer) => [
        `${proposer} -> ${peer} paxos.AcceptArgs {${ballot} 0 ${value}}`,
        `${peer} -> ${proposer} paxos.AcceptReply {${ballot} 0 true}`,
      ]),
    )
    .join('\n');

const decided = (first: string, second: string) =>
  `0 -> 1 paxos.DecidedArgs {${first}}\n2 -> 1 paxos.DecidedArgs {${second}}`;

const ROUNDS = `${round(0, 1, 'x')}\n${round(2, 2, 'y')}`;
const TWO_VALUES = `${ROUNDS}\n${decided('1 0 x', '2 0 y')}`;
const ONE_VALUE = `${round(0, 1, 'x')}\n0 -> 2 paxos.DecidedArgs {1 0 x}`;

describe('a log that decides two values, with the ballot first,', () => {
  test('asks which number is the instance', () => {
    expect(check(TWO_VALUES)).toMatchObject({
      verdict: 'inconclusive',
      summary:
        'Which number is the instance? The verdict depends on it, but line 5 prints no field names: paxos.AcceptArgs {1 0 x}',
      reasons: [
        {
          code: 'field-order',
          advice: expect.stringContaining('"AcceptArgs {N Seq V}"'),
          choices: [
            { label: 'Instance 1, ballot 0, value x', pattern: 'AcceptArgs {Seq N V}' },
            { label: 'Instance 0, ballot 1, value x', pattern: 'AcceptArgs {N Seq V}' },
          ],
        },
      ],
    });
  });

  test.each([
    ['AcceptArgs {N Seq V}', 'violation'],
    ['AcceptArgs {Seq N V}', 'ok'],
    ['PrepareArgs {Ballot Instance}', 'violation'],
    ['DecidedArgs {Term Seq V}\nballot = Term', 'violation'],
  ])('is settled by %j', (patterns, verdict) => {
    expect(check(TWO_VALUES, { patterns }).verdict).toBe(verdict);
  });

  test.each([
    ['a decision without a ballot', `${ROUNDS}\n${decided('0 x', '0 y')}`],
    ['a call of Start', `peer 0: Start(0, x)\n${TWO_VALUES}`],
    ['a call of Done', `${TWO_VALUES}\n0 -> 1 paxos.DoneArgs {0}`],
  ])('is settled by %s', (_, text) => {
    expect(check(text)).toMatchObject({
      verdict: 'violation',
      assumptions: expect.arrayContaining([expect.stringContaining('AcceptArgs {N Seq V}')]),
    });
  });

  test('is not settled by the answer for another log', () => {
    const candidatePatterns = ['AcceptArgs {Seq N V}'];
    expect(check(TWO_VALUES, { candidatePatterns }).verdict).toBe('inconclusive');
  });

  test('is not settled by the patterns for another log, even if they understand more lines', () => {
    const text = TWO_VALUES.replaceAll(/PrepareReply \{.*\}/g, 'PrepareReply {true -1 <nil>}');
    const candidatePatterns = ['PrepareReply {OK Na Va}\nAcceptArgs {Seq N V}'];
    expect(check(text, { candidatePatterns }).reasons).toMatchObject([{ code: 'field-order' }]);
  });
});

test('only a run whose verdict depends on the order asks for it', () => {
  const text = `=== RUN   TestOne\n${ONE_VALUE}\n=== RUN   TestTwo\n${TWO_VALUES}`;
  expect(checkAll(text).log.verdict.runs).toMatchObject([
    {
      verdict: 'ok',
      assumptions: expect.arrayContaining([expect.stringContaining('other orders')]),
    },
    { verdict: 'inconclusive', events: 0, assumptions: [] },
  ]);
});

test('naming one struct leaves the others readable', () => {
  const text = `${ROUNDS}\n${decided('0 x', '0 y')}`.replaceAll(
    /PrepareReply \{(\d) 0 true/g,
    'PrepareReply {true 0 <nil> 0 $1',
  );
  expect(checkAll(text, { patterns: 'PrepareReply {OK Na Va Seq N}' })).toMatchObject({
    log: { verdict: { verdict: 'violation', read: { lines: 18, understood: 18 } } },
    structPatterns: [
      'AcceptArgs {N Seq V}',
      'PrepareArgs {N Seq}',
      'AcceptReply {N Seq OK}',
      'DecidedArgs {Seq V}',
    ],
  });
});

test('a struct that no order fits is not understood until its fields are named', () => {
  const text = ONE_VALUE.replaceAll('PrepareReply {1 0 true}', 'PrepareReply {true -1 <nil>}');
  expect(check(text).reasons).toMatchObject([
    { code: 'not-understood', problem: expect.stringContaining('PrepareReply prints no field') },
  ]);
  expect(checkAll(text).structPatterns).toContain('PrepareReply {_ _ _}');
  expect(check(text, { patterns: 'PrepareReply {OK Na Va}' }).verdict).toBe('ok');
});

test('a struct with an unknown name may hide a violation, unless it is ignored', () => {
  const text = `${ONE_VALUE}\n2 -> 1 paxos.TellArgs {2 0 y}`;
  for (const patterns of ['', 'AcceptArgs {N Seq V}'])
    expect(check(text, { patterns }).reasons).toMatchObject([{ code: 'not-understood' }]);
  expect(check(text, { patterns: 'AcceptArgs {N Seq V}\nignore = TellArgs' }).verdict).toBe('ok');
});

test('a log that fits too many orders asks without trying them', () => {
  const text = '0 -> 1 AcceptArgs {1 2 3 4 5}\n0 -> 1 DecidedArgs {1 2 3 4 5}';
  expect(check(text).reasons).toMatchObject([{ code: 'field-order' }]);
});
