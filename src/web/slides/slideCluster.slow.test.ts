import { describe, expect, test } from 'vitest';
import { getSlides } from '#engine/history/slides';
import {
  emphasizeOverlap,
  resolveSlideHighlight,
} from '#engine/narration/facts/focus/slideHighlight';
import { COURSE_LESSONS } from '#engine/scenario/course/course';
import { decodeScenario, type Scenario } from '#engine/scenario/format/index';
import { resolveSlideOptions, type SlideOptions } from '#engine/session/lesson/slideOptions';
import { DEFAULT_PREFERENCES } from '#engine/session/state/preferences';
import { getPresentationMessageName } from '#engine/session/views/presentationViews';
import { getProtocolLabels } from '#engine/snapshot/protocolLabels';
import { getServerView } from '#engine/snapshot/serverView';
import { LESSON_IDS, loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { findClusterFaults, layOutCluster } from '#testing/web/diagrams/clusterFaults.testkit';
import { findFreeCorner } from '../diagrams/cluster/layout/findFreeCorner.ts';
import { pathCrossesBox } from '../diagrams/cluster/layout/geometry.ts';
import { layoutNodes } from '../diagrams/cluster/layout/layoutNodes.ts';
import { layoutScene } from '../diagrams/cluster/layout/layoutScene.ts';
import { createCardShape, fitCardContent } from '../diagrams/cluster/layout/textLayout.ts';
import { buildClusterModel } from '../diagrams/cluster/model/clusterModel.ts';
import { explainServer } from '../diagrams/cluster/model/serverReason.ts';
import { toPlainText } from '../diagrams/cluster/types.ts';
import { createThumbnailSession } from '../screens/presentation/deck/thumbnailSessions.ts';
import { getTimedOutNodes, selectMovingMessages, selectSlideMessages } from './slideMessages.ts';

/** `number` starts at 1. */
function showSlide(
  lesson: string | Scenario,
  number: number,
  overrides: Partial<SlideOptions> = {},
) {
  const scenario = typeof lesson === 'string' ? loadBundled(lesson) : lesson;
  const { store, record } = createThumbnailSession(scenario, number - 1, DEFAULT_PREFERENCES);
  const { snapshot, trace, eventIndex, getCurrentSlot, preferences } = store.getState();
  const options = { ...resolveSlideOptions(scenario, { slide: number - 1 }), ...overrides };
  const highlight = resolveSlideHighlight(snapshot, options.point, trace.messages);
  const step = { trace, from: record.getSlideEventIndex(number - 2) ?? -1, to: eventIndex };
  const selected = selectSlideMessages(snapshot, options, highlight?.messages ?? null, step);
  const { shown, omittedCount } = selected;
  const model = buildClusterModel({
    scenario,
    snapshot,
    slot: highlight?.seq ?? getCurrentSlot(),
    slide: options,
    preferences,
    messages: shown,
    quorums: highlight?.quorums ?? [],
    citations: [{ ids: [...(highlight?.messages ?? [])] }],
    timedOut: getTimedOutNodes(step, options),
    getMessageName: (message) => getPresentationMessageName(snapshot, message),
  });
  return {
    model,
    snapshot,
    highlight,
    omittedCount,
    selected,
    arrows: model.messages.map(
      ({ accessibleName, isFaint }) => `${accessibleName}${isFaint ? ', faint' : ''}`,
    ),
    card: (server: number) =>
      toPlainText(model.servers[server - 1]?.rows.map((r) => r.parts) ?? []),
    label: (from: number, to: number) =>
      toPlainText(model.messages.find((one) => one.from === from && one.to === to)?.lines ?? []),
  };
}

test('a promise shows the ballot that it reports, and a tally says how many are needed', () => {
  const { label, card, model } = showSlide('introduction', 6);
  expect(label(2, 3)).toBe('promise 1.S3; accepted 1.S1 apple');
  expect(card(3)).toContain('○○● needs 1 more promise');
  expect(card(1)).toBe('promised 1.S1; accepted 1.S1 apple; state on disk');
  expect(model.slotLabel).toBeNull();
  expect(showSlide('multi/hole-slides', 5).label(2, 3)).toBe(
    'promise 1.S3; accepted 1.S2 B; slot 2',
  );
});

test('a server that has voted for a rival shows no tally of its own older ballot', () => {
  const { card } = showSlide('course/02-two-phases', 3);
  expect(card(1)).toBe('promised 1.S2; accepted 1.S2 banana');
  expect(card(2)).toContain('○●○ has heard 1 vote');
});

test('the dots of votes have their value’s colour, and those of promises have none', () => {
  const getPart = ({ rows }, kind) =>
    rows.flatMap(({ parts }) => parts).find((one) => one.kind === kind);
  const voting = showSlide('course/02-two-phases', 3).model.servers[1];
  expect(getPart(voting, 'dots').styleIndex).toBe(getPart(voting, 'value').styleIndex);
  expect(getPart(showSlide('introduction', 6).model.servers[2], 'dots').styleIndex).toBeUndefined();
});

test('a tally shows the threshold in force, not the correct one', () => {
  const getTally = (broken: string[]) => {
    const decoded = decodeScenario(
      JSON.stringify({
        format: 'paxoscope/1',
        title: 'One proposal',
        cluster: { protocol: 'basic', peers: 5, broken },
        script: [{ start: { peer: 'S1', seq: 0, value: 'x' } }, { say: 'S1 starts.' }],
      }),
    );
    if (!decoded.ok) throw new Error(decoded.reason);
    return showSlide(decoded.scenario, 1).card(1);
  };
  expect(getTally([])).toContain('●○○○○ needs 2 more promises');
  expect(getTally(['small-quorum'])).toContain('●○○○○ needs 1 more promise');
});

test('a vote has the colour of its value, and only a server at work has a ring', () => {
  const { model } = showSlide('course/13-roles', 5);
  const votes = model.messages.filter(({ category }) => category === 'accepted');
  expect(votes.map(({ votedStyleIndex }) => votedStyleIndex)).toEqual([0, 0]);
  expect(model.servers.filter(({ isActive }) => isActive).map(({ name }) => name)).toEqual(['S2']);
});

test('two replies that their receiver cannot tell apart have one colour', () => {
  const scenarios = COURSE_LESSONS[10].scenarios.map(loadBundled);
  const pairs = scenarios.flatMap((scenario) =>
    getSlides(scenario).flatMap(({ text }, i) =>
      /look exactly alike/.test(text) ? [showSlide(scenario, i + 1).model.messages] : [],
    ),
  );
  const replies = pairs[0].filter(({ category, isFaint }) => category === 'accepted' && !isFaint);
  expect(replies).toHaveLength(2);
  expect(replies[0].votedStyleIndex).toBe(replies[1].votedStyleIndex);
});

test('a server’s reason says all that its card can show', () => {
  const { snapshot } = showSlide('introduction', 6);
  const labels = getProtocolLabels(snapshot.protocol, DEFAULT_PREFERENCES.words);
  const reasons = [1, 3].map((id) => explainServer(getServerView(snapshot, id, 0), labels));
  expect(reasons).toEqual([
    'In instance 0, S1 has crashed, has promised to reject ballots below 1.S1 and has accepted apple in ballot 1.S1.',
    'In instance 0, S3 has heard 1 of the 2 promises it needs and has promised to reject ballots below 1.S3.',
  ]);
});

test('a message shows the Done value that it carries if the slide asks for it', () => {
  const getLabel = (showsPiggyback: boolean) =>
    showSlide('course/08-garbage-collection-min', 3, { showsPiggyback }).label(1, 2);
  expect(getLabel(true)).toContain('with Done 2');
  expect(getLabel(false)).not.toContain('Done');
});

test('a rejection shows the higher ballot, unless the server reads only the bare reply', () => {
  expect(showSlide('course/13-two-leaders', 1).label(4, 2)).toBe('reject 0.S2; promised 0.S3');
  expect(showSlide('multi/late-rejections-wrong', 6).label(2, 4)).toBe('P2B 2.S4');
});

test('a run with one slot names it on messages only if the slide asks for it', () => {
  const lesson = 'course/11-short-replies';
  const { model, label } = showSlide(lesson, 1, { hiddenMessages: [] });
  expect([model.slotLabel, label(1, 4), label(4, 1)]).toEqual([
    null,
    'accept 1.S1 X; slot 1',
    'P2B 1.S1; slot 1',
  ]);
  expect(showSlide(lesson, 6).label(4, 1)).toBe('P2B 2.S1');
});

test('a majority that has not voted is not said to have chosen', () => {
  const labels = showSlide('course/02-two-phases-majority', 2).model.quorums.map(({ label }) =>
    toPlainText([label]),
  );
  expect(labels.sort()).toEqual(['3 of 5 promised', '★ banana is chosen 3 of 5 accepted it']);
});

test('a later majority for the chosen value is shown by its promises', () => {
  const { quorums } = showSlide('course/01-why-consensus-paxos', 12).model;
  expect(quorums.map(({ label, styleIndex }) => [toPlainText([label]), styleIndex])).toEqual([
    ['★ Ann is chosen 2 of 3 accepted it', 0],
    ['2 of 3 promised', undefined],
  ]);
});

test('of two majorities, only the shared server is emphasized', () => {
  const { highlight } = showSlide('course/02-two-phases-majority', 2);
  expect(highlight && [...emphasizeOverlap(highlight).servers]).toEqual([3]);
});

test('between two slides, a message that neither draws shows only if it is received', () => {
  const [origin, { snapshot: frame }, destination] = [1, 2, 5].map(
    (slide) => showSlide('course/01-why-consensus-paxos', slide).selected,
  );
  const moving = selectMovingMessages(frame, origin, destination, (id) => id === 1);
  expect(frame.world.wires.map(({ id }) => id)).toEqual([1, 2]);
  expect(moving.map(({ id }) => id)).toEqual([1]);
});

test('both arrows of a broadcast have a label where there is room', () => {
  const { model } = showSlide('course/01-why-consensus-paxos', 2);
  const counts = { servers: 3, clients: 0, cardLines: 3 };
  const layout = layoutNodes({ width: 58, height: 21 }, counts, 'presentation');
  const getLines = (density) =>
    layoutScene(model, layout, density).messages.map(({ visibleLines }) => visibleLines);
  expect([getLines('presentation'), getLines('compact')]).toEqual([
    [1, 1],
    [1, 0],
  ]);
});

describe('the evidence of a step', () => {
  const lesson = 'course/01-why-consensus-paxos';

  test('a delivered or dropped message stays, faint, until the next slide', () => {
    expect(showSlide(lesson, 3, { point: null }).arrows).toEqual([
      'promise 1.S1, S2 to S1',
      'prepare 1.S1, S1 to S3, dropped, faint',
      'prepare 1.S1, S1 to S2, delivered, faint',
    ]);
    expect(showSlide(lesson, 5).arrows).toEqual(['accept 1.S1, S1 to S2', 'accept 1.S1, S1 to S3']);
  });

  test('a slide hides drops and matching messages, unless it points at them', () => {
    const hidden = { showsDropped: false, hiddenMessages: [{ to: 'S2' }, { to: 'S1' }] } as const;
    expect(showSlide(lesson, 3, { ...hidden, point: null }).arrows).toEqual([]);
    expect(showSlide(lesson, 3, hidden).arrows).toEqual([
      'promise 1.S1, S2 to S1',
      'prepare 1.S1, S1 to S3, dropped',
    ]);
  });

  test('of a whole round between two servers, only the last reply stays', () => {
    expect(showSlide('course/03-highest-ballot', 2, { point: null }).arrows).toEqual([
      'accepted 1.S3, S2 to S3, delivered, faint',
    ]);
  });

  test('a message that has ended is not drawn before it is sent', () => {
    const [origin, destination] = [2, 3].map(
      (slide) => showSlide('course/03-highest-ballot', slide).selected,
    );
    expect(destination.shown.map(({ state }) => state)).toContain('delivered');
    expect(selectMovingMessages(origin.snapshot, origin, destination, () => true)).toEqual([]);
  });

  test('a timer is marked in the step in which it runs out', () => {
    const getMarks = (slide: number, overrides = {}) =>
      showSlide('course/03-highest-ballot', slide, overrides).model.servers.flatMap(
        ({ name, hasTimedOut }) => (hasTimedOut ? name : []),
      );
    expect([getMarks(2), getMarks(3), getMarks(4)]).toEqual([[], ['S1'], []]);
    expect(getMarks(3, { timers: 'none' })).toEqual([]);
    const { servers } = showSlide('course/11-replies-name-requests', 1, { timers: 'fired' }).model;
    expect(servers.filter((one) => one.hasTimedOut).map(({ name }) => name)).toEqual(['S1']);
  });

  test.each([
    ['course/03-unique-ballots', 2, 'S2: accepted 1.S1 apple'],
    ['course/03-accept-raises-promise', 2, 'S1: accepted 1.S3 banana'],
    ['course/03-accept-raises-promise', 3, 'S1: accepted 1.S3 banana'],
  ])('an overwritten vote that counts stays on its card: %s, slide %i', (id, slide, vote) => {
    const struck = showSlide(id, slide).model.servers.flatMap((server) =>
      fitCardContent(server, null, createCardShape(15, 3))
        .rows.filter(({ tone }) => tone === 'overwritten')
        .map(({ parts }) => `${server.name}: ${toPlainText([parts])}`),
    );
    expect(struck).toEqual([vote]);
  });

  test('a quorum has the colour of its value, and none without one', () => {
    const getStyles = (id: string, slide: number) =>
      showSlide(id, slide).model.quorums.map(({ styleIndex }) => styleIndex);
    expect(getStyles('course/02-two-phases', 4)).toEqual([1, 2]);
    expect(getStyles('course/02-two-phases-quorum', 3)).toEqual([0, 1]);
    expect(getStyles(lesson, 4)).toEqual([undefined]);
  });

  test('★ stands with the voters that still hold its value', () => {
    const getVoters = (slide: number) =>
      showSlide('course/03-highest-ballot', slide).model.chosen.map(({ servers }) =>
        servers.toSorted(),
      );
    expect([getVoters(3), getVoters(4)]).toEqual([[[2, 3]], [[1, 2], [3]]]);
  });

  test('a slide that hides what is chosen has no ★, not even on a quorum', () => {
    const { quorums, chosen } = showSlide(lesson, 6, { chosenSlots: [] }).model;
    expect([toPlainText(quorums.map(({ label }) => label)), chosen]).toEqual([
      'majority: S1, S2',
      [],
    ]);
  });
});

test('a heartbeat and its reply show the slots that they report', () => {
  const lesson = 'course/12-leader-garbage-collection-three';
  const options = { showsHeartbeats: true, hiddenMessages: [], point: null };
  expect(showSlide(lesson, 2, options).label(3, 1)).toBe('heartbeat reply 1.S1; applied ≤ 3');
  expect(showSlide(lesson, 5, options).label(1, 3)).toBe(
    'heartbeat 1.S1; decided ≤ 4; cleared ≤ 3',
  );
});

test('cards name their instance, so that a decided value never seems to change', () => {
  const [before, after] = [showSlide('lost-decision', 4), showSlide('lost-decision', 5)];
  expect([before.model.slotLabel, after.model.slotLabel]).toEqual(['instance 0', 'instance 1']);
  expect(before.card(1)).toContain('decided apple');
  expect(after.card(1)).toContain('decided pear');
});

test('a PMMC leader holds its scout and commander, each with a tally, until they end', () => {
  const cards = [2, 3, 5, 6].map((slide) => showSlide('course/13-roles', slide).card(2));
  expect(cards).toEqual([
    'scout, all slots; ballot 0.S2; ●○○ needs 1 more promise',
    'scout: ended',
    'scout: ended; commander, slot 1; proposes 0.S2 X; ●○○ has heard 1 vote',
    'scout: ended; commander, slot 1: ended',
  ]);
  expect(showSlide('course/13-roles', 3).card(1)).toBe('proposed X');
});

test('a crashed PMMC leader does not look like an acceptor', () => {
  expect(showSlide('pmmc/duel-pings', 3).card(2)).toMatch(/^✓ ?decided/);
});

test('a slide draws a client only if it sends a request in the run', () => {
  const getShown = (steps: object[]) => {
    const cluster = { protocol: 'basic', peers: 3, clerks: 2 };
    const decoded = decodeScenario(
      JSON.stringify({ format: 'paxoscope/1', title: 'Clients', cluster, script: steps }),
    );
    if (!decoded.ok) throw new Error(decoded.reason);
    return showSlide(decoded.scenario, 1).model.clients.flatMap(({ name, isHidden }) =>
      isHidden ? [] : name,
    );
  };
  expect(getShown([{ say: 'Three servers.' }])).toEqual([]);
  expect(getShown([{ say: 'C2 waits.' }])).toEqual([]);
  expect(
    getShown([{ call: { clerk: 'C1', op: 'put', key: 'k', value: 'v' } }, { say: 'A request.' }]),
  ).toEqual(['C1']);
});

test('the introduction ends safely, with two majorities that overlap', () => {
  const { model } = showSlide('introduction', 8);
  expect(toPlainText(model.quorums.map(({ label }) => label))).toBe(
    '★ apple is chosen 2 of 3 accepted it; 2 of 3 accepted',
  );
  expect(model.chosen).toEqual([]);
});

test('broken agreement shows no tick, and leaves the banner to the slide', () => {
  const { model, card } = showSlide('introduction-wrong', 7);
  expect(model.violation).toBeNull();
  expect(card(1)).toContain('⚠ decided apple');
  expect(card(3)).toContain('⚠ decided banana');
});

test('a broken rule marks the server that it names, whose unfounded decision has no tick', () => {
  const { model, card } = showSlide('course/11-late-rejections', 6);
  expect(model.servers.map(({ violation }) => violation)).toEqual(['rule', null, null]);
  expect(card(1)).toContain('⚠ decided');
});

test('only the servers whose decisions conflict are marked', () => {
  const { servers } = showSlide('multi/late-rejections-wrong', 10).model;
  expect(servers.filter((one) => one.violation === 'outcome').map(({ name }) => name)).toEqual([
    'S3',
    'S4',
  ]);
});

test('a crowded slide leaves out the messages that it is not about, and counts them', () => {
  const { model, omittedCount } = showSlide('pmmc/takeover', 5);
  expect(model.messages.filter(({ state }) => state === 'in-flight')).toEqual([]);
  expect(omittedCount).toBe(9);
});

test('the button for the omitted messages finds a corner beside the log', () => {
  const { layout, scene } = layOutCluster(showSlide('multi/hole-slides', 8).model, SIZES[1], true);
  const { x, y } = findFreeCorner('Show 2 other messages', layout, scene);
  expect([x > scene.servers[0].x, y < scene.servers[0].y]).toEqual([true, true]);
});

/** In em: alone and beside the log at 1280×720, and on a phone. */
const SIZES = [
  { width: 65, height: 24 },
  { width: 42, height: 28 },
  { width: 26, height: 28 },
];

test('on every slide nothing is covered, and a highlighted message has its whole pill or that of its broadcast', () => {
  const faults: string[] = [];
  for (const id of sampleCases(LESSON_IDS)) {
    const scenario = loadBundled(id);
    for (const i of getSlides(scenario).keys()) {
      if (!resolveSlideOptions(scenario, { slide: i }).diagrams.includes('cluster')) continue;
      const { model, highlight } = showSlide(scenario, i + 1);
      const drawn = SIZES.map((size) => layOutCluster(model, size, true));
      for (const [nth, one] of drawn.entries())
        for (const fault of findClusterFaults(one))
          faults.push(`${id} ${i + 1}, ${SIZES[nth].width} em: ${fault}`);
      const { scene } = drawn[1];
      const labelled = new Set(
        scene.messages
          .filter(({ lines, visibleLines }) => visibleLines === lines.length)
          .map(({ message }) => message.group),
      );
      for (const { message } of scene.messages)
        if (!labelled.has(message.group) && highlight?.messages.has(message.id))
          faults.push(`${id} ${i + 1}: ${message.accessibleName} is shortened`);
    }
  }
  expect(faults).toEqual([]);
});

test('the opening shows only decisions, and a proposer in phase 1 names its own value', () => {
  const opening = showSlide('course/01-one-seat', 2);
  expect([opening.card(1), opening.card(2)]).toEqual(['✓ decided Ann', 'decided –']);
  expect(opening.model.servers.map(({ violation }) => violation)).toEqual([null, null, null]);
  const getIntent = (slide: number) =>
    toPlainText([showSlide('course/01-why-consensus-paxos', slide).model.servers[2].intent]);
  expect([getIntent(9), getIntent(10)]).toEqual(['wants Bob', 'adopts Ann not Bob']);
});

test.each([
  ['course/02-two-phases-partition', 1, 'has 2 promises'],
  ['course/14-neighbours-blocking', 1, 'decided commit'],
])('on a projector, slide 1 of %s has room at S%i for “%s”', (lesson, server, text) => {
  const { model } = showSlide(lesson, 1);
  const counts = { servers: model.servers.length, clients: 0, cardLines: model.cardLines };
  const { servers } = layoutNodes({ width: 65, height: 24 }, counts, 'presentation');
  const { rows } = fitCardContent(model.servers[server - 1], null, servers[server - 1]);
  expect(toPlainText(rows.map(({ parts }) => parts))).toContain(text);
});

test('a proposer that shares its ballot with another names the value that it sends', () => {
  const { servers } = showSlide('course/03-unique-ballots', 1).model;
  expect(servers.flatMap(({ intent }) => (intent ? toPlainText([intent]) : []))).toEqual([
    'proposes apple',
    'proposes banana',
  ]);
});

test('a tally does not answer the question of how many promises are needed', () => {
  expect(showSlide('course/01-why-consensus-paxos', 3).card(1)).toMatch(/●○○ has 1 promise$/);
});

test('the prepares that a partition stops end at its line, and one of them is labelled', () => {
  const { model } = showSlide('course/02-two-phases-partition', 1);
  const counts = { servers: 5, clients: 0, cardLines: 3 };
  const nodes = layoutNodes({ width: 68, height: 29 }, counts, 'presentation');
  const { messages, partition } = layoutScene(model, nodes, 'presentation');
  const dropped = messages.filter(({ message }) => message.state === 'dropped');
  const endsAtLine = ({ path }) =>
    pathCrossesBox(partition.line, { ...path.at(-1), width: 2, height: 2 });
  expect(dropped.map(endsAtLine)).toEqual([true, true, true]);
  expect(dropped.some(({ visibleLines }) => visibleLines > 0)).toBe(true);
});
