import { expect, test } from 'vitest';
import { isClerk } from '#protocols/api/clerkCalls';
import { openRun, visitStops } from '#testing/engine/narration/clicks.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import {
  layOutSandboxLog,
  layOutSandboxTimeline,
  PICTURE_BOXES,
} from '#testing/web/diagrams/sandboxPicture.testkit';
import { getText } from '../../../web/diagrams/timeline/types/marks.ts';
import { getSlides } from '../../history/slides.ts';
import { createExperimentScenario, getExperiments, playExperiment } from './experiments.ts';

const BOX = PICTURE_BOXES['1440×900'];

function open(protocol, title, peers = 3) {
  const run = openRun({ protocol });
  const experiment = getExperiments(protocol).find((one) => one.title === title);
  playExperiment(run.session, createExperimentScenario(experiment, { protocol, peers }));
  run.session.playback.pause();
  return run;
}

/** The marks on a lane of *Ballots* that are in view, from left to right. */
const listLane = (run, lane) =>
  layOutSandboxTimeline(run.session, BOX).columns.columns.flatMap(({ column }) =>
    column.marks.filter((mark) => mark.lane === lane).map(({ kind }) => kind),
  );

const findOldLeader = (run) =>
  run.model().columns.columns.find(({ name }) => /^accept .*a=x/.test(name)).proposer;

const ALL = ['multi', 'pmmc'].flatMap((protocol) =>
  getExperiments(protocol).map(({ title }) => [protocol, title]),
);

test.each(sampleCases(ALL))(
  'in %s, %s stops only at its captions, and draws no running timer or note on garbage collection beside them',
  (protocol, title) => {
    const run = open(protocol, title);
    const captions = [];
    visitStops(run, () => {
      captions.push(run.caption());
      const { waits = [] } = run.model();
      expect(waits.filter(({ status }) => status === 'running')).toEqual([]);
      expect(JSON.stringify(layOutSandboxLog(run.session, BOX))).not.toContain('collection is off');
    });
    expect(captions).toEqual(getSlides(run.state().scenario).map(({ text }) => text));
    expect(captions.length).toBeLessThanOrEqual(8);
  },
);

test.each(sampleCases([3, 5, 4, 7]))(
  'in the split of %i servers, the old leader is seen to promise before it votes in slot 2',
  (peers) => {
    const run = open('multi', 'Split the network', peers);
    const old = findOldLeader(run);
    run.goByPhase();
    const isVote = ({ from, message }) => from === old && message.slot === 2 && message.accepted;
    expect(run.state().trace.messages.some(isVote)).toBe(true);
    expect(listLane(run, old).join()).toMatch(/lost.*promised,learned,decided$/);
    const elections = run.model().columns.columns.filter(({ name }) => /is leader/.test(name));
    expect(getText(elections.at(-1).heading)).toContain('all slots');
  },
);

test.each([3, 5])(
  'in PMMC’s split of %i servers, the decision that replaces a vote is not folded',
  (peers) => {
    const run = open('pmmc', 'Split the network', peers);
    const old = findOldLeader(run);
    run.goByPhase();
    expect(listLane(run, old).join()).toMatch(/^accepted,.*learned,decided$/);
  },
);

test.each([3, 5])(
  'in the race of %i servers, the winner’s accept to the old leader is lost, and never rejected',
  (peers) => {
    const run = open('multi', 'Race two proposers', peers);
    const old = findOldLeader(run);
    run.goByPhase();
    expect(listLane(run, old).join()).toMatch(/^lost,accepted,lost,learned,decided$/);
  },
);

test('in the race, the old leader’s lane is thick only up to the rejections that stop it', () => {
  const run = open('multi', 'Race two proposers');
  const old = findOldLeader(run);
  run.goByPhase();
  const { columns, stretches } = run.model().columns;
  const reign = stretches.find(({ kind, lane }) => kind === 'leading' && lane === old);
  expect(reign.to).toBe(columns.findIndex(({ proposer }) => proposer === old) + 0.5);
});

test('in the split, the old leader’s preemption shows the heartbeat and its sender', () => {
  const run = open('multi', 'Split the network');
  while (!run.caption().includes('stops leading')) run.goByPhase(1);
  const outlined = run.model().columns.columns.find(({ isOutlined }) => isOutlined);
  expect([getText(outlined.heading), outlined.proposer]).toEqual(['heartbeat 1.S3', 3]);
});

test('in the hole, the retry of a request that is applied already stays pale, with its answer', () => {
  const run = open('multi', 'Make a hole');
  run.goByPhase();
  const ofClients = run.model().arrows.filter(({ from, to }) => isClerk(from) || isClerk(to));
  const ofSecond = ofClients.filter(({ from, to }) => from === 102 || to === 102);
  expect(ofSecond.map(({ category }) => category)).toContain('reply');
  expect(ofSecond.filter(({ focus }) => focus !== 'past')).toEqual([]);
});
