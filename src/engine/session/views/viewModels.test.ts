import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { describeMessage } from '#protocols/registry/presenters';
import { compareBallots } from '#protocols/shared/ballot';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { getLogRow } from '../../../web/diagrams/log/model/logRow.ts';
import { isHeartbeat } from '../../snapshot/messageTitles.ts';
import { getProtocolLabels } from '../../snapshot/protocolLabels.ts';
import { getServerView } from '../../snapshot/serverView.ts';

function play(cluster: object, script: readonly unknown[]) {
  const { session, state } = createTestSession(scenario(script, { delivery: 'auto', ...cluster }));
  session.playback.goToEnd();
  expect(state().snapshot.cue.failure).toBeNull();
  return state();
}

function playLesson(id: string) {
  const { cluster, script } = JSON.parse(readFileSync(`public/scenarios/${id}.json`, 'utf8'));
  return play(cluster, script);
}

const rowOf = ({ snapshot, scenario }: ReturnType<typeof play>, server: number) =>
  getLogRow(snapshot, server, {
    labels: getProtocolLabels(snapshot.protocol),
    settings: scenario.cluster,
  });

test.each(['hole-and-no-op', 'multi/hole-takeover', 'pmmc/takeover'])(
  'the messages of %s have consistent views',
  (id) => {
    const messages = playLesson(id).trace.messages.map(({ message }) => message);
    expect(messages.map((message) => describeMessage(message).category)).toContain('accept');
    for (const message of messages) {
      const { category, routine, values, slots, ballot, higherBallot } = describeMessage(message);
      expect(routine === 'heartbeat').toBe(isHeartbeat(message));
      if (category === 'accept')
        expect(values).toEqual([{ slot: slots?.[0], value: expect.any(String) }]);
      if (higherBallot) expect(compareBallots(higherBallot, ballot)).toBeGreaterThanOrEqual(0);
    }
  },
);

test('a promise reports its accepted ballot, and a rejection the higher one', () => {
  const [low, high] = [
    { round: 1, server: 1 },
    { round: 2, server: 3 },
  ];
  const header = { seq: 4, done: -1 };
  const vote = { ballot: low, value: 'x' };
  expect(describeMessage({ kind: 'promise', ballot: high, vote, ...header }).reports).toEqual([
    { slot: 4, ...vote },
  ]);
  expect(
    describeMessage({ kind: 'reject', phase: 'accept', ballot: low, promised: high, ...header }),
  ).toMatchObject({ name: 'reject', higherBallot: high });
  expect(
    describeMessage({
      kind: 'p2b',
      slot: 1,
      accepted: false,
      ballot: low,
      promised: high,
      attempt: 1,
    }),
  ).toMatchObject({ name: 'reject', higherBallot: high, routine: 'retry' });
});

test('a PMMC server lists its scout', () => {
  const { snapshot } = play({ protocol: 'pmmc', peers: 3, delivery: 'manual' }, [
    { propose: { peer: 'S1', value: 'x' } },
  ]);
  const scouts = [1, 2, 3].flatMap((server) => getServerView(snapshot, server, 1).scouts);
  expect(scouts[0]).toMatchObject({ majority: 2, ballot: { server: expect.any(Number) } });
});

describe('a log row', () => {
  test('names the servers whose Done holds up garbage collection', () => {
    const manual = { peers: 3, delivery: 'manual' };
    const start = { start: { peer: 'S1', seq: 0, value: 'x' } };
    expect(rowOf(play(manual, [start]), 1).blockers).toEqual([]);
    const row = rowOf(play(manual, [start, { done: { peer: 'S1', seq: 0 } }]), 1);
    expect(row.heardProgress.map(({ slot }) => slot)).toEqual([0, null, null]);
    expect(row.blockers).toEqual([2, 3]);
    expect(row.markers.map(({ label }) => label)).toEqual(['Min', 'Max', 'Done']);
  });

  test('has no Done under a leader, and only the leader hears of progress', () => {
    const run = playLesson('multi/clearing-3');
    for (const { address } of run.snapshot.world.nodes) {
      const { progress, heardProgress } = rowOf(run, address);
      const leads = getServerView(run.snapshot, address, 1).leadership?.active ?? false;
      expect(progress.done).toBeNull();
      expect(heardProgress.length > 0).toBe(leads);
    }
  });
});
