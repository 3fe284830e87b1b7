import { range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { findContest } from '#engine/narration/facts/ballots/contest';
import { findConcurrency } from '#engine/narration/facts/focus/concurrency';
import { getLeaders } from '#engine/snapshot/requestOutlook';
import { getSlotFacts } from '#protocols/api/historyVariables';
import { describeMessage } from '#protocols/registry/presenters';
import { getProtocolOf } from '#protocols/registry/protocols';
import { getServerDataAt } from '#protocols/registry/serverQueries';
import { compareBallots, formatBallot } from '#protocols/shared/ballot';
import { formatValue } from '#protocols/shared/ruleText';
import { getStatedOrigin } from '#testing/claims/contest.testkit';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { scaleCount } from '#testing/lib/scale.testkit';
import { playContest } from '#testing/web/diagrams/contests.testkit';
import { buildSandboxTimeline } from '#testing/web/diagrams/sandboxPicture.testkit';
import { foldColumns } from '../../layout/columns/foldColumns.ts';
import { layoutTimeline } from '../../layout/layout.ts';
import { placeTokens } from '../../layout/placeTokens.ts';
import { getText } from '../../types/marks.ts';
import { checkCaption, checkLayouts, PHONE_PLOT } from './columnChecks.testkit.ts';
import { buildBallotsTimeline } from './columnTimeline.ts';
import { checkBallots } from './columnTruth.testkit.ts';

const getPhase = ({ heading }) => heading[0]?.[0].text;
const getFooter = ({ footer = [] }) => getText([footer]);
const hasMajority = (column) => /^(majority|S\d is leader)$/.test(getFooter(column));
const getEventOf = ({ message, own }, trace) =>
  own?.step ?? trace.messages[message.id - 1].endEventIndex;

function getPromised({ world }, server, slot) {
  const data = getServerDataAt(world, server);
  const promises = getProtocolOf(data).getPromises(data);
  return promises.find(([of]) => of === slot || of === null)?.[1];
}

/** Each mark must be what the acceptor's replayed state says, and each lane must read in its true order. */
function checkMarks({ session: { record }, state }, columns, slot) {
  const { trace, snapshot } = state();
  const { ballots } = getSlotFacts(snapshot.facts, slot);
  for (const { address } of snapshot.world.nodes) {
    const marks = columns.flatMap((column) =>
      column.marks
        .filter(({ lane }) => lane === address)
        .map((mark) => ({ ...mark, ballot: column.group, column })),
    );
    expect(new Set(marks.map(({ column }) => column)).size, 'one mark per lane').toBe(marks.length);
    const votes = marks.filter(({ kind }) => kind === 'accepted');
    expect(votes.map(({ ballot, label }) => `${ballot} ${getText([label])}`).sort()).toEqual(
      ballots
        .filter(({ acceptors }) => acceptors.includes(address))
        .map(({ ballot, value }) => `${formatBallot(ballot)} ${formatValue(value)}`)
        .sort(),
    );
    const changes = [];
    for (const mark of marks.filter(({ kind }) =>
      ['promised', 'accepted', 'rejected'].includes(kind),
    )) {
      const at = getEventOf(mark, trace);
      const [before, after] = [at - 1, at].map((one) =>
        getPromised(record.snapshotAt(one), address, slot),
      );
      if (mark.kind === 'promised')
        expect(formatBallot(after), `S${address} at ${at}`).toBe(mark.ballot);
      // A prepare is also rejected if it arrives after its own accept.
      const hasPromisedIt = formatBallot(before ?? null) === mark.ballot;
      if (mark.kind === 'rejected' && (getPhase(mark.column) === 'accept' || !hasPromisedIt))
        expect(formatBallot(after ?? null)).not.toBe(mark.ballot);
      if (mark.kind === 'accepted' || (mark.kind === 'promised' && before !== after))
        changes.push(at);
    }
    expect(changes, `the order on S${address}`).toEqual(changes.toSorted((a, b) => a - b));
    for (const { message } of marks.filter(({ kind }) => kind === 'lost'))
      expect(trace.messages[message.id - 1]).toMatchObject({ to: address, fate: 'dropped' });
  }
}

function checkFooters({ state, session }, columns, slot) {
  const { snapshot } = state();
  const { chosen, asked } = getSlotFacts(snapshot.facts, slot);
  /** A PMMC leader may be preempted in the very step in which it gets its majority. */
  function getMajorityFooter({ group, tally }) {
    const server = Number(group.split('.S')[1]);
    const { world } = session.record.snapshotAt(tally.steps[tally.majority - 1]);
    return getLeaders(world).includes(server) ? `S${server} is leader` : 'majority';
  }
  const stars = columns.filter((column) => getFooter(column).startsWith('★'));
  expect(stars.map(({ group }) => group).sort()).toEqual(
    chosen.map(({ ballot }) => formatBallot(ballot)).sort(),
  );
  expect(stars.map((column) => getFooter(column).split(':')[0])).toEqual(
    chosen.map((_, i) => (i === 0 ? '★ chosen' : '★ chosen again')),
  );
  if (chosen[0]) expect(stars[0].group).toBe(formatBallot(chosen[0].ballot));
  for (const [i, column] of columns.entries()) {
    const footer = getFooter(column);
    const soFar = columns
      .slice(0, i + 1)
      .filter((one) => one.group === column.group && getPhase(one) === getPhase(column));
    const counted = soFar
      .flatMap(({ marks }) => marks)
      .filter(({ kind, reply }) => kind === 'accepted' || (kind === 'promised' && !reply));
    const servers = snapshot.world.nodes.length;
    if (footer.startsWith('needs'))
      expect(footer).toBe(`needs ${Math.floor(servers / 2) + 1 - counted.length} more`);
    if (/^\d of/.test(footer)) expect(footer).toBe(`${counted.length} of ${servers}`);
    if (hasMajority(column)) {
      expect(counted.length).toBe(Math.floor(servers / 2) + 1);
      expect(footer).toBe(getMajorityFooter(column));
    }
    const [, round, server] = /^(\d+)\.S(\d) is higher$/.exec(footer) ?? [];
    if (round) {
      const [ownRound, ownServer] = column.group.split('.S').map(Number);
      const higher = { round: Number(round), server: Number(server) };
      expect(compareBallots(higher, { round: ownRound, server: ownServer })).toBeGreaterThan(0);
      expect(column.marks.map(({ kind }) => kind)).toContain('rejected');
    }
  }
  // A proposer that has begun phase 2 had a majority.
  for (const { ballot } of asked) {
    const prepares = columns.filter(
      (one) => one.group === formatBallot(ballot) && getPhase(one) === 'prepare',
    );
    if (prepares.length > 0) expect(prepares.some(hasMajority)).toBe(true);
  }
}

/** An accept is headed "adopts" exactly if its proposer gave an earlier vote as its reason, and a counted promise shows that vote. */
function checkOrigins({ session, state }, columns, slot) {
  for (const { ballot, value } of getSlotFacts(state().snapshot.facts, slot).asked) {
    const own = columns.filter(({ group }) => group === formatBallot(ballot));
    const accept = own.find((one) => getPhase(one) === 'accept');
    const origin = getStatedOrigin(session.record, accept.firstStep, slot);
    expect(getText([accept.heading[1]]).startsWith('adopts')).toBe(origin !== null);
    const reports = own
      .flatMap(({ marks }) => marks)
      .filter(({ kind, reply }) => kind === 'promised' && !reply);
    if (origin)
      expect(reports.map(({ label }) => getText([label]))).toContain(
        `has ${formatValue(value)} ${origin}`,
      );
  }
}

describe.each([
  ['basic', 80],
  ['multi', 30],
  ['pmmc', 30],
])('a contest in %s', (protocol, seeds) => {
  for (const seed of range(scaleCount(seeds)))
    test(`is drawn and told truly at every stop: seed ${seed}`, {
      tags: protocol === 'basic' && seed < 1 ? [] : ['slow'],
    }, () => {
      const slot = protocol === 'basic' ? 0 : 1;
      let wasOffered = false;
      let earlierKeys = [];
      const { state } = playContest(protocol, seed, (run) => {
        checkCaption(run);
        wasOffered ||= run.offer() === 'ballots';
        const model = buildBallotsTimeline(run.source(), slot);
        const columns = model.columns?.columns ?? [];
        const keys = columns.map(({ key }) => key);
        expect(keys.slice(0, earlierKeys.length), 'earlier columns stay').toEqual(earlierKeys);
        earlierKeys = keys;
        checkMarks(run, columns, slot);
        checkBallots(run.source(), slot);
        checkFooters(run, columns, slot);
        checkOrigins(run, columns, slot);
        checkLayouts(model, run.session);
      });
      const proposers = state().trace.slotEvents.filter(
        ({ kind, isRedundant }) => kind === 'proposal' && (protocol === 'basic' || !isRedundant),
      );
      const hasRivals =
        new Set(proposers.filter((one) => one.slot === slot).map(({ server }) => server)).size > 1;
      expect(wasOffered && !hasRivals, 'Ballots is offered without a rival').toBe(false);
      if (protocol === 'basic') expect(wasOffered).toBe(hasRivals);
    });
});

const start = (run, node, value, seq = 0) =>
  run.act({ type: 'call', node, request: { type: 'start', seq, value } });
const listNames = (layout) => layout.columns.columns.map(({ column }) => column.name);

function dropAll(run) {
  for (const { id } of run.state().snapshot.world.wires) run.act({ type: 'drop', wire: id });
}

test('a race shows which rejection ended a ballot, and the caption names it', () => {
  const run = openRun({});
  start(run, 1, 'X');
  start(run, 3, 'Y');
  const captions = run.goByPhase().map(({ caption }) => caption);
  expect(listNames(run.layout('ballots'))).toEqual([
    'prepare 1.S1, wants X, majority',
    'prepare 1.S3, wants Y, majority',
    'accept 1.S1, own X, 1.S3 is higher',
    'accept 1.S3, own Y, ★ chosen',
    'decided Y',
  ]);
  expect(captions).toContainEqual(expect.stringMatching(/rejects? accept 1\.S1/));
  expect(captions.at(-1)).toMatch(/^Y was chosen.* 1\.S3 preempted 1\.S1 .* X/);
});

test('the reply to a late accept travels back to its proposer', () => {
  const { session, state } = createTestSession(loadBundled('bugs/no-promise-check'));
  session.lesson.goToSlide(3);
  const futureTrace = state().trace;
  session.lesson.goToSlide(2);
  const source = {
    ...state(),
    futureTrace,
    records: session.record,
    vocabulary: state().preferences.words,
  };
  const layout = layoutTimeline(buildBallotsTimeline(source, 0), { ...PHONE_PLOT, width: 70 });
  const late = layout.columns.columns.find(({ column }) => column.isLate);
  const tokens = placeTokens(layout, null).tokens.filter(({ x1 }) => x1 === late.x);
  expect(tokens.map(({ journey }) => journey.category)).toEqual(['accepted']);
  expect(tokens[0].y2).toBeLessThan(tokens[0].y1);
});

test.each([
  ['keep-own-value', ['S3 ⚠ sends B should adopt A']],
  ['ignore-P1B', ['S3 ⚠ sends no-op should adopt A']],
  ['wish-beats-accepted', ['S2 ⚠ sends d should adopt c']],
  ['amnesia-vote', ['S2 ⚠ forgot A should keep it']],
  ['multi-amnesia-vote', ['S2 ⚠ forgot A should keep it']],
  ['no-promise-check', ['S2 ⚠ accepted should reject']],
  ['lower-ballot-accepted', ['S2 ⚠ accepted should reject']],
  ['scout-needs-one', ['S2 ⚠ 1 promise should await 2']],
])('with the bug %s, only the server of the lapse is blamed', (id, expected) => {
  const { session, state } = createTestSession(loadBundled(`bugs/${id}`));
  session.lesson.goToSlide(state().lesson.slides - 1);
  const source = { ...state(), records: session.record, vocabulary: state().preferences.words };
  const slot = state().snapshot.protocol === 'basic' ? 0 : 1;
  const { columns } = buildBallotsTimeline(source, slot, { isWholeStory: true }).columns;
  const blamed = columns.flatMap(({ marks }) => marks).filter(({ brokenRule }) => brokenRule);
  expect(blamed.map(({ lane, fullLabel }) => `S${lane} ${getText(fullLabel)}`)).toEqual(expected);
});

test('a rejection that stands before the promise which caused it names that ballot', () => {
  const run = openRun({});
  start(run, 1, 'X');
  start(run, 3, 'Y');
  run.goByPhase();
  const [prepare] = buildBallotsTimeline(run.source(), 0).columns.columns;
  expect(prepare.marks.map(({ label }) => getText([label]))).toEqual([
    'promised',
    'promised',
    'rejected: saw 1.S3',
  ]);
});

test('a message to a crashed server is drawn while a restart could still let it arrive', {
  tags: ['slow'],
}, () => {
  const run = openRun({});
  start(run, 1, 'X');
  run.act({ type: 'crash', node: 3 });
  const findMark = () =>
    buildBallotsTimeline(run.source(), 0).columns.columns[0].marks.find(({ lane }) => lane === 3);
  expect(findMark().kind).toBe('pending');
  run.goByPhase();
  expect(findMark()).toBeUndefined();
});

test('a brief prepare says what it wants only if no accept shows that value', {
  tags: ['slow'],
}, () => {
  const run = openRun({});
  start(run, 1, 'X');
  run.goByPhase(2);
  run.act({ type: 'crash', node: 1 });
  start(run, 3, 'Y');
  run.goByPhase();
  const { columns } = buildBallotsTimeline(run.source(), 0).columns;
  const prepares = columns.filter((column) => getPhase(column) === 'prepare');
  expect(prepares.map(({ brief }) => getText(brief.heading))).toEqual([
    'prepare 1.S1',
    'prepare 1.S3 wants Y',
  ]);
});

test('a fold shows which servers decide in it', () => {
  const run = openRun({});
  start(run, 1, 'X');
  run.act({ type: 'crash', node: 3 });
  run.goByPhase();
  const model = buildBallotsTimeline(run.source(), 0);
  const { columns, lanes } = layoutTimeline(
    { ...model, columns: { ...model.columns, pannedBy: 1 } },
    { width: 60, height: 20, zoom: 1, maxStretch: 1, spacing: 'even' },
  );
  const checks = columns.folds[0].texts.filter(({ label }) => getText([label]) === '✓ X');
  expect(checks.map(({ box }) => box.y + box.height / 2)).toEqual(
    [1, 2].map((lane) => expect.closeTo(lanes.yOf(lane))),
  );
});

test('a rejection that is in flight or lost does not look like one that has arrived', () => {
  const run = openRun({});
  start(run, 1, 'X');
  start(run, 3, 'Y');
  const findRejection = () =>
    run
      .state()
      .snapshot.world.wires.find(
        ({ message, from, to }) =>
          from === 2 && to === 1 && describeMessage(message).category === 'reject',
      );
  const getMark = () =>
    buildBallotsTimeline(run.source(), 0)
      .columns.columns.flatMap(({ marks }) => marks)
      .find(({ kind, lane }) => kind === 'rejected' && lane === 2);
  for (let i = 0; i < 50 && !findRejection(); i++) run.step();
  expect(getMark().reply).toBe('inFlight');
  run.act({ type: 'drop', wire: findRejection().id });
  expect(getMark().reply).toBe('lost');
});

test('one proposer’s retry stays as arrows', () => {
  const run = openRun({});
  start(run, 1, 'X');
  dropAll(run);
  while (run.goByPhase(1).length > 0) expect(run.offer()).toBeNull();
  expect(listNames(run.layout('ballots')).slice(0, 2)).toEqual([
    'prepare 1.S1, wants X, 1 of 3',
    'prepare 2.S1, wants X, majority',
  ]);
});

test('ballots that do not fit are folded, but not the one that chose or the one whose vote it adopted', {
  tags: ['slow'],
}, () => {
  const run = openRun({});
  start(run, 1, 'X');
  run.goByPhase(1);
  for (let i = 0; i < 15; i++) {
    dropAll(run);
    run.goByPhase(1);
  }
  run.goByPhase();
  const layout = run.layout('ballots');
  expect(layout.columns.folds.map(({ rows }) => rows.join(' '))).toEqual([
    expect.stringMatching(/^\d+ failed tries$/),
  ]);
  expect(listNames(layout)).toEqual(
    expect.arrayContaining([
      'accept 1.S1, own X, 1 of 3',
      expect.stringMatching(/adopts X, ★ chosen$/),
    ]),
  );
});

test('a crowded picture folds an old ballot’s prepare before its votes', () => {
  const run = openRun({});
  for (const [node, value] of [
    [1, 'X'],
    [2, 'Y'],
    [3, 'Z'],
  ]) {
    start(run, node, value);
    run.goByPhase(1);
    dropAll(run);
  }
  const model = run.model('ballots');
  const kept = model.columns.columns.map((column) => ({ ...column, importance: undefined }));
  const widths = kept.map(() => 5);
  const room = { widths, foldWidth: 2, width: 5 * kept.length - 1, isNarrow: false };
  const [fold, next] = foldColumns({ ...model.columns, columns: kept }, room);
  expect(fold).toMatchObject({ first: 0, last: 0, fold: { count: 0 } });
  expect(kept[next.first].name).toMatch(/^accept 1\.S1/);
});

test('messages that arrive after the choice do not fold the column that chose', {
  tags: ['slow'],
}, () => {
  const run = openRun({ protocol: 'pmmc' });
  run.call();
  run.goByPhase(1);
  const [leader] = getLeaders(run.state().snapshot.world);
  for (const { id } of run.state().snapshot.world.wires) run.act({ type: 'hold', wire: id });
  run.act({ type: 'pause', node: leader });
  run.goByPhase();
  run.act({ type: 'resume', node: leader });
  for (const { id } of run.state().snapshot.world.held) run.act({ type: 'release', wire: id });
  run.goByPhase();
  const layout = run.layout('ballots');
  expect(layout.columns.folds).not.toEqual([]);
  expect(listNames(layout)).toContain('accept 1.S2, from client a=x, ★ chosen');
});

test.each(['basic', 'multi', 'pmmc'])(
  'a server that was cut off learns the decision after the network is healed in %s',
  { tags: ['slow'] },
  (protocol) => {
    const run = openRun({ protocol });
    run.call();
    run.goByPhase(1);
    const [proposer = 1] = getLeaders(run.state().snapshot.world);
    const cutOff = proposer === 2 ? 3 : 2;
    const others = [1, 2, 3].filter((server) => server !== cutOff);
    run.act({ type: 'partition', groups: [others, [cutOff]] });
    run.goByPhase();
    run.act({ type: 'heal' });
    run.goByPhase();
    const { columns } = buildBallotsTimeline(run.source(), protocol === 'basic' ? 0 : 1).columns;
    const healedAt = columns.findIndex(({ name }) => /healed/.test(name));
    const learnedAt = columns.findIndex(({ marks }) =>
      marks.some(({ kind, lane }) => kind === 'learned' && lane === cutOff),
    );
    expect(healedAt).toBeGreaterThan(0);
    expect(learnedAt).toBeGreaterThan(healedAt);
  },
);

test('on a phone, panning reaches every column', () => {
  const run = playContest('basic', 4);
  const { columns } = run.model('ballots').columns;
  const seen = new Set();
  let pannedBy = 0;
  for (let clicks = 0; clicks <= columns.length && pannedBy !== undefined; clicks++) {
    const layout = layoutTimeline(buildBallotsTimeline(run.source(), 0, { pannedBy }), PHONE_PLOT);
    for (const { column } of layout.columns.columns) seen.add(column.key);
    pannedBy = layout.columns.folds.findLast(({ direction }) => direction < 0)?.pannedBy;
  }
  expect(columns.length).toBeGreaterThan(4);
  expect(seen).toEqual(new Set(columns.map(({ key }) => key)));
});

test.each(['multi', 'pmmc'])(
  'an accept that is rejected for want of a promise is not called lower in %s',
  { tags: ['slow'] },
  (protocol) => {
    const run = openRun({ protocol, peers: 5 });
    run.call();
    run.goByPhase(1);
    run.act({ type: 'crash', node: getLeaders(run.state().snapshot.world)[0] });
    const uninformed = 1;
    const footers = new Set();
    let wasRejected = false;
    for (let i = 0; i < 2000 && !run.state().snapshot.facts.calls[0].returnedAt; i++) {
      for (const { id, to, from, message } of run.state().snapshot.world.wires)
        if (
          describeMessage(message).category === 'prepare' &&
          (to === uninformed) !== (from === uninformed)
        )
          run.act({ type: 'drop', wire: id });
      run.step();
      const accept = buildBallotsTimeline(run.source(), 1).columns.columns.findLast(
        (one) => getPhase(one) === 'accept',
      );
      footers.add(getFooter(accept));
      wasRejected ||= accept.marks.some(
        ({ kind, lane, label }) =>
          kind === 'rejected' &&
          lane === uninformed &&
          label[0].text === 'rejected: missed phase 1',
      );
    }
    expect(wasRejected).toBe(true);
    expect([...footers].filter((footer) => footer.endsWith('is higher'))).toEqual([]);
  },
);

test('Ballots stays on the contest when the losing request takes another instance, and the caption says where', () => {
  const run = openRun({});
  run.call();
  start(run, 3, 'Y');
  run.goByPhase();
  expect(findConcurrency(run.state()).contestedSlot).toBe(0);
  expect(run.caption()).toMatch(/^a=x lost instance 0 to Y.* instance 1/);
});

function deliver(run, category, from, to) {
  const { id } = run
    .state()
    .snapshot.world.wires.find(
      (one) =>
        one.from === from && one.to === to && describeMessage(one.message).category === category,
    );
  run.act({ type: 'deliver', wire: id });
}

function runPhase1(run, proposer, acceptor, value) {
  start(run, proposer, value);
  deliver(run, 'prepare', proposer, acceptor);
  deliver(run, 'promise', acceptor, proposer);
}

test('a deciding vote gets a late column if a later ballot has begun before it', () => {
  function listLateColumns(hasChosen) {
    const run = openRun({});
    runPhase1(run, 1, 2, 'X');
    runPhase1(run, 2, 1, 'Y');
    if (hasChosen) deliver(run, 'accept', 2, 1);
    deliver(run, 'accept', 1, 3);
    const { columns } = buildBallotsTimeline(run.source(), 0).columns;
    return columns.map(({ name }) => name).filter((name) => name.includes('late'));
  }
  expect(listLateColumns(false)).toEqual(['accept 1.S1, late X, ★ chosen: S1 S3']);
  expect(listLateColumns(true)).toEqual(['accept 1.S1, late X, ★ again: S1 S3']);
});

test('the outcome tells an adoption before the choice that followed it', () => {
  const run = openRun({});
  runPhase1(run, 1, 2, 'X');
  runPhase1(run, 2, 1, 'Y');
  deliver(run, 'accept', 1, 3);
  run.rest();
  expect(run.caption()).toMatch(/S2.* adopt X from S1.* X is chosen/);
  checkCaption(run);
});

test('an outcome with many losers tells the adoption', () => {
  const run = openRun({ peers: 5 });
  function gatherPromises(proposer, value, others) {
    start(run, proposer, value);
    for (const other of others) {
      deliver(run, 'prepare', proposer, other);
      deliver(run, 'promise', other, proposer);
    }
  }
  start(run, 1, 'V');
  start(run, 2, 'W');
  gatherPromises(3, 'X', [1, 2]);
  gatherPromises(5, 'Y', [3, 4]);
  for (const acceptor of [1, 2]) deliver(run, 'accept', 3, acceptor);
  run.rest();
  expect(run.caption()).toMatch(/S5.* adopt X from S3/);
});

test('a retry competes only until a majority knows the decision', () => {
  function isThirdRival(doesMajorityKnow) {
    const run = openRun({});
    start(run, 3, 'Y');
    dropAll(run);
    runPhase1(run, 1, 2, 'X');
    deliver(run, 'accept', 1, 2);
    deliver(run, 'accepted', 2, 1);
    if (doesMajorityKnow) deliver(run, 'decided', 1, 2);
    run.act({ type: 'fire', node: 3, timer: 'retry 0' });
    return findContest(run.source(), 0, 3) !== null;
  }
  expect(isThirdRival(false)).toBe(true);
  expect(isThirdRival(true)).toBe(false);
});

const listBallotColumns = (run) => run.model('ballots').columns.columns;

test('one rejection does not defeat a phase that goes on to get its majority', () => {
  const run = openRun({ peers: 3 });
  run.act({ type: 'call', node: 1, request: { type: 'start', seq: 0, value: 'X' } });
  run.act({ type: 'call', node: 3, request: { type: 'start', seq: 0, value: 'Y' } });
  function deliver(from, to) {
    const { id } = run
      .state()
      .snapshot.world.wires.findLast((one) => one.from === from && one.to === to);
    run.act({ type: 'deliver', wire: id });
    return getFooter(listBallotColumns(run)[0]);
  }
  expect(deliver(1, 3)).toBe('needs 1 more');
  expect(deliver(3, 1)).toBe('needs 1 more');
  expect(deliver(1, 2)).toBe('needs 1 more');
  expect(deliver(2, 1)).toBe('majority');
});

test('a partition and its new leader are named, and a request to both leaders is no retry', {
  tags: ['slow'],
}, () => {
  const run = openRun({ protocol: 'multi', peers: 3, hasFreeChecks: true });
  run.act({ type: 'partition', groups: [[2], [1, 3]] });
  run.rest();
  run.call();
  run.rest();
  expect(
    listBallotColumns(run)
      .slice(0, 4)
      .map(({ name }) => name),
  ).toEqual([
    expect.stringMatching(/^Network: partition/),
    'prepare 1.S3, all slots, S3 is leader',
    expect.stringMatching(/^accept 1.S2, new a=x/),
    'accept 1.S3, from client a=x, ★ chosen',
  ]);
});

test.each(['basic', 'multi', 'pmmc'])('a single server in %s shows its decision', (protocol) => {
  const run = openRun({ protocol, peers: 1 });
  run.call();
  run.rest();
  expect(listBallotColumns(run).map(({ key }) => key)).toContainEqual(
    expect.stringMatching(/^decided/),
  );
});

test('a footer that names the voters stays within the plot', () => {
  const { session, state } = createTestSession(loadBundled('bugs/no-promise-check'));
  session.playback.goToEnd();
  for (const at of range(state().eventIndex + 1)) {
    session.playback.seek(at);
    checkLayouts(buildSandboxTimeline(session, 'ballots'), session);
  }
});
