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
      const { server, column, cell } = result.suggestion;
      const rows = log.rows.with(server - 1, log.rows[server - 1].with(column, cell));
      expect(build(protocol, { ...log, rows }), `seed ${seed}`).toHaveProperty('prelude');
    }
    expect([...kinds]).toEqual(expect.arrayContaining(['built', 'impossible', 'suggestion']));
  },
);

describe.each(LOG_PROTOCOLS)('in %s', (protocol) => {
  test.each([
    [['A!', 'A', 'B!'], 3, 'two servers never decide different values'],
    [['A 1.S1', 'B 1.S1', ''], 2, 'one ballot never proposes two values'],
    [['A!', '', ''], 1, 'at least 2 servers must have accepted A'],
    [['A', 'B', 'C'], 3, 'at most 2 different values'],
    [['A 1.S1', 'A 1.S1', 'B 2.S3'], 3, 'A was chosen in ballot 1.S1'],
    [['A 1.S1', 'A 1.S2', 'B 2.S3'], 3, 'Every majority would have reported another value'],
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
