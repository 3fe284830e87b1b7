import { cross, range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { keyedHash, randomIntBetween } from '#lib/random';
import { describeMessage } from '#protocols/registry/presenters';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { describeRun, digestOfLiveRun } from '#testing/engine/liveRun.testkit';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { sampleCases, scaleCount } from '#testing/lib/scale.testkit';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { SANDBOX_CLICKS } from '../../web/services/clicks/clickActions.ts';
import { digestSnapshot } from '../scenario/sharing/digests.ts';

function finishPut(options) {
  const run = openRun(options);
  const { session, state } = run;
  run.call();
  run.rest();
  const { requests } = state().trace;
  const nameOf = ({ from, to, message }) => `${describeMessage(message).category} ${from} ${to}`;
  const clickArrow = (message) =>
    SANDBOX_CLICKS.atPastMessage(session.record, message).perform(session);
  return {
    ...run,
    clickArrow,
    find: (name, fate = 'received') =>
      state().trace.messages.find((one) => nameOf(one) === name && one.fate === fate),
    nameOf,
    clickLane: (server, at) => SANDBOX_CLICKS.atMoment(session.record, server, at).perform(session),
    digest: () => digestSnapshot(state().snapshot),
    getArrived: () =>
      state().trace.messages.filter(
        (one) =>
          one.fate === 'received' &&
          one.sentEventIndex >= requests[0].eventIndex &&
          !describeMessage(one.message).routine,
      ),
    getFaults: () => state().trace.actions.map((at) => session.record.eventAt(at).type),
  };
}

describe.each(PROTOCOL_NAMES)('after a Put in %s', (protocol) => {
  function checkOrder(seed) {
    const peers = seed % 3 === 0 ? 5 : 3;
    const [first, second] = [0, 1].map(() => finishPut({ protocol, peers }));
    const arrived = first.getArrived();
    const names = [0, 1].map((i) =>
      first.nameOf(arrived[randomIntBetween(keyedHash(seed, i), 0, arrived.length - 1)]),
    );
    const originals = names.map((name) => first.find(name).message);
    for (const [run, order] of [
      [first, [0, 1]],
      [second, [1, 0]],
    ])
      for (const i of order) {
        const message = run.find(names[i]);
        // Only a message that still occurs can be clicked.
        if (JSON.stringify(message?.message) !== JSON.stringify(originals[i])) return false;
        run.clickArrow(message);
        run.rest();
      }
    if (first.getFaults().length + second.getFaults().length < 4) return false;
    expect(second.digest(), `${names}`).toBe(first.digest());
    expect(second.session.record.getCurrentRun().path).toEqual(
      first.session.record.getCurrentRun().path,
    );
    return true;
  }
  test('two drops give the same run in either order', { tags: ['slow'] }, () => {
    const count = scaleCount(80);
    expect(range(count).filter(checkOrder).length).toBeGreaterThan(count / 3);
  });

  /** The click must give the run that the same fault gives live, and one Undo must take it back. */
  function checkClick(run, click, fault) {
    const before = describeRun(run);
    click();
    run.session.playback.finish();
    const after = describeRun(run);
    expect(after.actions.map(({ event }) => event)).toMatchObject([{ type: 'call' }, fault]);
    expect(digestOfLiveRun(after)).toBe(after.digest);
    run.session.actions.undo();
    expect(run.digest()).toBe(before.digest);
  }

  test('a click on any arrow drops that message', { tags: ['slow'] }, () => {
    const run = finishPut({ protocol });
    const { messages, requests } = run.state().trace;
    const arrived = messages.filter(
      ({ fate, sentEventIndex }) => fate === 'received' && sentEventIndex >= requests[0].eventIndex,
    );
    expect(arrived.length).toBeGreaterThan(5);
    for (const message of sampleCases(arrived))
      checkClick(run, () => run.clickArrow(message), { type: 'drop', wire: message.id });
  });

  test('a click on any lane crashes that server', { tags: ['slow'] }, () => {
    const run = finishPut({ protocol });
    for (const [{ endEventIndex }, node] of sampleCases(cross(run.getArrived(), [1, 2, 3])))
      checkClick(run, () => run.clickLane(node, endEventIndex), { type: 'crash', node });
  });

  test('a shared link replays several clicks', { tags: ['slow'] }, async () => {
    const run = finishPut({ protocol });
    for (const at of [-1, 1]) {
      run.clickArrow(run.getArrived().at(at));
      run.rest();
    }
    const { path } = run.session.record.getCurrentRun();
    const sender = await openTestPage('view=sandbox');
    await sender.session.openRunPath(run.state().scenario, null, path, path.length, null);
    const { state } = await openTestPage(`view=sandbox&run=${sender.session.sharing.share().text}`);
    expect(state().trace.actions).toHaveLength(2);
    expect([digestSnapshot(state().snapshot), state().problem]).toEqual([run.digest(), null]);
  });

  test('a dropped message can be let through, and each click is one Undo', {
    tags: ['slow'],
  }, () => {
    const run = finishPut({ protocol });
    const digests = [run.digest()];
    const name = run.nameOf(run.getArrived().findLast(({ to }) => to === 101));
    for (const fate of ['received', 'dropped']) {
      run.clickArrow(run.find(name, fate));
      expect(run.state().player).toBe('autoplaying');
      run.rest();
      digests.push(run.digest());
    }
    expect([run.getFaults(), digests[2]]).toEqual([[], digests[0]]);
    for (const digest of [digests[1], digests[0]]) {
      run.session.actions.undo();
      expect(run.digest()).toBe(digest);
    }
  });
});

test('a crash keeps its time under an earlier click, and a lane that is down restarts', () => {
  const run = finishPut({});
  run.clickLane(3, run.find('accept 1 3').endEventIndex);
  run.rest();
  const crashedAt = () => run.session.record.eventAt(run.state().trace.actions.at(-1)).at;
  const at = crashedAt();
  run.clickArrow(run.find('prepare 1 2'));
  run.rest();
  expect([run.getFaults(), crashedAt()]).toEqual([['drop', 'crash'], at]);
  const later = run.state().trace.actions[1] + 1;
  expect(SANDBOX_CLICKS.atMoment(run.session.record, 3, later).label).toBe('restart S3 here');
});

test('a drop that no longer occurs is named, and later requests stay on the old branch', {
  tags: ['slow'],
}, () => {
  const run = finishPut({});
  run.clickArrow(run.find('reply 1 101'));
  run.rest();
  run.call(0, 'put', 'y');
  run.rest();
  const { length } = run.state();
  run.clickLane(1, run.find('prepare 1 2').endEventIndex);
  expect(run.state().toast.text).toBe(
    'Crashed S1. S1’s reply no longer occurs. The later request stays on the old branch.',
  );
  run.rest();
  expect([run.getFaults(), run.state().snapshot.facts.calls.length]).toEqual([['crash'], 1]);
  expect(run.state().branches.map((one) => one.length)).toContain(length);
});

test('a racing request is kept, and so is one just after the click', () => {
  const run = openRun({ clerks: 2 });
  run.call(0, 'put', 'x');
  run.step(2);
  run.call(1, 'put', 'y');
  run.rest();
  SANDBOX_CLICKS.atMoment(run.session.record, 3, 0).perform(run.session);
  run.rest();
  expect(run.state().snapshot.facts.calls.map(({ value, result }) => [value, result])).toEqual([
    ['x', ''],
    ['y', ''],
  ]);
});

test('after a step, a click waits, and the faults that are still ahead are kept', () => {
  const run = finishPut({});
  run.clickArrow(run.find('reply 1 101'));
  run.rest();
  run.session.playback.pause();
  run.clickArrow(run.find('accept 1 3'));
  expect(run.state()).toMatchObject({ playing: false, player: 'paused' });
  run.clickArrow(run.find('prepare 1 3'));
  run.rest();
  expect(run.getFaults()).toEqual(['drop', 'drop', 'drop']);
});

test('a fault that the user has gone back before is reported as left behind', () => {
  const run = finishPut({});
  run.clickArrow(run.find('reply 1 101'));
  run.rest();
  run.session.playback.seek(2);
  run.act({ type: 'crash', node: 3 });
  expect(run.state().toast.text).toContain('The later action stays on the old branch.');
  run.rest();
  expect(run.getFaults()).toEqual(['crash']);
});

test('a drop is made again although its message waits for a suspended server', {
  tags: ['slow'],
}, () => {
  const run = finishPut({});
  run.clickArrow(run.find('accept 1 3'));
  run.rest();
  const { sentEventIndex } = run.find('accept 1 3', 'dropped');
  run.session.actions.perform({ type: 'pause', node: 3 }, '', sentEventIndex);
  run.rest();
  expect(run.getFaults()).toEqual(['pause', 'drop']);
  run.clickArrow(run.find('prepare 1 3'));
  expect(run.state().toast.text).not.toContain('no longer');
  run.rest();
  expect(run.getFaults()).toEqual(['drop', 'pause', 'drop']);
});

test('an action that changes nothing is not recorded', () => {
  const run = finishPut({});
  const groups = [[1], [2, 3]];
  run.act({ type: 'partition', groups });
  const { undoable, snapshot } = run.state();
  for (const action of [
    { type: 'weather', weather: { ...snapshot.world.weather } },
    { type: 'partition', groups: groups.toReversed() },
    { type: 'cut', link: { from: 1, to: 2 } },
    { type: 'hear', nodes: [2] },
    { type: 'rules', broken: [] },
  ])
    run.act(action);
  expect(run.state()).toMatchObject({ undoable, snapshot });
});

test('in the sandbox, a lesson’s script stops once the user has acted, apart from its first proposal', {
  tags: ['slow'],
}, async () => {
  const script = [
    { say: 'A' },
    { start: { peer: 'S1', seq: 0, value: 'x' } },
    { run: 100 },
    { kill: 'S2' },
    { start: { peer: 'S1', seq: 1, value: 'y' } },
    { run: 100 },
    { say: 'B' },
  ];
  const getActions = async (step) => {
    const { session, state } = await openTestPage('view=sandbox');
    const file = {
      format: 'paxoscope/1',
      title: 'T',
      cluster: { protocol: 'basic', peers: 5 },
      playback: { speed: 1, step },
      script,
    };
    await session.scenarios.openText(JSON.stringify(file));
    session.actions.perform({ type: 'crash', node: 5 }, '');
    session.playback.finish();
    const { path } = session.record.getCurrentRun();
    const digest = digestSnapshot(state().snapshot);
    await session.openRunPath(state().scenario, null, path, path.length, null);
    expect(digestSnapshot(state().snapshot)).toBe(digest);
    return session.record.externalEvents().map(({ type, node }) => `${type} ${node}`);
  };
  expect(await getActions('beats')).toEqual(['crash 5', 'call 1']);
  expect(await getActions('events')).toContain('crash 2');
});

describe('a click on the past makes again', () => {
  /** Goes back to where a message is in flight, and returns its id. */
  function goToSend(run, name) {
    const { id, sentEventIndex } = run.find(name);
    run.session.playback.seek(sentEventIndex);
    return id;
  }

  test.each([
    [
      'a drop that is still ahead, after Undo and Redo',
      ['drop', 'drop'],
      (run) => {
        run.clickArrow(run.find('reply 1 101'));
        run.goByPhase();
        run.clickArrow(run.find('accept 1 3'));
        run.session.actions.undo();
        run.session.actions.redo();
      },
    ],
    [
      'a crash that followed a queued request',
      ['crash'],
      (run) => {
        goToSend(run, 'accept 1 3');
        run.call(0, 'put', 'y');
        run.act({ type: 'crash', node: 3 });
      },
    ],
    [
      'a timer that was fired early',
      ['fire'],
      (run) => {
        goToSend(run, 'promise 3 1');
        run.act({ type: 'fire', node: 1, timer: 'retry 0' });
      },
    ],
    [
      'an early delivery',
      ['deliver'],
      (run) => run.act({ type: 'deliver', wire: goToSend(run, 'accept 1 3') }),
    ],
    [
      'the drop of a held message',
      ['hold', 'drop'],
      (run) => {
        const wire = goToSend(run, 'accept 1 3');
        run.act({ type: 'hold', wire });
        run.act({ type: 'drop', wire });
      },
    ],
  ])('%s', (_, kept, prepare) => {
    const run = finishPut({});
    prepare(run);
    run.clickArrow(run.find('prepare 1 3'));
    const { deviations } = run.session.record.getCurrentRun().path;
    expect(deviations.map(({ happening }) => happening.type)).toEqual(['call', 'drop', ...kept]);
  });

  test('the drop of a resent message, and not that of the first one', () => {
    const run = finishPut({});
    const getDecisions = () =>
      run.state().trace.messages.filter((one) => run.nameOf(one) === 'decided 1 3');
    for (const pick of [
      () => run.find('ack 3 1'),
      () => getDecisions()[1],
      () => run.find('prepare 1 2'),
    ]) {
      run.clickArrow(pick());
      run.rest();
    }
    expect(getDecisions().map(({ fate }) => fate)).toEqual(['received', 'dropped', 'received']);
  });

  test('a crash, after the same events of its instant', () => {
    const run = finishPut({});
    run.clickLane(2, run.find('accept 1 2').endEventIndex);
    run.rest();
    run.clickArrow(run.find('prepare 1 3'));
    run.rest();
    expect(run.getFaults()).toEqual(['drop', 'crash']);
    expect(run.find('accept 1 2')).toBeDefined();
  });
});

test('a message that the script has dropped cannot be let through', async () => {
  const { session, state } = await openTestPage('view=sandbox&scenario=tour');
  session.playback.goToEnd();
  const dropped = state().trace.messages.find(({ fate }) => fate === 'dropped');
  expect(SANDBOX_CLICKS.atPastMessage(session.record, dropped)).toBeNull();
});
