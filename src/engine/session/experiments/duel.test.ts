import { cross, range } from 'd3-array';
import { expect, test } from 'vitest';
import { formatBallot } from '#protocols/shared/ballot';
import { asText, joined, says, startsWith, wholeCaption } from '#testing/captions.testkit';
import { listBandNames, openRun } from '#testing/engine/narration/clicks.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { buildScaledTimeline, PICTURE_BOXES } from '#testing/web/diagrams/sandboxPicture.testkit';
import { getWaits } from '../../../web/diagrams/timeline/model/arrows/timelineWaits.ts';
import { getText } from '../../../web/diagrams/timeline/types/marks.ts';
import { findStopToPlay } from '../../narration/stops/rest.ts';
import { getSlotFacts } from '../../safety/recordFacts.ts';
import { getServerView } from '../../snapshot/serverView.ts';
import { applyRemedy } from '../playback/userActions.ts';
import { getHoldUp } from '../views/holdUp.ts';
import { getSubject } from '../views/subject.ts';
import { createExperimentScenario, getExperiments, playExperiment } from './experiments.ts';

const DUEL = getExperiments('basic').find(({ id }) => id === 'duel');
const getFacts = (snapshot) => getSlotFacts(snapshot.facts, 0);

function openDuel(peers, move = 'Go to end') {
  const run = openRun({});
  playExperiment(run.session, createExperimentScenario(DUEL, { protocol: 'basic', peers }));
  if (move === 'Play') run.playOut();
  else {
    run.session.playback.pause();
    run.session.playback.finish();
    run.frames(50);
  }
  return run;
}

function expectEndless(run) {
  const { run: simulation } = run.session.record.getCurrentRun();
  let { snapshot } = run.state();
  for (const _ of range(4000))
    snapshot = simulation.step(snapshot, simulation.nextUnscripted(snapshot), []).state;
  expect(getFacts(snapshot).chosen).toEqual([]);
}

/** Presses the button, and compares the caption at rest with the votes and the drawn bars. */
function expectEndByBackoff(run) {
  const { remedy } = getHoldUp(run.state());
  expect(remedy.label).toBe('Switch on random backoff');
  applyRemedy(run.session.actions, remedy);
  expect(run.state().playing).toBe(true);
  run.playOut();
  const caption = run.caption();
  const { snapshot, eventIndex } = run.state();
  const pattern = wholeCaption(
    says.duelEnded({ cause: 'Backoff' }),
    /\. During S(\d)’s wait of (\d+)\sms, S(\d) got \S+ chosen in ballot (\S+)/,
  );
  expect(caption).toMatch(pattern);
  const [, waiter, ms, winner, ballot] = pattern.exec(caption);
  const [choice] = getFacts(snapshot).chosen;
  expect([formatBallot(choice.ballot), choice.ballot.server]).toEqual([ballot, Number(winner)]);
  expect(getFacts(snapshot).learned).toHaveLength(1);
  const bar = buildScaledTimeline(run.session).clock.bars.find(
    ({ lane, from, to }) => lane === Number(waiter) && Math.round(to - from) === Number(ms),
  );
  expect(bar.labels.at(-1)).toBe(`${ms}\u00a0ms`);

  run.session.playback.finish();
  run.frames(50);
  expect(run.state().eventIndex).toBeGreaterThan(eventIndex);
  expect(run.state().snapshot.facts.calls.filter(({ returnedAt }) => returnedAt === null)).toEqual(
    [],
  );
  expect(findStopToPlay({ ...run.session.record, ...run.state() })).toBeNull();
}

test.each(sampleCases(cross(range(3, 10), ['Play', 'Go to end'])))(
  'with %i servers, %s rests after four ballots of an endless duel, which backoff ends',
  { tags: ['slow'] },
  (peers, move) => {
    const run = openDuel(peers, move);
    const { snapshot, trace, eventIndex } = run.state();
    const prepares = trace.messages.filter(({ message }) => message.kind === 'prepare');
    expect(new Set(prepares.map((one) => `${one.from} ${one.sentAt}`)).size).toBe(4);
    const up = snapshot.world.nodes.filter(({ status }) => status === 'up');
    expect(up).toHaveLength(Math.floor(peers / 2) + 1);
    expect(run.caption()).toContain(asText('A majority holds b=y, ', says.differentBallots()));
    const votes = up.map(({ address }) => getServerView(snapshot, address, 0).accepted);
    expect(votes.every(({ value }) => value === votes[0].value)).toBe(true);
    expect(new Set(votes.map(({ ballot }) => formatBallot(ballot))).size).toBeGreaterThan(1);
    expectEndless(run);

    expectEndByBackoff(run);
    run.session.actions.undo();
    expect(run.state().eventIndex).toBe(eventIndex);
    expect(getHoldUp(run.state()).remedy.label).toBe('Switch on random backoff');
  },
);

test.each([0, 30, 400])(
  'backoff also ends a duel that has gone on for %i events',
  { tags: ['slow'] },
  (count) => {
    const run = openDuel(3);
    run.step(count);
    expectEndByBackoff(run);
  },
);

test.each([
  [{ retryMax: 60 }, 'Random timeouts'],
  [{ retryCap: 400 }, 'Backoff'],
  // A fixed timeout of 100 ms would end it too.
  [{ retry: 100, retryMax: 101, retryCap: 100 }, 'The new timeouts'],
  [{ retry: 100, retryMax: 200, retryCap: 1600 }, 'The new timeouts'],
])('after a change to %j, the cure is: %s', { tags: ['slow'] }, (timerMs, cure) => {
  const run = openDuel(3);
  run.act({ type: 'timeouts', timerMs });
  run.goByPhase();
  expect(run.caption()).toMatch(joined(says.duelEnded({ cause: cure }), '.'));
});

test.each([3, 5])(
  'with %i servers, the caption and the machines follow a duel that plays on',
  { tags: ['slow'] },
  (peers) => {
    const run = openDuel(peers);
    const captions = new Set();
    run.session.playback.playOn();
    for (let frame = 0; frame < 20_000 && run.state().playing && captions.size < 10; frame++) {
      run.frames(1);
      const { trace, eventIndex } = run.state();
      const prepares = trace.messages.filter(
        (one) => one.message.kind === 'prepare' && one.sentEventIndex <= eventIndex,
      );
      const [newest, previous] = [
        ...new Set(prepares.map((one) => one.message.ballot.round).reverse()),
      ];
      const named = [...run.caption().matchAll(/(\d+)\.S\d/g)].map(([, round]) => Number(round));
      expect(
        named.filter((round) => round < previous),
        run.caption(),
      ).toEqual([]);
      const recent = prepares.find(({ message }) => message.ballot.round === previous);
      expect(getSubject(run.state()).firstEvent).toBeGreaterThanOrEqual(recent.sentEventIndex);
      if (named.includes(newest)) captions.add(run.caption());
    }
    expect(captions.size).toBe(10);
  },
);

test.each(cross([3, 5], ['first', 'last']))(
  'with %i servers, a duel whose %s server is slow says so, and keeps its button',
  { tags: ['slow'] },
  (peers, which) => {
    const run = openDuel(peers);
    const node = which === 'first' ? 1 : peers;
    run.act({ type: 'slow', nodes: [node] });
    const slowedAt = run.state().eventIndex;
    run.goByPhase();
    expect(run.state().eventIndex - slowedAt).toBeLessThan(20 * peers);
    const { text, remedy } = getHoldUp(run.state());
    expect(text).toContain(`a round trip to the slow S${node} outlasts the 25\u00a0ms timeout`);
    applyRemedy(run.session.actions, remedy);
    run.playOut();
    expect(getFacts(run.state().snapshot).chosen).not.toEqual([]);
  },
);

test('in Ballots, the closing caption quotes no wait, since none is drawn', {
  tags: ['slow'],
}, () => {
  const run = openDuel(3);
  run.session.choosePicture('ballots');
  applyRemedy(run.session.actions, getHoldUp(run.state()).remedy);
  run.playOut();
  expect(run.caption()).toMatch(
    startsWith(says.duelEnded({ cause: 'Backoff' }), /\. Before S\d tried again, S\d got/),
  );
});

test('each ballot has a band, which names the ballot that preempted it', () => {
  const run = openDuel(3);
  const layout = run.layout(undefined, PICTURE_BOXES['1280×720']);
  expect(listBandNames(layout)).toEqual([
    'ballot 1.S1 in instance 0: preempted by 1.S3',
    'ballot 1.S3 in instance 0: preempted by 2.S1',
    'ballot 2.S1 in instance 0: preempted by 2.S3',
    'ballot 2.S3 in instance 0',
  ]);
  const labels = layout.labels.map(({ request }) => getText(request.rows));
  expect(labels).toEqual(expect.arrayContaining(['prepare 1.S3', 'prepare 2.S1']));
});

function startByHand(peers, down, retry) {
  const run = openRun({ peers, clerks: 0 });
  run.act({ type: 'timeouts', timerMs: { retry, retryMax: retry, retryCap: retry } });
  for (const node of down) run.act({ type: 'crash', node });
  for (const [node, value] of [
    [1, 'apple'],
    [peers, 'pear'],
  ])
    run.act({ type: 'call', node, request: { type: 'start', seq: 0, value } });
  run.goByPhase();
  return run;
}

test.each(
  sampleCases(
    cross(
      [
        [2, []],
        [3, [2]],
        [4, [2]],
        [5, [2, 3]],
      ],
      [22, 25, 28],
      (cluster, retry) => [...cluster, retry],
    ),
  ),
)(
  'a duel made by hand with %i servers, %j down and %i ms rests, and has the same button',
  { tags: ['slow'] },
  (peers, down, retry) => {
    const run = startByHand(peers, down, retry);
    expect(run.state().snapshot.world.now).toBeLessThan(150_000);
    expectEndless(run);
    expectEndByBackoff(run);
  },
);

test('a race that ends by itself has no button', () => {
  const run = startByHand(3, [], 25);
  expect(getFacts(run.state().snapshot).chosen).not.toEqual([]);
  expect(getHoldUp(run.state())).toBeNull();
});

test('no wait is called a backoff without backoff', { tags: ['slow'] }, () => {
  const run = openDuel(3);
  function listLabels() {
    const source = { ...run.source(), getMoment: (step) => ({ step, time: 0 }) };
    const window = { firstStep: 0, lastStep: source.eventIndex, slot: 0, arrows: [] };
    return JSON.stringify(getWaits(source, { ...window, showsWait: () => true }));
  }
  expect(listLabels()).toContain('waited');
  expect(listLabels()).not.toContain(' off');
  applyRemedy(run.session.actions, getHoldUp(run.state()).remedy);
  run.goByPhase();
  expect(listLabels()).toContain('backs off');
});
