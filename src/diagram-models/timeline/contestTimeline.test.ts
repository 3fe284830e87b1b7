import { describe, expect, test } from 'vitest';
import { describeMessage } from '../../cluster/presenters';
import { getServerDataAt, getSlotState } from '../../cluster/serverQueries';
import { boxesOverlap } from '../../lib/geometry';
import { formatBallot } from '../../paxos/ballot';
import { formatValue } from '../../paxos/ruleText';
import { getSlotFacts } from '../../protocol-api/historyVariables';
import { getProtocolOf } from '../../protocols/registry';
import { FILTER, layOut, listClicks, openRun } from '../../session/explanation/clicks.testkit';
import { getStatedOrigin } from '../../session/narration/claims/contest.testkit';
import { findFalseMilestoneSentences } from '../../session/narration/claims/milestones.testkit';
import { findFalseSentences, observeRun } from '../../session/narration/claims/outcome.testkit';
import { findOutcome } from '../../session/narration/outcome';
import { getLeaders } from '../../session/narration/requestOutlook';
import { findTarget } from '../../ui/diagrams/timeline/findTarget';
import { layoutTimeline } from '../../ui/diagrams/timeline/layout';
import { getText } from '../../ui/diagrams/timeline/model';
import { playContest } from './contests.testkit';
import { buildFocusedTimeline } from './focusedTimeline';

/** The joined picture in windows of 1280×720 and 1024×768. `e2e/contest.spec.ts` checks the widths. */
const PICTURES = [
  { width: 1234, height: 263, em: 14 },
  { width: 978, height: 263, em: 14 },
];

/** The plot on a phone that is 390 px wide, in em. */
const PHONE_PLOT = { width: 22, height: 18, spacing: 'even', zoom: 1, maxStretch: 4 };

const getMarks = ({ labels }) => labels.filter(({ request }) => request.kind === 'mark');
const getTexts = ({ labels }) => labels.map(({ request }) => getText(request.rows));

/** Each lane must read as the history of its acceptor's state. */
function checkMarks({ session, state }, { notes, contest: { slot } }) {
  const marks = notes.filter(({ mark }) => mark);
  for (let at = Math.ceil(marks[0]?.at.step ?? Infinity); at <= state().eventIndex; at++) {
    const { world } = session.record.snapshotAt(at);
    for (const { address } of world.nodes) {
      const data = getServerDataAt(world, address);
      const drawn = marks.filter((note) => note.lane === address && note.at.step <= at);
      const promise = getProtocolOf(data)
        .getPromises(data)
        .find(([of]) => of === slot || of === null);
      expect(drawn.at(-1)?.ballot, `S${address} at ${at}`).toBe(
        promise && formatBallot(promise[1]),
      );
      const { vote, decided } = getSlotState(data, slot) ?? {};
      const drawnVote = drawn.findLast(({ mark }) => mark.state === 'accepted');
      if (vote)
        expect(getText(drawnVote.lines)).toContain(
          `accepted ${formatBallot(vote.ballot)} ${formatValue(vote.value)}`,
        );
      else if (!decided) expect(drawnVote).toBeUndefined();
    }
  }
  const [choice] = getSlotFacts(state().snapshot.facts, slot).chosen;
  expect(
    marks
      .filter(({ mark }) => mark.isChosen)
      .map(({ lane, ballot }) => `${lane} ${ballot}`)
      .sort(),
  ).toEqual(
    (choice?.acceptors ?? []).map((lane) => `${lane} ${formatBallot(choice.ballot)}`).sort(),
  );
}

/** Each phase 2 must have the reason that its proposer gave. */
function checkReasons({ session, state }, { notes, contest: { slot } }) {
  for (const { ballot, value } of getSlotFacts(state().snapshot.facts, slot).asked) {
    const note = notes.find(
      (one) =>
        one.ballot === formatBallot(ballot) && /no vote|adopts|beats/.test(getText(one.lines)),
    );
    const origin = getStatedOrigin(session.record, note.at.step, slot);
    const reason = origin
      ? `adopts ${formatValue(value)} from ${origin}|^${formatValue(value)} at ${origin} beats`
      : '^no vote reported';
    expect([note.lane, getText(note.lines)]).toEqual([
      ballot.server,
      expect.stringMatching(reason),
    ]);
  }
}

/** A label that names servers must name the right ones, and each message that was dropped or held must have one. */
function checkNamedMessages({ session, state }, { arrows, notes }) {
  const { trace, eventIndex } = state();
  const actions = trace.actions.filter((at) => at <= eventIndex).map(session.record.eventAt);
  const acted = arrows.filter(({ id }) => actions.some(({ wire }) => wire === id));
  const due = acted.map(({ id, category, sent }) => {
    const { from, to } = trace.messages[id - 1];
    const { type } = actions.findLast(({ wire }) => wire === id);
    const word = { drop: 'dropped', hold: 'held', release: 'delayed' }[type];
    return `${sent.step} ${category} S${from} S${to} ${word}`;
  });
  const named = acted
    .filter(({ label }) => label)
    .flatMap(({ fullLabel, sent }) => {
      const [, kind, from, receivers, word] = /^(\w+) (?:\d+\.)?(S\d)→(.*\d) (\w+)/.exec(
        getText([fullLabel]),
      );
      return receivers.split(', ').map((to) => `${sent.step} ${kind} ${from} ${to} ${word}`);
    });
  expect(new Set(named)).toEqual(new Set(due));

  for (const { lines, briefLines = [], ballot } of notes) {
    const [, lower, higher] = /(\S+) < (\S+)/.exec(getText(briefLines)) ?? [];
    if (lower) expect(lower.localeCompare(higher, 'en', { numeric: true })).toBeLessThan(0);
    const [, servers, promised] = /^(.*) rejects? .*promised (\d.*)$/.exec(getText(lines)) ?? [];
    for (const server of servers?.split(', ') ?? []) {
      const replies = trace.messages.filter(
        ({ from, to, sentEventIndex }) =>
          `S${from}` === server && ballot.endsWith(`S${to}`) && sentEventIndex <= eventIndex,
      );
      expect(
        replies
          .flatMap(({ message }) => describeMessage(message).higherBallot ?? [])
          .map(formatBallot),
      ).toContain(promised);
    }
  }
}

/** A ballot is said to have no phase 2 only where its proposer learns the decision, having sent no accept in it. */
function checkAbandonedBallots({ state }, { notes, contest: { slot } }) {
  const { snapshot, trace } = state();
  const asked = getSlotFacts(snapshot.facts, slot).asked.map(({ ballot }) => formatBallot(ballot));
  for (const { lines, lane, at, ballot } of notes) {
    if (!getText(lines).endsWith('no phase 2')) continue;
    expect(asked).not.toContain(ballot);
    expect(trace.marks).toContainEqual(
      expect.objectContaining({ kind: 'decide', seq: slot, server: lane, eventIndex: at.step }),
    );
  }
}

function checkLayout(model, layout) {
  const foldedCount = Number(/(\d+) more ballot/.exec(getTexts(layout).join())?.[1] ?? 0);
  const folded = model.contest.foldable.slice(0, foldedCount);
  const due = model.notes.filter(
    ({ ballot, isSaidOnce, importance }) =>
      ballot && !folded.includes(ballot) && !isSaidOnce && importance !== 'essential',
  );
  const missing = due.filter((note) => !layout.labels.some(({ request }) => request.note === note));
  expect(missing.map(({ lines }) => getText(lines))).toEqual([]);

  const crosses = [
    ...layout.arrows
      .filter(({ arrow }) => arrow.status === 'dropped')
      .map(({ x2, y2 }) => [x2, y2]),
    ...layout.model.notes
      .filter(({ isCrash }) => isCrash)
      .map(({ at, lane }) => [layout.xOf(at.step), layout.lanes.yOf(lane)]),
  ].map(([x, y]) => ({ x: x - 0.32, y: y - 0.32, width: 0.64, height: 0.64 }));
  for (const { box, request } of getMarks(layout)) {
    const others = [...layout.labels.map((label) => label.box), ...crosses].filter(
      (one) => one !== box,
    );
    expect(others.filter((other) => boxesOverlap(box, other))).toEqual([]);
    const corner = { x: box.x + 0.1, y: box.y + 0.1, reach: 0.45 };
    expect(findTarget(layout, corner, () => true)).toEqual({
      kind: 'lane',
      lane: request.note.lane,
      step: request.step,
    });
  }
}

/** If several promises report the adopted vote, the caption and the picture must pick the same one. */
function checkReporter(run, { arrows }) {
  const [, server] = /S(\d)’s promise reported/.exec(run.caption()) ?? [];
  const reports = arrows.filter(({ label }) => label && getText([label]).startsWith('reports'));
  if (server) expect(reports.map(({ from }) => from)).toContain(Number(server));
}

function checkCaption(run) {
  const { captionTopic } = run.state();
  const caption = run.caption();
  const observed = observeRun(run, () => {
    const { protocol, peers } = run.state().scenario.cluster;
    return listClicks(protocol, peers)[0].undisturbedAt;
  });
  if (findOutcome(run.state(), run.session.record))
    expect(findFalseSentences(caption, observed), caption).toEqual([]);
  else expect(findFalseMilestoneSentences(caption, captionTopic, observed), caption).toEqual([]);
}

describe.each([
  ['basic', 80],
  ['multi', 30],
  ['pmmc', 30],
])('a contest in %s', (protocol, seeds) => {
  for (let seed = 0; seed < seeds; seed++)
    test(`is drawn and told truly at every stop: seed ${seed}`, {
      tags: seed < 4 ? [] : ['slow'],
    }, () => {
      let hadMarks = false;
      const { state } = playContest(protocol, seed, (run) => {
        checkCaption(run);
        const model = buildFocusedTimeline(run.source(), { filter: FILTER });
        if (hadMarks) expect(model.contest, 'the picture changes only once').toBeDefined();
        if (!model.contest) return;
        hadMarks = true;
        checkMarks(run, model);
        checkReasons(run, model);
        checkReporter(run, model);
        checkAbandonedBallots(run, model);
        checkNamedMessages(run, model);
        for (const picture of PICTURES) checkLayout(model, layOut(model, run.state(), picture));
      });
      const { asked } = getSlotFacts(state().snapshot.facts, 1);
      // A leader may crash too late to make a difference.
      if (protocol === 'basic' || asked.length > 1) expect(hadMarks).toBe(true);
    });
});

test.each(['basic', 'multi', 'pmmc'])(
  'requests with one ballot each have no marks in %s, even after a restart',
  (protocol) => {
    const run = openRun({ protocol });
    for (const act of [
      run.call,
      () => run.act({ type: 'crash', node: protocol === 'basic' ? 3 : 1 }),
      run.call,
      () => run.act({ type: 'restart', node: protocol === 'basic' ? 3 : 1 }),
    ]) {
      act();
      while (run.goByPhase(1).length > 0) expect(getMarks(run.layout())).toEqual([]);
    }
  },
);

test('ballots that do not fit are folded, but not one that a reason names', () => {
  const run = openRun({});
  const dropAll = () => {
    for (const { id } of run.state().snapshot.world.wires) run.act({ type: 'drop', wire: id });
  };
  run.act({ type: 'call', node: 1, request: { type: 'start', seq: 0, value: 'X' } });
  run.goByPhase(1);
  for (let i = 0; i < 45; i++) {
    dropAll();
    run.goByPhase(1);
  }
  run.goByPhase();
  expect(getTexts(run.layout()), getTexts(run.layout()).join('|')).toEqual(
    expect.arrayContaining(
      [/^\d+ more ballots$/, /^A 1\.S1 X$/, /adopts X from 1\.S1$/, /^A \d+\.S\d X ★$/].map(
        (pattern) => expect.stringMatching(pattern),
      ),
    ),
  );
});

test.each(['multi', 'pmmc'])(
  'an accept that is rejected for want of a promise is not called lower in %s',
  (protocol) => {
    const run = openRun({ protocol, peers: 5 });
    run.call();
    run.goByPhase(1);
    run.act({ type: 'crash', node: getLeaders(run.state().snapshot.world)[0] });
    const uninformed = 1;
    for (let i = 0; i < 2000 && !run.state().snapshot.facts.calls[0].returnedAt; i++) {
      for (const { id, to, from, message } of run.state().snapshot.world.wires)
        if (
          describeMessage(message).category === 'prepare' &&
          (to === uninformed) !== (from === uninformed)
        )
          run.act({ type: 'drop', wire: id });
      run.step();
    }
    const model = buildFocusedTimeline(run.source(), { filter: FILTER });
    const wordings = model.notes.map(({ lines, briefLines = [] }) =>
      getText([...lines, ...briefLines]),
    );
    expect(wordings).toContainEqual(
      expect.stringMatching(/^S1 rejects accept .*not promised yet .*\(not promised\)$/),
    );
  },
);

test('a rival that learns the decision in phase 1 says so, and so does the caption', () => {
  const run = playContest('basic', 1);
  expect(getTexts(run.layout())).toContain('S1 learns the decision: no phase 2');
  expect(run.caption()).toContain('S1 learned the decision before it could propose Y');
});

test('the caption says where a request was chosen after it lost to a direct proposal', () => {
  const run = openRun({});
  run.call();
  run.act({ type: 'call', node: 3, request: { type: 'start', seq: 0, value: 'Y' } });
  run.goByPhase();
  expect(run.caption()).toMatch(/Y won instance 0 at 1\.S3\..* a=x was chosen in instance 1\.$/);
});

test('the caption gives the reason of the ballot that chose before that of a later one', () => {
  expect(playContest('basic', 53).caption()).toMatch(/S4 had to adopt Y from 1\.S3.* Y won/);
});

test('the key explains the rejections that have no note', () => {
  const getKey = (seed) => playContest('basic', seed).layout().model.footnote;
  expect(getKey(68)).toContain('pale red: more rejections');
  expect(getKey(62)).not.toContain('rejections');
});

test('a phone leaves out the promises that votes imply, rather than a ballot that must stay', () => {
  let condensed = 0;
  for (let seed = 0; seed < 8; seed++) {
    const model = buildFocusedTimeline(playContest('basic', seed).source(), { filter: FILTER });
    const layout = layoutTimeline(model, PHONE_PLOT);
    if (!layout.model.footnote.includes('A implies P') || layout.model.firstStep > model.firstStep)
      continue;
    condensed++;
    const drawn = getMarks(layout).map(({ request }) => request.note);
    const missing = model.notes.filter(
      (note) => note.mark && !drawn.includes(note) && !model.contest.foldable.includes(note.ballot),
    );
    for (const { mark, lane, ballot } of missing) {
      expect(mark.state).toBe('promised');
      expect(drawn.some((vote) => vote.lane === lane && vote.ballot === ballot)).toBe(true);
    }
  }
  expect(condensed).toBeGreaterThan(0);
});

test('panning back to the first ballot keeps the marks', () => {
  const run = playContest('basic', 4);
  const listMarks = (lastStep) =>
    buildFocusedTimeline(run.source(), { filter: FILTER, lastStep })
      .notes.filter(({ mark }) => mark)
      .map(({ at }) => at.step);
  const steps = listMarks(undefined);
  expect(steps.length).toBeGreaterThan(6);
  for (const last of steps) expect(listMarks(last)).toEqual(steps.filter((step) => step <= last));
});

test('where Min moves, the message that brought the Done is labelled with it', () => {
  const run = openRun({});
  run.call();
  run.rest();
  run.call(0, 'put', 'y');
  const [, { topic: milestone, caption }] = run.goByPhase(2);
  expect(caption).toContain('Min moves to 1');
  const model = buildFocusedTimeline(run.source(), { filter: FILTER, milestone });
  expect(getTexts(layOut(model, run.state())).join('|')).toMatch(/promise[^|]*Done 0/);
});
