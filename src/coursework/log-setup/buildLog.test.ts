import { range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { encodeScenario } from '#engine/scenario/format/encode';
import { decodeScenario } from '#engine/scenario/format/index';
import { createRun, findScenarioError } from '#engine/scenario/run';
import { createLogCluster, createLogScenario } from '#engine/session/sandbox/logRun';
import { getProtocol } from '#protocols/registry/protocols';
import { getServerDataAt, getSlotState } from '#protocols/registry/serverQueries';
import { createPicker } from '#testing/engine/randomFaults.testkit';
import {
  build,
  buildScenario,
  copyLog,
  LOG_PROTOCOLS,
  sampleLog,
  sampleTextbookLog,
  typeLog,
} from '#testing/engine/randomLogs.testkit';
import { scaleCount } from '#testing/lib/scale.testkit';
import { buildLog } from './buildLog.ts';
import { PRESETS } from './presets.ts';

/** Saves and reopens the run, and plays it on with all safety checks. Returns the log with which it begins. */
function reopen(built, typed) {
  const { scenario } = decodeScenario(encodeScenario(createLogScenario(built, typed)));
  expect(findScenarioError(scenario)).toBeNull();
  const run = createRun(scenario);
  let snapshot = run.initial;
  expect(snapshot.world.wires).toEqual([]);
  for (let i = 0; i < 150 && run.next(snapshot); i++)
    snapshot = run.step(snapshot, run.next(snapshot)).state;
  expect(snapshot.violations).toEqual([]);
  return copyLog(run.initial);
}

const follow = (log, { cells }) => ({
  ...log,
  rows: log.rows.map((row, i) =>
    range(8).map(
      (j) =>
        cells.find(({ server, column }) => server === i + 1 && column === j)?.cell ??
        row[j] ?? { text: '' },
    ),
  ),
});

/** The log's rows in the form that `typeLog` takes. */
const listRows = ({ rows }) =>
  rows.map((row) =>
    row
      .map(({ text, decided }) => text + (decided ? '!' : ''))
      .join('|')
      .replace(/\|+$/, ''),
  );

const withoutBallots = (log) => ({
  ...log,
  rows: log.rows.map((row) => row.map((cell) => ({ ...cell, text: cell.text.split(' ')[0] }))),
});

describe.each(LOG_PROTOCOLS)('logs from random runs of %s', (protocol) => {
  /** Returns the share of the logs that are built. */
  function check(count, prepare = (log) => log) {
    const built = range(count).filter((seed) => {
      const log = prepare(sampleLog(protocol, seed));
      const result = build(protocol, log);
      if ('reason' in result)
        expect(result.kind, `seed ${seed}: ${result.reason}`).toBe('notFound');
      else expect(prepare(reopen(result, log)), `seed ${seed}`).toEqual(log);
      return !('reason' in result);
    });
    return built.length / count;
  }

  test('are built exactly', () => expect(check(4)).toBe(1));
  // The count is not scaled, because two misses among fifty logs would already be below 97%.
  test('are never called unreachable, and at least 97% are built', { tags: ['slow'] }, () =>
    expect(check(300)).toBeGreaterThanOrEqual(0.97),
  );
  test('are also built without their ballots', { tags: ['slow'] }, () =>
    expect(check(scaleCount(240), withoutBallots)).toBeGreaterThanOrEqual(0.97),
  );
});

test.each(LOG_PROTOCOLS)(
  'in %s, logs that textbook Paxos allows are never called impossible, and most are built exactly',
  { tags: ['slow'] },
  (protocol) => {
    const built = range(40).filter((seed) => {
      const log = sampleTextbookLog(seed);
      const result = build(protocol, log);
      if (result.kind) expect(result.reason, `seed ${seed}`).toMatch(/^Paxos allows this log/);
      else expect(reopen(result, log), `seed ${seed}`).toEqual(log);
      return !result.kind;
    });
    expect(built.length).toBeGreaterThanOrEqual(28);
  },
);

test.each(LOG_PROTOCOLS)(
  'in %s, random cells are built exactly or refused, and every suggestion builds',
  { tags: ['slow'] },
  (protocol) => {
    const kinds = new Set();
    for (const seed of range(scaleCount(240))) {
      const pick = createPicker(protocol, seed);
      const [size, slots] = [pick([3, 3, 5]), pick([1, 2])];
      const pickCell = () => {
        const [label, decided] = [pick(['A', 'A', 'A', 'a=1', '']), pick(5) === 0];
        const ballot = label && !decided ? ` ${1 + pick(2)}.S${1 + pick(size)}` : '';
        return { text: label + ballot, decided: label !== '' && decided };
      };
      const row = () =>
        range(8).map((i) => (i < slots ? pickCell() : { text: '', decided: false }));
      const log = { rows: range(size).map(row), crashed: [] };
      const result = build(protocol, log);
      kinds.add(result.kind ?? 'built');
      if (!result.kind) expect(reopen(result, log), `seed ${seed}`).toEqual(log);
      if (!result.suggestion) continue;
      kinds.add('suggestion');
      const changed = build(protocol, follow(log, result.suggestion));
      if (result.suggestion.description.startsWith('The log builds'))
        expect(changed, `seed ${seed}`).toHaveProperty('prelude');
      else expect(changed.kind, `seed ${seed}`).not.toMatch(/impossible|emptyRows/);
    }
    expect([...kinds]).toEqual(expect.arrayContaining(['built', 'impossible', 'suggestion']));
  },
);

describe.each(LOG_PROTOCOLS)('in %s', (protocol) => {
  test.each([
    [['A!', 'A', 'B!'], 3, 'two servers never decide different values'],
    [['A 1.S1', 'B 1.S1', ''], 2, 'one ballot never proposes two values'],
    [['A!', '| B', '| B'], 1, 'at least 2 servers must have accepted A'],
    [['A', 'B', 'C'], 3, 'at most 2 different values'],
    [['A 1.S1', 'A 1.S1', 'B 2.S3'], 3, 'A was chosen in ballot 1.S1'],
    [['A 1.S1', 'A 1.S2', 'B 2.S3'], 3, 'Every majority would have reported another value'],
    [['x 1', 'x 2', 'y 3'], 3, 'reported another value to ballot 3, so'],
    [['A 1.S1!', 'A 2.S2', 'B 1.S3'], 1, 'no majority can have accepted A in one ballot'],
  ])('%j is impossible, with its reason', (rows, server, reason) => {
    const refusal = build(protocol, typeLog(rows));
    expect(refusal).toMatchObject({ kind: 'impossible', server, column: 0 });
    expect(refusal.reason).toMatch(/^Paxos cannot reach this\. /);
    expect(refusal.reason).toContain(reason);
  });

  test('a log that only these servers cannot reach says so, and suggests a change', () => {
    const refusal = build(protocol, typeLog(['A 1.S1', 'A 1.S1', 'A!']));
    const { slotName, first } = getProtocol(protocol);
    expect(refusal.reason).toMatch(/^Paxos allows this log, but Paxoscope’s servers cannot/);
    expect(refusal.suggestion.description).toBe(
      `The log builds if you tick “decided” at S1, ${slotName} ${first}.`,
    );
  });

  test('a decided cell keeps the ballot that was typed', () => {
    const { world } = createRun(buildScenario(protocol, typeLog(['', 'A 3.S2!', 'A']))).initial;
    expect(getSlotState(getServerDataAt(world, 2), getProtocol(protocol).first)).toMatchObject({
      decided: 'A',
      vote: { ballot: { round: 3, server: 2 } },
    });
  });

  test.each([
    [['red 1.S4|blue!|green 2.S5', '|blue!', '|blue!', '', '']],
    [['A 1.S2|B 1.S2', 'no-op 1.S3|B 1.S3', 'no-op!|B!']],
    [['x 1.S1', 'x 3.S2', 'y 4.S3']],
  ])('the log %j from a lecture is built', { tags: ['slow'] }, (rows) => {
    const log = typeLog(rows);
    expect(listRows(reopen(build(protocol, log), log))).toEqual(rows);
  });

  test('three rival values without ballots are built', { tags: ['slow'] }, () => {
    const rows = ['X|A', 'X|A', '|B', '|B', '|C'];
    const log = typeLog(rows);
    expect(listRows(withoutBallots(reopen(build(protocol, log), log)))).toEqual(rows);
  });

  test.each([
    [
      ['red 3', 'red 3', 'blue 2'],
      ['red 3.S1', 'red 3.S1', 'blue 2.S3'],
      '2.S3 and 3.S1 for your 2 and 3',
    ],
    [
      ['red 0.1', 'blue 27.2', ''],
      ['red 1.S1', 'blue 3.S2', ''],
      '1.S1 and 3.S2 for your 0.1 and 27.2',
    ],
    [
      ['', 'red 4.5', 'blue 4.0'],
      ['', 'red 4.S2', 'blue 2.S3'],
      '2.S3 and 4.S2 for your 4.0 and 4.5',
    ],
  ])('the ballots of %j are replaced in the same order', (typed, rows, note) => {
    const log = typeLog(typed);
    const { ballotNote, ...built } = build(protocol, log);
    expect(listRows(reopen(built, log))).toEqual(rows);
    expect(ballotNote).toBe(`This run uses the ballots ${note}, in the same order.`);
  });

  test('ballots with and without an owner cannot be mixed', () => {
    expect(build(protocol, typeLog(['A 2', 'A 2.S1', '']))).toMatchObject({
      kind: 'unreadable',
      server: 2,
    });
  });

  test('one server’s log is not called impossible, and the offer fills in an empty row', () => {
    const log = typeLog(['red! | | blue 2.S1', '', '']);
    const { kind, reason, suggestion } = build(protocol, log);
    expect(kind).toBe('emptyRows');
    expect(reason).toMatch(/^Empty rows count as servers that hold nothing\./);
    const filled = follow(log, suggestion);
    expect(listRows(reopen(build(protocol, filled), log))).toEqual([
      'red!||blue 2.S1',
      expect.stringMatching(/^red \d\.S\d$/),
      '',
    ]);
  });

  test('a slot that no entries in the empty rows can mend is the one that is called impossible', () => {
    expect(build(protocol, typeLog(['A! | B!', '| C!', '']))).toMatchObject({
      kind: 'impossible',
      column: 1,
    });
  });

  test('an empty grid gives an empty log', () => {
    expect(build(protocol, typeLog(['', '', '']))).toMatchObject({ prelude: [] });
  });
});

test('an unreadable cell is refused at that cell', () => {
  expect(build('multi', typeLog(['A', 'A | put(a', '']))).toMatchObject({
    kind: 'unreadable',
    server: 2,
    column: 1,
  });
});

test('a search that fails yields after each plan, and proves nothing', { tags: ['slow'] }, () => {
  const toCell = (server, slot) =>
    server === slot % 5
      ? ''
      : `v${slot}${(server * slot) % 2 || server === (slot + 1) % 5 ? '!' : ''}`;
  const typed = typeLog(
    range(5).map((server) =>
      range(8)
        .map((slot) => toCell(server, slot))
        .join('|'),
    ),
  );
  expect([...buildLog(typed, createLogCluster('multi', 5))].length).toBeGreaterThan(200);
  expect(build('multi', typed).reason).toMatch(/^Paxos allows this log, but no run .* was found/);
});

test.each(PRESETS)('the preset "$title" builds, and its successor times out first', ({ log }) => {
  const run = createRun(buildScenario('multi', log));
  let snapshot = run.initial;
  while (snapshot.world.wires.length === 0) snapshot = run.step(snapshot, run.next(snapshot)).state;
  expect(snapshot.world.wires[0]).toMatchObject({ from: log.successor, message: { kind: 'p1a' } });
  const { election, electionMax } = snapshot.world.timerMs;
  expect(snapshot.world.now).toBeGreaterThanOrEqual(1000 * election);
  expect(snapshot.world.now).toBeLessThanOrEqual(1000 * electionMax);
});
