import { range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { decodeScenario } from '#engine/scenario/format/decode';
import { encodeScenario } from '#engine/scenario/format/encode';
import { isBeTheNetwork } from '#engine/scenario/runKinds';
import { recordAsScenario } from '#engine/scenario/sharing/record/recordAsScenario';
import { runGeneratorToEnd } from '#engine/scenario/sharing/replay';
import {
  beginBallot,
  createNetworkScenario,
  handleMessage,
} from '#engine/session/sandbox/networkRun';
import { openNewRun } from '#engine/session/sandbox/newRun';
import { getHoldUp } from '#engine/session/views/holdUp';
import {
  getAcceptorState,
  getNextBallot,
  haveAllDecided,
  listWaitingMessages,
  nameWaitingMessage,
} from '#engine/snapshot/singleValue';
import { boxesOverlap } from '#lib/geometry';
import { compareBallots, formatBallot } from '#protocols/shared/ballot';
import { renderPhrase } from '#protocols/shared/phrase';
import { endsWith, says, startsWith } from '#testing/captions.testkit';
import { SentenceChecker } from '#testing/claims/sentenceChecker.testkit';
import { openTestSandbox } from '#testing/engine/session/sandbox.testkit';
import { scaleCount } from '#testing/lib/scale.testkit';
import { layOutCluster } from '#testing/web/diagrams/clusterFaults.testkit';
import { PICTURE_BOXES } from '#testing/web/diagrams/sandboxPicture.testkit';
import { fitCardContent } from '../../../diagrams/cluster/layout/textLayout.ts';
import {
  buildSandboxCluster,
  getClusterSource,
} from '../../../diagrams/cluster/model/sandboxCluster.ts';
import { toPlainText } from '../../../diagrams/cluster/types.ts';
import { layoutSharedRows } from '../../../diagrams/rowScale.ts';
import { layoutTimeline } from '../../../diagrams/timeline/layout/layout.ts';
import { fitPlotInBox } from '../../../diagrams/timeline/layout/plotInBox.ts';
import { checkTimes } from '../../../diagrams/timeline/model/columns/columnTimes.testkit.ts';
import { checkBallots } from '../../../diagrams/timeline/model/columns/columnTruth.testkit.ts';
import { getText } from '../../../diagrams/timeline/types/marks.ts';
import { planTimeline } from '../planTimeline.ts';
import { DEFAULT_SETTINGS, getTimelineOptions } from '../timelineOptions.ts';
import { checkNetworkPicture } from './networkPicture.testkit.ts';
import { NETWORK_ROOM, TABLE_MEASURES } from './networkRoom.ts';
import { listWaitingBoxes, listWaitingFolds } from './waitingTargets.ts';

const SANDBOX = PICTURE_BOXES['1280×720'];
const PRESENTED = { width: 1220, height: 440, em: 18 };
const PHONE = { width: 378, height: 280, em: 14 };
/** Its marks have one line. */
const LOW = { width: 1000, height: 240, em: 14 };
/** The cluster's panel in em, in *Present* and on a phone. */
const CLUSTER_SIZES = [
  { width: 68, height: 25 },
  { width: 27.4, height: 20.7 },
];

function openNetwork(peers = 3, broken = []) {
  const sandbox = openTestSandbox({});
  const { session, state } = sandbox;
  const scenario = createNetworkScenario(peers);
  session.open({ ...scenario, cluster: { ...scenario.cluster, broken } }, null);
  const source = () => ({ ...state(), records: session.record, vocabulary: 'papers' });
  const listWaiting = () => listWaitingMessages(state().snapshot);
  const getName = (envelope) => renderPhrase(nameWaitingMessage(envelope), 'papers');
  const findId = (name) => listWaiting().find((one) => getName(one) === name).id;

  function layOut(box = SANDBOX, vocabulary = 'papers') {
    const settings = { ...DEFAULT_SETTINGS, picture: 'ballots' };
    const options = getTimelineOptions(state(), settings);
    const { model } = planTimeline({ ...source(), vocabulary }, options, session.record);
    const lanes = model.lanes.map(({ id }) => id);
    const rows =
      box === PHONE
        ? undefined
        : layoutSharedRows(box, box.em, lanes, peers, TABLE_MEASURES, NETWORK_ROOM);
    const ownBox = { ...box, width: box.width * (1 - (rows?.logShare ?? 0)) };
    return layoutTimeline(model, fitPlotInBox(ownBox, model.lanes, 'compact', rows).options);
  }

  /** A number is a server's button, and a text names the message to deliver. */
  function click(...targets) {
    for (const target of targets)
      if (typeof target === 'number') beginBallot(session, getNextBallot(state().snapshot, target));
      else handleMessage(session, 'deliver', findId(target));
  }
  return { ...sandbox, source, listWaiting, findId, layOut, click };
}

const prepare = (ballot, to) => {
  const from = ballot.split('.')[1];
  return [`prepare ${ballot}, ${from} to ${to}`, `promise ${ballot}, ${to} to ${from}`];
};
const ROUND = [1, ...prepare('1.S1', 'S2'), 'accept 1.S1, S1 to S2', 'accepted 1.S1, S2 to S1'];

const listColumns = (run) =>
  run.layOut().model.columns.columns.map(({ phase, group }) => `${phase} ${group}`);
const readHeadings = ({ columns }) =>
  columns.columns.map(({ texts }) =>
    getText(texts.filter(({ kind }) => kind === 'heading').map(({ label }) => label)),
  );

function checkPicture(run, box) {
  const layout = run.layOut(box);
  const offered = [
    ...listWaitingBoxes(layout).map(({ id }) => id),
    ...listWaitingFolds(layout).flatMap(({ ids }) => ids),
  ];
  expect(offered.sort()).toEqual(
    run
      .listWaiting()
      .map(({ id }) => id)
      .sort(),
  );
  const { columns, folds, texts } = layout.columns;
  const parts = [
    ...columns.flatMap(({ marks }) => marks),
    ...[...columns, ...folds].flatMap((one) => one.texts),
    ...texts,
  ];
  const overlapping = parts.filter((a, i) =>
    parts.slice(i + 1).some((b) => boxesOverlap(a.box, b.box, -0.02)),
  );
  expect(overlapping).toEqual([]);
  checkNetworkPicture(run.source(), layout);
  checkEnding(run, layout);
  return layout;
}

/** A promise above a running server's vote shows on the card or beside the disc. */
function checkCluster(run, size) {
  const model = buildSandboxCluster(getClusterSource(run.state(), true));
  const { scene } = layOutCluster(model, size, false);
  for (const [i, server] of model.servers.entries()) {
    const { promised, vote, decided } = getAcceptorState(run.state().snapshot, server.id);
    if (
      server.status === 'crashed' ||
      !vote ||
      decided !== null ||
      compareBallots(promised, vote.ballot) <= 0
    )
      continue;
    const { rows } = scene.discTexts[i] ?? fitCardContent(server, null, scene.servers[i]);
    expect(toPlainText(rows.map(({ parts }) => parts))).toContain(
      `promised ${formatBallot(promised)}`,
    );
  }
}

/** The run is over exactly when the picture has a decision on every lane. */
function checkEnding(run, layout) {
  const { snapshot } = run.state();
  const marks = layout.model.columns.columns.flatMap((column) => column.marks);
  const deciders = new Set(marks.filter(({ kind }) => kind === 'learned').map(({ lane }) => lane));
  expect(haveAllDecided(snapshot)).toBe(deciders.size === snapshot.world.nodes.length);
}

/** Delivers a request, and returns whether its reply is then offered elsewhere although the request was not late. */
function movesReply(run, id, box = SANDBOX) {
  const before = listWaitingBoxes(run.layOut(box)).find((one) => one.id === id);
  handleMessage(run.session, 'deliver', id);
  const layout = run.layOut(box);
  const column = layout.model.columns.columns.find(({ marks }) =>
    marks.some(({ request, waiting }) => request?.id === id && waiting),
  );
  if (!before || !column || column.isLate) return false;
  const after = listWaitingBoxes(layout).find(({ key }) => key === before.key);
  const middle = before.box.x + before.box.width / 2;
  return !after || middle < after.box.x || middle > after.box.x + after.box.width;
}

function clickAtRandom(seed, clickCount) {
  const peers = [5, 3, 3, 4, 3, 2][seed % 6];
  const run = openNetwork(peers);
  const { session, state } = run;
  const checker = new SentenceChecker();
  let random = seed * 7919;
  function pick(count) {
    random = (random * 48271) % 2147483647;
    return random % count;
  }
  for (let i = 0; i < clickCount; i++) {
    const before = state().snapshot;
    const waiting = run.listWaiting();
    const server = 1 + pick(peers);
    const id = waiting[pick(waiting.length || 1)]?.id;
    const choice = id === undefined ? pick(4) : pick(24);
    const isDown = before.world.nodes[server - 1].status === 'crashed';
    if (choice === 0 || (choice < 4 && isDown))
      session.actions.performByHand(
        { type: isDown ? 'restart' : 'crash', node: server, storage: 'kept' },
        '',
      );
    else if (choice < 4 && !getNextBallot(before, server).obstacle) run.click(server);
    else if (choice < 4) continue;
    else if (choice < 6) handleMessage(session, 'drop', id);
    else if (choice === 6) session.actions.performByHand({ type: 'duplicate', wire: id }, '');
    else handleMessage(session, 'deliver', id);

    const { snapshot, eventIndex, narration } = state();
    expect(snapshot).not.toBe(before);
    expect(snapshot.violations).toEqual([]);
    expect(getHoldUp(state())?.text ?? 'majority').toContain('majority');
    checker.step(session.record.getCurrentRun().run, before, session.record.eventAt(eventIndex));
    expect(run.caption()).toContain(narration.headline);
    const layout = checkPicture(run, [SANDBOX, PRESENTED, PHONE, LOW][i % 4]);
    if (i % 5 === 4) checkCluster(run, CLUSTER_SIZES[i % 2]);
    if (layout.model.columns.columns.length === 0) continue;
    checkTimes(run.source(), layout.model.columns);
    checkBallots(run.source(), 0);
  }
  expect(checker.falsehoods).toEqual([]);
  return run;
}

describe('random clicks', () => {
  const name = 'keep the run safe, each message deliverable, and the lanes and captions true';
  it.each([1, 2, 3])(`${name} (seed %i)`, (seed) => clickAtRandom(seed, 20));

  it(`${name} in longer runs`, { tags: ['slow'] }, () => {
    for (let seed = 4; seed < 4 + scaleCount(60); seed++) clickAtRandom(seed, 45);
  });
});

describe('a duel of four ballots', () => {
  it.each([SANDBOX, PRESENTED])('offers each reply where its request was clicked', (box) => {
    const run = openNetwork();
    for (const ballot of ['1.S1', '1.S3', '2.S1', '2.S3']) {
      const proposer = Number(ballot.at(-1));
      const [request, reply] = prepare(ballot, 'S2');
      run.click(proposer);
      expect(movesReply(run, run.findId(request), box), request).toBe(false);
      run.click(reply);
      checkPicture(run, box);
    }
    for (const { id } of run.listWaiting().toReversed()) {
      expect(movesReply(run, id, box), `message ${id}`).toBe(false);
      checkPicture(run, box);
    }
  });

  it.each([
    [3, 3],
    [5, 2],
    [5, 5],
  ])('fits in Present with its decision, with %i servers and S%i as the rival', (peers, rival) => {
    const run = openNetwork(peers);
    // Present has smaller text for five servers.
    const box = peers === 3 ? PRESENTED : { ...PRESENTED, em: 16.1 };
    const shared = peers === 3 ? 'S2' : 'S3';
    const ballots = ['1.S1', `1.S${rival}`, '2.S1', `2.S${rival}`];
    const accept = (ballot, to, reply) => {
      const from = ballot.split('.')[1];
      return [`accept ${ballot}, ${from} to ${to}`, `${reply} ${ballot}, ${to} to ${from}`];
    };
    const acceptors = peers === 3 ? [shared] : [shared, 'S4'];
    const clicks = ballots.flatMap((ballot, i) => [
      Number(ballot.at(-1)),
      ...acceptors.flatMap((to) => prepare(ballot, to)),
      ...(i > 0 ? accept(ballots[i - 1], shared, 'reject') : []),
    ]);
    const last = acceptors.flatMap((to) => accept(ballots[3], to, 'accepted'));
    for (const target of [...clicks, ...last]) {
      run.click(target);
      expect(checkPicture(run, box).columns.folds, String(target)).toEqual([]);
    }
    const headings = readHeadings(run.layOut(box));
    expect(headings).toHaveLength(9);
    expect(headings.filter((heading) => heading.includes('adopts'))).toHaveLength(2);
  });
});

describe('the picture', () => {
  const getKey = (run) => getText(run.layOut(PRESENTED).columns.texts.map(({ label }) => label));
  const SECOND_BALLOT = [3, ...prepare('1.S3', 'S2')];

  it.each([
    ['a lower promise', [1, 2, 'prepare 1.S2, S2 to S3', 3, 'prepare 1.S1, S1 to S3']],
    [
      'a decision by another’s count',
      [
        ...ROUND.slice(0, 4),
        ...SECOND_BALLOT,
        'accept 1.S3, S3 to S1',
        ROUND[4],
        'accepted 1.S3, S1 to S3',
      ],
    ],
    ['a ballot without a chance', [...ROUND.slice(0, 3), ...SECOND_BALLOT]],
    ['replies in both directions', [2, 'prepare 1.S2, S2 to S1', 'prepare 1.S2, S2 to S3']],
    ['all decisions', [...ROUND, 'decided 1.S1, S1 to S2', 'decided 1.S1, S1 to S3']],
  ])('is true with %s', (_, clicks) => {
    const run = openNetwork();
    for (const target of clicks) {
      run.click(target);
      checkTimes(run.source(), checkPicture(run, LOW).model.columns);
    }
  });

  it('keeps a cross where a message was delivered to a crashed server', () => {
    const run = openNetwork();
    run.click(ROUND[0]);
    run.session.actions.perform({ type: 'crash', node: 3 }, 'Crashed S3.');
    run.click('prepare 1.S1, S1 to S3');
    const [prepare] = checkPicture(run, PRESENTED).model.columns.columns;
    expect(prepare.marks.find(({ lane }) => lane === 3)).toMatchObject({ kind: 'lost' });
  });

  it('frames two majorities for one click, and names the server that they share', () => {
    const run = openNetwork();
    run.click(...ROUND.slice(0, 4), ...SECOND_BALLOT);
    checkPicture(run, PRESENTED);
    expect(getKey(run)).toMatch(/^framed: .* S2/);
    run.click('accept 1.S3, S3 to S2');
    expect(getKey(run)).toMatch(/^each row in order →/);
  });

  it('frames only the votes that made the majority', () => {
    const run = openNetwork();
    run.click(...ROUND.slice(0, 4), 'accept 1.S1, S1 to S3', ...SECOND_BALLOT);
    const { columns } = run.layOut(PRESENTED).model.columns;
    expect(columns.flatMap(({ quorum }) => (quorum ? [quorum] : []))).toEqual([
      [1, 2],
      [2, 3],
    ]);
  });

  it('swaps two columns when a request overtakes an older one', () => {
    const run = openNetwork();
    run.click(1, 3, 'prepare 1.S3, S3 to S2');
    expect(listColumns(run)).toEqual(['prepare 1.S1', 'prepare 1.S3']);
    run.click('prepare 1.S1, S1 to S2');
    expect(listColumns(run)).toEqual(['prepare 1.S3', 'prepare 1.S1']);
    checkPicture(run, PRESENTED);
  });

  it('outlines a vote that causes a rejection, if its prepare never came', () => {
    const run = openNetwork();
    run.click(1, 3, ...prepare('1.S3', 'S1'), 'accept 1.S3, S3 to S2', 'prepare 1.S1, S1 to S2');
    const marks = checkPicture(run, PRESENTED).model.columns.columns.flatMap((one) => one.marks);
    expect(marks.filter(({ isEmphasized }) => isEmphasized)).toMatchObject([
      { kind: 'accepted', lane: 2 },
    ]);
  });

  it.each([SANDBOX, PRESENTED, PHONE, LOW])(
    'says "adopts" before a long value in $width px',
    (box) => {
      const run = openNetwork();
      run.click(2, ...prepare('1.S2', 'S1'), 'accept 1.S2, S2 to S1', 3, ...prepare('1.S3', 'S1'));
      expect(readHeadings(checkPicture(run, box)).at(-1)).toMatch(/^accept .*1\.S3 adopts/);
    },
  );

  it('calls a copy of a dropped request a copy', () => {
    const run = openNetwork();
    run.click(2);
    const id = run.findId('prepare 1.S2, S2 to S1');
    run.session.actions.performByHand({ type: 'duplicate', wire: id }, '');
    handleMessage(run.session, 'drop', id);
    run.click(3, 'prepare 1.S3, S3 to S1', 'prepare 1.S2, S2 to S1');
    expect(readHeadings(checkPicture(run, PRESENTED)).at(-1)).toMatch(/^prepare .*1\.S2 copy$/);
  });

  it('does not take a copy for a new ballot after its sender has restarted', () => {
    const run = openNetwork();
    const { performByHand } = run.session.actions;
    run.click(2);
    for (const type of ['crash', 'restart']) performByHand({ type, node: 2, storage: 'kept' }, '');
    performByHand({ type: 'duplicate', wire: run.findId('prepare 1.S2, S2 to S1') }, '');
    const marks = checkPicture(run, PRESENTED).model.columns.columns.flatMap((one) => one.marks);
    expect(marks.filter(({ kind }) => kind === 'promised')).toHaveLength(1);
  });

  it('follows the reader’s vocabulary', () => {
    const run = openNetwork();
    run.click(...ROUND);
    const id = run.findId('decided 1.S1, S1 to S2');
    run.session.actions.performByHand({ type: 'duplicate', wire: id }, '');
    const { columns } = run.layOut(SANDBOX, 'dslabs').columns;
    const words = columns.map(
      ({ column, texts }) => `${column.name} ${getText(texts.map(({ label }) => label))}`,
    );
    expect(words.join()).not.toMatch(/decided|★ chosen/);
    expect(words.at(-1)).toMatch(/^chosen/);
  });

  it('says so if a bug lets the two share no server', () => {
    const run = openNetwork(5, ['small-quorum']);
    run.click(...ROUND.slice(0, 4), 'accept 1.S1, S1 to S3', 5, ...prepare('1.S5', 'S4'));
    expect(getKey(run)).toMatch(/^framed: .* no server/);
  });

  it('does not call a group a majority if a bug lets it be smaller', () => {
    const run = openNetwork(5, ['small-quorum']);
    run.click(...ROUND.slice(0, 4), 'accept 1.S1, S1 to S3', 5, ...prepare('1.S5', 'S2'));
    expect(getKey(run)).toMatch(/^framed: the two groups share S2/);
  });

  it.each(CLUSTER_SIZES)('of the cluster shows a promise above a vote in $width em', (size) => {
    const run = openNetwork(5);
    run.click(...ROUND.slice(0, 3), ...prepare('1.S1', 'S3'), ROUND[3], 5);
    run.click(...prepare('1.S5', 'S2'), ...prepare('1.S5', 'S4'));
    checkCluster(run, size);
  });
});

describe('a saved file', () => {
  function save(run, options) {
    const { run: played, path } = run.session.record.getCurrentRun();
    return decodeScenario(runGeneratorToEnd(recordAsScenario(played, path, options)).text).scenario;
  }
  function reopen(scenario) {
    const run = openNetwork();
    run.session.open(scenario, null);
    return run;
  }

  it.each(range(1, 4))('opens at its last click, until Start over (seed %i)', (seed) => {
    const run = clickAtRandom(seed, 12);
    const { session, state } = reopen(save(run, { keepsMode: true }));
    expect(isBeTheNetwork(state().scenario)).toBe(true);
    expect(state().eventIndex).toBe(run.state().eventIndex);
    expect(state().snapshot.world).toEqual(run.state().snapshot.world);
    expect(session.record.getCurrentRun().path).toEqual(run.session.record.getCurrentRun().path);
    openNewRun(session, {});
    expect([isBeTheNetwork(state().scenario), state().length]).toEqual([true, 0]);
  });

  it.each([
    ['without the key', {}],
    ['with a slide', { keepsMode: true, narration: [{ eventIndex: 1, text: 'S1 begins.' }] }],
  ])('is played by its script %s', (_, options) => {
    const run = openNetwork();
    run.click(...ROUND);
    const saved = save(run, options);
    expect(saved.playback.continueByHand).toBeUndefined();
    const { scenario, eventIndex } = reopen(saved).state();
    expect([isBeTheNetwork(scenario), eventIndex]).toEqual([false, 0]);
  });
});

describe('playback', () => {
  it('only replays the clicks, each with its own caption', () => {
    const run = openNetwork();
    const { playback } = run.session;
    expect(run.caption()).toMatch(startsWith(says.networkIntroduced()));
    const captions = ROUND.map((target) => {
      run.click(target);
      return run.caption();
    });
    playback.goToStart();
    for (const caption of captions) {
      playback.nextPhase();
      expect(run.caption()).toBe(caption);
    }
    expect(playback.nextPhase()).toBe(false);
    playback.goToStart();
    playback.playOn();
    expect(
      run
        .playOut()
        .slice(1)
        .map(({ text }) => text),
    ).toEqual(captions);
    playback.step();
    playback.finish();
    playback.play();
    run.frames(100);
    expect(run.state().length).toBe(ROUND.length);
  });

  it('starts a branch with a click in the past, and repeats no later click there', () => {
    const run = openNetwork();
    run.click(...ROUND);
    for (let i = 0; i < 4; i++) run.session.playback.previousPhase();
    run.click('prepare 1.S1, S1 to S3');
    expect(run.state()).toMatchObject({ eventIndex: 2, length: 2, branches: { length: 2 } });
  });
});

describe('the servers’ buttons', () => {
  it('propose, then retry, and say why they cannot', () => {
    const run = openNetwork();
    const getBallot = (server) => getNextBallot(run.state().snapshot, server);
    expect(getBallot(1)).toMatchObject({ value: 'apple', obstacle: null });
    run.click(1);
    expect(getBallot(1)).toMatchObject({ value: null, obstacle: null });
    run.click(...ROUND.slice(1));
    run.session.actions.performByHand({ type: 'crash', node: 3, storage: 'kept' }, '');
    expect([1, 2, 3].map((one) => getBallot(one).obstacle)).toEqual([
      'has decided',
      null,
      'is down',
    ]);
  });

  it('are named as the end of a backoff', () => {
    const run = openNetwork();
    run.click(1, 3, 'prepare 1.S3, S3 to S2');
    for (const to of ['S2', 'S3'])
      run.click(`prepare 1.S1, S1 to ${to}`, `reject 1.S1, ${to} to S1`);
    expect(run.caption()).toMatch(endsWith(says.retriesOnPress({ server: /S\d/ })));
  });
});

describe('the mode', () => {
  it('needs its key, which a file keeps', () => {
    const scenario = createNetworkScenario(5);
    expect(isBeTheNetwork(decodeScenario(encodeScenario(scenario)).scenario)).toBe(true);
    expect(isBeTheNetwork({ ...scenario, playback: { speed: 1 } })).toBe(false);
    expect(isBeTheNetwork({ ...scenario, cluster: { ...scenario.cluster, peers: 6 } })).toBe(false);
  });

  it.each([
    [{}, true],
    [{ peers: 5 }, true],
    [{ peers: 4 }, true],
    [{ peers: 2 }, true],
    [{ peers: 1 }, false],
    [{ peers: 6 }, false],
    [{ protocol: 'basic' }, false],
    [{ protocol: 'multi' }, false],
  ])('after a new run with %j is on: %s', (changes, isOn) => {
    const { session, state } = openNetwork();
    openNewRun(session, changes);
    expect(isBeTheNetwork(state().scenario)).toBe(isOn);
    expect(state().scenario.cluster).toMatchObject({ ...changes, clerks: isOn ? 0 : 1 });
    expect(state().toast !== null).toBe('peers' in changes && !isOn);
  });
});

it('the key names the boxes that take a click, in words that hold in every theme', () => {
  const run = openNetwork();
  const readKey = (box) =>
    getText([run.layOut(box).columns.texts.find(({ kind }) => kind === 'key').label]);
  run.click(1);
  expect(readKey(SANDBOX)).toContain('dashed: click to deliver');
  run.click(prepare('1.S1', 'S2')[0]);
  for (const box of [SANDBOX, PRESENTED, PHONE])
    expect(readKey(box)).toContain('dashed or reply: click to deliver');
});
