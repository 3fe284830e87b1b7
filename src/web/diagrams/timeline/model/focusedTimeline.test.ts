import { describe, expect, test, vi } from 'vitest';
import { explainRun } from '#engine/narration/facts/explainRun';
import { findConcurrency } from '#engine/narration/facts/focus/concurrency';
import { resolveSlideHighlight } from '#engine/narration/facts/focus/slideHighlight';
import {
  createExperimentScenario,
  getExperiments,
  playExperiment,
} from '#engine/session/experiments/experiments';
import { createSandboxScenario, openNewRun } from '#engine/session/sandbox/newRun';
import { resolveCaption } from '#engine/session/views/caption';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { formatAddress } from '#simulator/address';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { measurePlot } from '../layout/geometry/geometry.ts';
import { layoutTimeline } from '../layout/layout.ts';
import { getText } from '../types/marks.ts';
import { buildBallotsTimeline, buildInstancesTimeline } from './columns/columnTimeline.ts';
import { buildFocusedTimeline, ROUND_OPTIONS } from './focusedTimeline.ts';

const filter = { slot: null, showsRoutine: false, showsPolls: false };
/** The panel in a window of 1280×720. */
const PANEL = { width: 700, height: 240, em: 13 };

function open(protocol, peers = 3) {
  const { session, frames, state } = createTestSession(createSandboxScenario());
  openNewRun(session, { protocol, peers });
  const source = () => ({
    ...state(),
    records: session.record,
    vocabulary: state().preferences.words,
  });
  const model = (options = {}) => buildFocusedTimeline(source(), { filter, ...options });
  const act = (event) => session.actions.perform(event, '');
  const inFlight = (kind) =>
    state().snapshot.world.wires.filter(({ message }) => message.kind === kind);
  function rest() {
    session.playback.setSpeed(1);
    session.playback.autoplay();
    for (let i = 0; i < 1000 && state().playing; i++) frames(1);
  }
  return {
    session,
    state,
    source,
    model,
    act,
    rest,
    put(value = 'x') {
      const servers = state().snapshot.world.nodes.map(({ address }) => address);
      const call = { op: 'put', key: 'a', value, servers };
      act({ type: 'call', node: 101, request: { type: 'call', call } });
    },
    dropNext(kind, count = Infinity) {
      for (let i = 0; i < 200 && inFlight(kind).length === 0; i++) session.playback.step();
      for (const { id } of inFlight(kind).slice(0, count)) act({ type: 'drop', wire: id });
    },
    experiment(title) {
      const experiment = getExperiments(protocol).find((one) => one.title === title);
      playExperiment(session, createExperimentScenario(experiment, { protocol, peers, clerks: 1 }));
      rest();
      const { point, slide } = state().lesson;
      return { slide: { point, at: session.record.getSlideEventIndex(slide) } };
    },
    strong: (options) =>
      model(options)
        .arrows.filter(({ focus }) => focus !== 'past')
        .map(
          ({ category, from, to, status }) =>
            `${category} ${formatAddress(from)}>${formatAddress(to)}${status === 'dropped' ? ' lost' : ''}`,
        )
        .join(', '),
    labels(options) {
      const drawn = model(options);
      const { fontSize, plotWidth: width } = measurePlot(PANEL, drawn.lanes, 'compact');
      const room = { width, height: PANEL.height / fontSize, zoom: 1, maxStretch: 4 };
      return layoutTimeline(drawn, { ...room, spacing: 'even' })
        .labels.map(({ request }) => request)
        .sort((a, b) => a.step - b.step)
        .map(({ rows }) => getText(rows))
        .join(' | ');
    },
  };
}

describe('a Put', () => {
  test('has one label for each phase, with three servers and with five', { tags: ['slow'] }, () => {
    const labels = PROTOCOL_NAMES.flatMap((protocol) =>
      [3, 5].map((peers) => {
        const run = open(protocol, peers);
        run.put();
        run.rest();
        return run.labels();
      }),
    );
    expect(labels).toMatchInlineSnapshot(`
      [
        "request a=x | prepare 1.S1 | promise | ★ chosen by S1, S2 | accept a=x | accepted | decided | reply ok",
        "request a=x | prepare 1.S1 | promise | ★ chosen by S1, S2, S3 | accept a=x | accepted | decided | reply ok",
        "leader 1.S2 | request a=x | ★ chosen by S1, S2 | accept 1.S2 a=x slot 1 | accepted | reply ok | heartbeat decided ≤ 1",
        "leader 1.S2 | request a=x | ★ chosen by S1, S2, S3 | accept a=x | accepted | reply ok | heartbeat decided ≤ 1",
        "leader 0.S3 | request a=x | ★ chosen by S1, S3 | accept 0.S3 a=x slot 1 | accepted | decided | reply ok",
        "leader 0.S5 | request a=x | accept 0.S5 a=x slot 1 | ★ chosen by S1, S2, S5 | accepted | decided | reply ok",
      ]
    `);
  });

  test('leaves the replies after the majority pale, but not the user’s drop', () => {
    const run = open('basic');
    run.put();
    run.dropNext('accept', 1);
    run.rest();
    expect(run.strong()).toMatchInlineSnapshot(
      `"request C1>S1, prepare S1>S2, prepare S1>S3, promise S2>S1, accept S1>S2 lost, accept S1>S3, accepted S3>S1, decided S1>S2, decided S1>S3, reply S1>C1"`,
    );
  });

  test('keeps the loss and the timeout that made it try again', { tags: ['slow'] }, () => {
    const cases = [
      ['basic', 'request'],
      ['basic', 'accept'],
      ['basic', 'reply'],
      ['multi', 'p2a'],
      ['pmmc', 'p2a'],
    ];
    const pictures = cases.map(([protocol, kind]) => {
      const run = open(protocol);
      run.put();
      run.dropNext(kind);
      run.rest();
      return [run.strong(), run.labels()];
    });
    expect(pictures).toMatchInlineSnapshot(`
      [
        [
          "request C1>S1 lost, request C1>S2, prepare S2>S1, prepare S2>S3, promise S1>S2, accept S2>S1, accept S2>S3, accepted S1>S2, decided S2>S1, decided S2>S3, reply S2>C1",
          "request dropped | request a=x | timed out | retry a=x | prepare | promise | ★ chosen by S1, S2 | accept a=x | accepted | decided | reply ok",
        ],
        [
          "request C1>S1, accept S1>S2 lost, accept S1>S3 lost, prepare S1>S2, prepare S1>S3, promise S2>S1, accept S1>S2, accept S1>S3, accepted S2>S1, reply S1>C1",
          "request a=x | accept dropped | accept dropped | accept 1.S1 a=x | timed out | prepare 2.S1 | promise | ★ chosen by S1, S2 | accept 2.S1 a=x | accepted | reply ok",
        ],
        [
          "request C1>S1, prepare S1>S2, prepare S1>S3, promise S2>S1, accept S1>S2, accept S1>S3, accepted S2>S1, decided S1>S2, decided S1>S3, reply S1>C1 lost, request C1>S2, reply S2>C1",
          "request a=x | prepare 1.S1 | promise | ★ chosen by S1, S2 | accept a=x | accepted | decided | reply dropped | timed out | retry a=x | already applied | reply ok",
        ],
        [
          "request C1>S2, accept S2>S1 lost, accept S2>S3 lost, accept S2>S1, accept S2>S3, accepted S1>S2, reply S2>C1, heartbeat S2>S1, heartbeat S2>S3",
          "leader 1.S2 | request a=x | accept dropped | accept 1.S2 a=x slot 1 | accept dropped | accept 1.S2 a=x | ★ chosen by S1, S2 | accepted | reply ok | heartbeat decided ≤ 1",
        ],
        [
          "request C1>S3, accept S3>S1 lost, accept S3>S2 lost, accept S3>S1, accept S3>S2, accepted S1>S3, decided S3>S1, decided S3>S2, reply S3>C1",
          "leader 0.S3 | request a=x | accept dropped | accept 0.S3 a=x slot 1 | accept dropped | timed out | accept 0.S3 a=x | ★ chosen by S1, S3 | accepted | decided | reply ok",
        ],
      ]
    `);
  });

  test.each(PROTOCOL_NAMES)(
    'in %s, each step labels its message and draws all in flight',
    { tags: ['slow'] },
    (protocol) => {
      const run = open(protocol, 5);
      run.put();
      while (run.state().snapshot.facts.calls[0].returnedAt === null) {
        run.session.playback.step();
        const { arrows } = run.model({ isStepping: true });
        const { eventIndex, snapshot } = run.state();
        const { wire } = run.session.record.eventAt(eventIndex);
        if (wire) expect(arrows.find(({ id }) => id === wire)?.focus).toBe('pointed');
        const inFlight = snapshot.world.wires.filter(
          ({ message }) => !/ack|heartbeat|p[io]ng|progress/.test(message.kind),
        );
        expect(arrows.map(({ id }) => id)).toEqual(
          expect.arrayContaining(inFlight.map(({ id }) => id)),
        );
      }
    },
  );

  test.each(PROTOCOL_NAMES)(
    'in %s, it keeps the focus while the cluster idles',
    { tags: ['slow'] },
    (protocol) => {
      const run = open(protocol);
      run.put();
      run.rest();
      const focus = explainRun(run.source()).messages;
      for (let i = 0; i < 400; i++) run.session.playback.step();
      expect(explainRun(run.source()).messages).toEqual(focus);
    },
  );

  test('a reply from a lone server comes with the round that had a majority', () => {
    const run = open('basic');
    run.put();
    run.dropNext('reply');
    for (const node of [1, 3]) run.act({ type: 'crash', node });
    run.rest();
    expect(run.strong()).toMatch(/accepted S2>S1, .*request C1>S2, reply S2>C1$/);
  });

  test('without a majority, its latest round has the focus', { tags: ['slow'] }, () => {
    const run = open('basic', 5);
    for (const node of [3, 4, 5]) run.act({ type: 'crash', node });
    run.put();
    for (let i = 0; i < 600; i++) run.session.playback.step();
    expect(run.strong()).toMatchInlineSnapshot(`"prepare S2>S1, promise S1>S2"`);
  });
});

test('an election has the focus before the first request, and after a leader crashes', () => {
  const run = open('multi');
  expect(run.labels()).toMatchInlineSnapshot(`"timed out | prepare 1.S2 | leader 1.S2 | promise"`);
  run.put();
  run.rest();
  run.act({ type: 'crash', node: 2 });
  run.rest();
  expect(run.labels()).toMatchInlineSnapshot(
    `"crashed | timed out | prepare 1.S3 | leader 1.S3 | promise decided slot 1"`,
  );
});

test('without a slide, a race has its rejected round and a hole the round that filled it', {
  tags: ['slow'],
}, () => {
  const labels = PROTOCOL_NAMES.flatMap((protocol) =>
    ['Race two proposers', 'Make a hole'].map((title) => {
      const run = open(protocol);
      run.experiment(title);
      // The race without a leader goes on to the loser's next instance.
      if (protocol === 'basic' && title.startsWith('Race'))
        run.session.playback.seek(
          run
            .state()
            .trace.messages.findLast(
              ({ message }) => message.kind === 'decided' && message.seq === 0,
            ).endEventIndex,
        );
      return run.labels();
    }),
  );
  expect(labels).toMatchInlineSnapshot(`
    [
      "waiting | prepare dropped | waiting | request b=y | dropped | accept 1.S1 a=x | promise 1.S3 | ★ b=y chosen by S1, S3 | accept 1.S3 b=y | accepted 1.S3",
      "crashed | timed out | retry a=x | ★ a=x chosen by S2, S3 | accept 1.S2 a=x inst. 3 | timed out | prepare inst. 2 | promise no vote | ★ no-op chosen by S2, S3 | accept 1.S2 no-op | reply ok",
      "leader 1.S3 | healed | request b=y | preempted | dropped | ★ b=y chosen by S1, S3 | accept b=y slot 1 | reply ok | decided b=y | retry a=x | ★ a=x chosen by S1, S3 | reply ok",
      "dropped | accept dropped | request b=y | crashed | timed out | prepare 1.S3 | promise 1.S3 accepted 1.S2 b=y slot 2 | leader 1.S3 | accept 1.S3 no-op slot 1 b=y slot 2 | ★ no-op chosen by S1, S3 | retry b=y | already applied | reply ok | ★ a=x chosen by S1, S3 | reply ok",
      "leader 0.S3 | request b=y | propose b=y slot 1 | ★ b=y chosen by S1, S3 | accept b=y | reply ok | propose a=x slot 2 | ★ a=x chosen by S1, S3 | accept a=x | reply ok",
      "leader 0.S3 | request dropped | request a=x | propose dropped | request b=y | crashed | ★ b=y chosen by S2, S3 | timed out | ★ no-op chosen by S2, S3 | reply ok | retry a=x | ★ a=x chosen by S2, S3 | reply ok",
    ]
  `);
});

describe.each(PROTOCOL_NAMES)('the experiments of %s', (protocol) => {
  const cases = getExperiments(protocol).flatMap(({ title }) =>
    [3, 5].map((peers) => [title, peers]),
  );
  test.each(cases)(
    '%s with %i servers rests on what its caption names',
    { tags: ['slow'] },
    (title, peers) => {
      const run = open(protocol, peers);
      const options = run.experiment(title);
      const { lesson, getCurrentSlot, snapshot, trace } = run.state();
      // It ends on a rejection, since nothing is chosen.
      if (title === 'Duel') {
        expect(lesson.text).toContain('rejects S1’s accept');
        expect(run.labels(options)).toMatch(/reject/);
        expect(run.labels(options)).not.toContain('★');
        return;
      }
      for (const target of lesson.point.filter((one) => 'sent' in one))
        expect(
          resolveSlideHighlight(snapshot, [target], trace.messages).messages.size,
        ).toBeGreaterThan(0);
      // It ends on the message that releases Min, rather than on a chosen value.
      if (title === 'Block garbage collection') {
        const [id] = resolveSlideHighlight(snapshot, lesson.point, trace.messages).messages;
        const { from, fate } = trace.messages[id - 1];
        expect([lesson.text.includes(`S${from}`), fate]).toEqual([true, 'received']);
        expect(run.labels(options)).toMatch(/promise|applied ≤ 4/);
        return;
      }
      expect(lesson.point).toContainEqual({ chosen: getCurrentSlot() });
      const afterCrash = title === 'Crash the leader' ? 'b=2' : 'a=x';
      const value = { R: 'b=y', M: 'no-op', C: afterCrash, S: 'b=y' }[title[0]];
      expect(lesson.text).toContain(`**${value}**`);
      const { contestedSlot, hasOverlap } = findConcurrency(run.state());
      if (contestedSlot !== null || hasOverlap) {
        const drawn = hasOverlap
          ? buildInstancesTimeline(run.source())
          : buildBallotsTimeline(run.source(), contestedSlot);
        expect(contestedSlot).toBe(hasOverlap ? null : getCurrentSlot());
        expect(JSON.stringify(drawn.columns)).toContain(`"${value}"`);
        return;
      }
      expect(run.labels(options)).toMatch(new RegExp(`(accept|accepted|A) [^|]*${value}`));
      expect(run.labels(options)).toContain('★');
      if (title !== 'Crash the leader') return;
      // A round in a slot that is already chosen has its star only in its band's result.
      const { story, phases } = run.model({ ...options, drawsBands: true });
      expect(JSON.stringify(story.closed.map(({ result }) => result))).toMatch(/★ already.*chosen/);
      expect(JSON.stringify(phases)).not.toContain('prepare');
    },
  );
});

test('the round that fills an experiment’s hole is open, although another follows it', () => {
  const run = open('pmmc');
  const { openSlot, story } = run.model({ ...run.experiment('Make a hole'), drawsBands: true });
  expect(openSlot).toBe(1);
  expect(story.closed.at(-1).titles[0][0].text).toBe('slot 2');
});

test.each(['multi', 'pmmc'])(
  'in %s, the hole’s rounds are drawn once each, in their order',
  { tags: ['slow'] },
  (protocol) => {
    const run = open(protocol);
    run.experiment('Make a hole');
    const source = run.source();
    const { trace, records } = source;
    const start = trace.slotEvents.find(({ kind, slot }) => kind === 'proposal' && slot === 2);
    const end = trace.slotEvents.find(({ kind, slot }) => kind === 'decision' && slot === 3);
    const slots = [];
    for (let eventIndex = start.eventIndex; eventIndex <= end.eventIndex; eventIndex++) {
      const then = { ...source, eventIndex, snapshot: records.snapshotAt(eventIndex) };
      const { openSlot } = buildFocusedTimeline(then, ROUND_OPTIONS);
      if (openSlot !== null && openSlot !== slots.at(-1)) slots.push(openSlot);
    }
    expect(slots).toEqual([2, 1, 3]);
  },
);

test('finding the focus reads about as many messages in a long run as in a short one', {
  tags: ['slow'],
}, () => {
  const run = open('basic');
  function countReadsAfter(calls) {
    for (let i = 0; i < calls; i++) run.put();
    run.rest();
    const source = run.source();
    const get = vi.fn(Reflect.get);
    const watched = {
      ...source,
      trace: { ...source.trace, messages: new Proxy(source.trace.messages, { get }) },
    };
    explainRun({ ...watched, snapshot: { ...watched.snapshot } });
    get.mockClear();
    explainRun({ ...watched, snapshot: { ...watched.snapshot } });
    return get.mock.calls.length;
  }
  const short = countReadsAfter(10);
  expect(countReadsAfter(30)).toBeLessThan(1.1 * short);
});

test.each(PROTOCOL_NAMES)(
  'in %s, the message that a milestone tells of is labelled',
  (protocol) => {
    const run = open(protocol);
    run.put();
    const kinds = new Set();
    for (let presses = 1; run.session.playback.nextPhase(); presses++) {
      const { captionTopic: milestone, trace, snapshot } = run.state();
      const { arrows } = run.model({
        evidence: resolveCaption(run.state()).evidence,
      });
      for (const { kind, sent } of milestone.parts ?? []) {
        if (!sent) continue;
        kinds.add(kind);
        const alike = arrows.filter(({ id }) => {
          const { sentAt, message } = trace.messages[id - 1];
          return sentAt === sent.sentAt && message.kind === sent.message.kind;
        });
        expect(
          alike.map(({ focus }) => focus),
          run.state().eventIndex,
        ).toContain('evidence');
      }
      if (presses === 2) run.act({ type: 'crash', node: snapshot.world.wires.at(-1).from });
      run.session.playback.pause();
    }
    expect([...kinds]).toEqual(expect.arrayContaining(['accept', 'reply']));
  },
);
