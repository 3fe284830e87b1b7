import { describe, expect, test } from 'vitest';
import { checkFiles } from '../checkFiles.ts';
import { check as checkDslabs, fixture } from '../dslabsLogs.testkit.ts';
import { findLeadLesson, getAdviceForOk } from './advice.ts';

const FAILED = ['--- FAIL: TestLab (1.00s)', 'FAIL'];
const PASSED = ['--- PASS: TestLab (1.00s)', 'PASS'];

/** Checks a complete log of three peers, whose first event is on line 3. */
function check(events, ending = FAILED, cluster = {}) {
  const header = { kind: 'cluster', peers: 3, acceptors: 3, complete: true, ...cluster };
  const lines = [
    '=== RUN   TestLab',
    ...[header, ...events].map((it) => JSON.stringify(it)),
    ...ending,
  ];
  const outcome = checkFiles([{ name: '', text: lines.join('\n') }], {}, (_, match) => match());
  return outcome.log.verdict.runs[0];
}

const by = (peers, kind, seq, fields = {}) => peers.map((peer) => ({ peer, kind, seq, ...fields }));

/** Five lines in which S1 starts an instance, and S1 and S2 choose its value. */
const choose = (seq) => [
  ...by([0], 'start', seq, { value: 'a' }),
  ...by([0, 1], 'promise', seq, { ballot: 1, vote: null }),
  ...by([0, 1], 'accepted', seq, { ballot: 1, value: 'a' }),
];
const decide = (peers, seq) => by(peers, 'decide', seq, { value: 'a' });

describe('an instance that is forgotten too early', () => {
  const early = [...choose(0), ...decide([0, 1], 0), ...by([0, 1], 'forget', 0)];

  test.each([[FAILED], [PASSED]])('is named with its line, and the run stays OK', (ending) => {
    const run = check(early, ending);
    expect(run.verdict).toBe('ok');
    expect(run.notes).toEqual([
      expect.stringMatching(/^S1 forgot instance 0 \(line 10\) while S3 still needed it/),
    ]);
    expect(findLeadLesson(run).id).toBe('course/08-garbage-collection');
    expect(getAdviceForOk(run)).not.toContain('No Paxos line');
  });

  test('is named even if the peer decides later', () => {
    expect(check([...early, ...decide([2], 0)]).leads).toMatchObject([
      { code: 'early-forgetting' },
    ]);
  });

  test('is not named if the peer has decided a later instance', () => {
    const events = [...choose(0), ...decide([0, 1], 0), ...choose(1), ...decide([0, 1, 2], 1)];
    expect(check([...events, ...by([0, 1], 'forget', 0)], PASSED).notes).toEqual([]);
  });

  test('is not named if the peer may have a log of its own', () => {
    expect(check(early, FAILED, { complete: false }).notes).toEqual([]);
  });
});

describe('after a failed test', () => {
  const stuck = [...choose(0), ...decide([0, 1], 0), ...choose(1), ...decide([1, 2], 1)];

  test('a peer that never decided its own instance comes before one that missed another', () => {
    const run = check(stuck);
    expect(run.verdict).toBe('ok');
    expect(run.notes[0]).toMatch(
      /^S1 never decided instance 1, which it started \(line 10\) and which was chosen \(line 14\)/,
    );
    expect(getAdviceForOk(run)).not.toContain('No Paxos line');
    expect(check(stuck, PASSED).notes).toEqual([]);
  });

  test('a crashed peer is not expected to decide', () => {
    const run = check([...choose(0), { peer: 2, kind: 'crash' }, ...decide([0, 1], 0)]);
    expect(run.notes).toEqual([]);
    expect(getAdviceForOk(run)).toContain('No Paxos line');
  });

  test('a hole below a decided instance is named', () => {
    const run = check([...choose(0).slice(0, 2), ...choose(1), ...decide([0, 1, 2], 1)]);
    expect(run.notes[0]).toMatch(/^No peer decided instance 0, which was begun \(line 3\)/);
  });
});

describe('a no-op that is decided without votes', () => {
  const log = fixture('unvoted-no-op.log');
  const decision = 'Decision(slot=1, command=null))';

  test.each([
    ['a heartbeat', log],
    ['a decision', log.replaceAll(/Heartbeat\(.*/g, decision)],
  ])('gets a note in a DSLabs log, if %s tells of it', (_, text) => {
    const { verdict, notes } = checkDslabs(text);
    expect(verdict).toBe('ok');
    expect(notes[0]).toMatch(
      /^server2 reports slot 1 as decided \(line 20\), but no ballot had more than 1 of the 2 votes/,
    );
  });

  test('gets none if the log may lack messages', () => {
    expect(checkDslabs(log.replaceAll(/.*MessageSend.*\n/g, '')).leads).toEqual([]);
  });

  test('is not blamed on the names of Go’s fields', () => {
    const events = [
      ...[0, 1].map((peer) => ({ peer, kind: 'p1b', ballot: 1, votes: [] })),
      ...[0, 1].map((peer) => ({ peer, kind: 'p2b', slot: 2, ballot: 1, value: 'y' })),
      { peer: 0, kind: 'decide', slot: 1, value: null },
    ];
    expect(check(events).likelyCause.code).toBe('unvoted-no-op');
  });
});
