import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { testCases } from '#testing/lib/cases.testkit';
import { check, fixture, logged, outline } from './dslabsLogs.testkit.ts';
import { runDslabsSolution } from './dslabsSolution.testkit.ts';

test.each([
  ['two-promises-of-five', 'SD-quorum-distinct@17', ''],
  ['local-delivery', 'SD-quorum-distinct@21', ''],
  ['local-delivery-correct', 'ok', ''],
  ['forward', 'SD-quorum-distinct@19', 'ignore = Propose'],
  ['forward-correct', 'ok', 'ignore = Propose'],
  ['chosen-with-ballot', 'SD-P2c@16', ''],
  ['chosen-without-ballot', 'SD-P2c@16', ''],
  ['chosen-without-ballot-correct', 'ok', ''],
  ['votes-by-ballot', 'not-understood', ''],
  ['votes-by-ballot-correct', 'not-understood', ''],
])('%s is %s, without a note', (name, expected, patterns) => {
  const run = check(fixture(`${name}.log`), patterns);
  expect([outline(run), run.notes]).toEqual([expected, []]);
});

const OAK = 'KVStore.Put(key=tree, value=oak)';
const BALLOT = 'Ballot(round=1, owner=server1)';

describe('a message to oneself', () => {
  test('is still compared with its send, if it has one', () => {
    const message = `server1 -> server1, Decision(slot=7, command=${OAK})`;
    const lines = [logged('Send', message), logged('Receive', message.replace('oak', 'oa!k'))];
    const text = `${fixture('local-delivery-correct.log')}${lines.join('\n')}\n`;
    expect(check(text).summary).toContain('is damaged');
  });
});

describe('a forwarded command', () => {
  const withField = (field: string) =>
    fixture('forward.log').replaceAll('Propose(', `Propose(${field}, `);

  test.each([`ballot=${BALLOT}`, 'term=1'])('with %s has to be declared as one', (field) => {
    const ignored = check(withField(field), 'ignore = Propose');
    expect(ignored.notes).toEqual([expect.stringContaining('"forward = NAME"')]);
    expect(outline(check(withField(field), 'forward = Propose'))).toBe('SD-quorum-distinct@19');
  });

  test('may hide a promise if it carries a log', () => {
    const run = check(
      withField(`log={1=Entry(ballot=${BALLOT}, command=${OAK})}`),
      'forward = Propose',
    );
    expect(run.notes).toEqual([expect.stringContaining('line 17 is not read')]);
  });
});

describe('the votes in a promise', () => {
  const withVotes = (name: string, votes: string) =>
    fixture(`${name}.log`).replace(/accepted=\{1=.*\}/g, `accepted=${votes}`);

  test.each([
    `{1=Entry(ballot=null, command=${OAK}, status=CHOSEN)}`,
    `{1=Entry(command=${OAK}, status=CHOSEN)}`,
    `{1=Entry(ballot=Ballot(round=-1, owner=null), command=${OAK}, isDecided=true)}`,
    `[null, Entry(slot=1, command=${OAK}, chosen=true), Entry(slot=2, ballot=null, command=null)]`,
  ])('are read from %s', (votes) => {
    const { summary } = check(withVotes('chosen-without-ballot', votes));
    expect(summary).toContain(`server2 reported that ${OAK} was chosen (line 14)`);
    const twin = check(withVotes('chosen-without-ballot-correct', votes));
    expect(twin).toMatchObject({ verdict: 'ok', notes: [] });
  });

  test.each([
    `{1={${BALLOT}=${OAK}}}`,
    `{${BALLOT}=${OAK}}`,
    `{1=[Entry(ballot=${BALLOT}, command=NoOp())]}`,
    `{1=(${BALLOT},${OAK})}`,
    `{1=${OAK}}`,
    `{1=AMOCommand(command=${OAK}, client=client1, number=1)}`,
    `{1=Entry(ballot=null, command=${OAK}, state=DONE)}`,
    `{1=Entry(ballot=${BALLOT})}`,
    `{1=oak@1, 2=Entry(ballot=${BALLOT}, command=${OAK})}`,
    '{1=Entry(ballot=null, command=null, chosen=true)}',
    '{1=dslabs.paxos.Entry@5e25a92e}',
    'dslabs.paxos.Log@5e25a92e',
  ])('are not taken for none in %s', (votes) => {
    for (const name of ['chosen-without-ballot', 'chosen-without-ballot-correct']) {
      const run = check(withVotes(name, votes));
      expect([outline(run), run.notes]).toEqual(['not-understood', []]);
      expect(run.summary).toContain('On line 14');
    }
  });

  test('need not be readable for the promises to be counted', () => {
    const text = fixture('two-promises-of-five.log').replaceAll('{}', `{9={${BALLOT}=${OAK}}}`);
    expect(outline(check(text))).toBe('SD-quorum-distinct@17');
  });

  test.each([
    [[{ slot: 1, ballot: null, value: 'x', decided: true }], 'ok'],
    [[{ slot: 1, n: 1, v: 'x' }], 'not-understood'],
    [[{ slot: 1, n: 1, value: 'x' }], 'not-understood'],
    [{ 1: { 1: 'x' } }, 'not-understood'],
    ['1:x', 'not-understood'],
    [[], 'SD-no-invention@3'],
  ])('given in JSON as %j are %s', (votes, expected) => {
    const lines = [
      { kind: 'cluster', peers: 1, acceptors: 1 },
      { kind: 'p2b', peer: 0, slot: 1, ballot: 1, value: 'x' },
      { kind: 'p1b', peer: 0, ballot: 2, votes, cleared: 0 },
    ];
    expect(outline(check(lines.map((it) => `${JSON.stringify(it)}\n`).join('')))).toBe(expected);
  });
});

testCases(
  'local deliveries and chosen entries without ballots accuse no one',
  150,
  async (numRuns) => {
    await fc.assert(
      fc.property(fc.nat({ max: 100_000 }), (seed) => {
        const original = runDslabsSolution(seed, undefined, 150);
        const text = original
          .replace(/ballot=Ballot\([^)]*\), status=CHOSEN/g, 'ballot=null, chosen=true')
          .replace(
            /MessageSend\((\w+) -> \[.*?\], (P[12]a.*)\)/g,
            `$&\n${logged('Receive', '$1 -> $1, $2')}`,
          );
        const run = check(text);
        expect(outline(run)).toBe(outline(check(original)));
        expect(run.notes.filter((note) => /not checked|leaves its vote/.test(note))).toEqual([]);
      }),
      { numRuns },
    );
  },
);
