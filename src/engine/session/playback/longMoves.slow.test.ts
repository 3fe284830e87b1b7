import { describe, expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { countCalls } from '#testing/countCalls.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { playUnhealthyRun, playWithCrashedServer } from '#testing/engine/unhealthyRuns.testkit';
import { createWaitTracer } from '../../history/waitTrace.ts';
import { findNextStop, searchPreviousStop } from '../../narration/stops/stops.ts';
import { runGeneratorToEnd } from '../../scenario/sharing/replay.ts';
import { getLogProgress } from '../../snapshot/logMarkers.ts';
import { getHoldUp } from '../views/holdUp.ts';

/** @param clockReadMs the time that each event takes */
async function open({ run, runPath, length }, clockReadMs = 0) {
  const { session, state, frames } = createTestSession(run.scenario, clockReadMs);
  const opening = session.openRunPath(run.scenario, null, runPath(), length, null);
  function finishWork() {
    while (state().work) frames(1);
  }
  finishWork();
  await opening;
  return { session, state, frames, finishWork };
}

/** A run in which a server has just restarted, after it missed so many requests. */
function restartAfter(protocol, requests) {
  const [branch, server] = playWithCrashedServer(protocol, requests);
  branch.apply({ type: 'restart', node: server, at: branch.snapshot.world.now });
  return { branch, server };
}

describe('Go to end', () => {
  async function checkCatchUp(protocol, requests) {
    const { branch, server } = restartAfter(protocol, requests);
    const { session, state } = await open(branch);
    session.playback.finish();
    const { snapshot } = state();
    const applied = snapshot.world.nodes.map(
      (one) => getLogProgress(snapshot, one.address).applied,
    );
    expect(applied[server - 1]).toBeGreaterThanOrEqual(requests - 1);
    expect(new Set(applied).size).toBe(1);
  }

  test.each(PROTOCOL_NAMES)('%s: rests only when a catch-up has been applied', (protocol) =>
    checkCatchUp(protocol, 400),
  );

  // Thousands of events then lie between two polls of the server.
  test('does so after 2,000 missed instances', { tags: ['soak'], timeout: 300_000 }, () =>
    checkCatchUp('basic', 2000),
  );
});

describe('a distant stop', () => {
  const EVENT_MS = 0.1;

  test('Next phase shows its progress, and arrives at the stop', async () => {
    const branch = playUnhealthyRun('catch-up', 'basic', 4);
    const { session, state, finishWork } = await open(branch, EVENT_MS);
    const stop = findNextStop(branch);
    expect(session.playback.nextPhase()).toBe(true);
    expect(state().work?.label).toBe('Going to the next phase');
    finishWork();
    expect(state().eventIndex).toBe(stop.step.eventIndex);
    expect(state().captionTopic).not.toBe('event');
  });

  test.each([0.01, 1])('Play at speed %d looks for the stop over several frames', async (speed) => {
    const branch = playUnhealthyRun('catch-up', 'basic', 10);
    const stop = findNextStop(branch);
    expect(stop.step.eventIndex - branch.length).toBeGreaterThan(4000);
    const { session, state, frames } = await open(branch, EVENT_MS);
    session.playback.setSpeed(speed);
    const counts = [await countCalls(() => session.playback.playOn(), 'stepAhead')];
    while (state().eventIndex === branch.length)
      counts.push(await countCalls(() => frames(1), 'stepAhead', { mayBeZero: true }));
    expect(Math.max(...counts)).toBeLessThan(2500);
    expect(state().playing).toBe(true);
  });

  test('a pause on the way leaves the page at the event that the run has reached', async () => {
    const branch = playUnhealthyRun('catch-up', 'basic', 4);
    const { session, state, frames } = await open(branch, EVENT_MS);
    session.playback.nextPhase();
    session.playback.pause();
    frames(2);
    expect(state().work).toBeNull();
    expect(state().eventIndex).toBeLessThan(findNextStop(branch).step.eventIndex);
    expect(state().snapshot).toBe(session.record.snapshotAt(state().eventIndex));
  });

  test('Previous shows its progress, and arrives at the stop', async () => {
    const branch = playUnhealthyRun('minority', 'pmmc', 6);
    const { session, state, finishWork } = await open(branch, EVENT_MS);
    session.playback.previousPhase();
    expect(state().work?.label).toBe('Going to the previous phase');
    finishWork();
    expect(state().eventIndex).toBe(runGeneratorToEnd(searchPreviousStop(branch)).step.eventIndex);
  });

  test('the search for the previous stop reads the run only a few times', async () => {
    const branch = playUnhealthyRun('minority', 'pmmc', 10);
    const read = await countCalls(() => runGeneratorToEnd(searchPreviousStop(branch)), 'findParts');
    expect(read).toBeLessThan(4 * branch.length);
  });
});

test('the retries of a minority are seen to be futile within a few hundred events', async () => {
  const branch = playUnhealthyRun('minority', 'multi', 1);
  expect(await countCalls(() => findNextStop(branch), 'findParts')).toBeLessThan(1000);
});

test('seeking back in a duel does not simulate again whether it will end', async () => {
  async function countSimulations(seeks) {
    const branch = playUnhealthyRun('duel', 'basic', 2);
    const { session, state } = await open(branch);
    return countCalls(() => {
      for (let i = 0; i < seeks; i++) {
        session.playback.seek(branch.length - 10 * i);
        expect(getHoldUp(state()).remedy).toBeDefined();
      }
    }, 'lookAhead');
  }
  expect(await countSimulations(10)).toBe(await countSimulations(1));
});

test('a PMMC leader that catches up runs each commander only a few times', async () => {
  const { branch } = restartAfter('pmmc', 200);
  const runs = await countCalls(() => {
    for (let i = 0; i < 2000; i++) branch.forward();
  }, 'runCommander');
  expect(runs).toBeLessThan(10 * 200);
});

test('the trace looks only at the timers that an event concerns', () => {
  const [branch] = playWithCrashedServer('basic', 200);
  let reads = 0;
  const twins = new Map();
  const toTwin = ({ name, ...timer }) => ({
    ...timer,
    get name() {
      reads++;
      return name;
    },
  });
  const watch = (world) => ({
    ...world,
    timers: world.timers.map((timer) => twins.getOrInsertComputed(timer, toTwin)),
  });
  const tracer = createWaitTracer(watch(branch.snapshot.world));
  const steps = branch.stepsAfter(branch.length).take(400).toArray();
  for (const { eventIndex, event, outcome, after } of steps)
    tracer.append(eventIndex, event, outcome, watch(after.world));
  expect(steps.at(-1).after.world.timers.length).toBeGreaterThanOrEqual(200);
  expect(reads / steps.length).toBeLessThan(20);
});
