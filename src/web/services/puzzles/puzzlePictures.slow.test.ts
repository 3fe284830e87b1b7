import { describe, expect, test } from 'vitest';
import { getCause } from '#engine/narration/facts/recentEvents';
import { PUZZLES } from '#engine/scenario/course/puzzles';
import { describeFaults } from '#engine/scenario/puzzle/describeFaults';
import { getTimeBounds, searchPuzzle } from '#engine/scenario/puzzle/searchPuzzle';
import { createRun } from '#engine/scenario/run';
import { getMessageCategory, isReplyMessage } from '#protocols/registry/messages';
import { loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { IS_FULL_DEPTH, sampleCases, spreadCases } from '#testing/lib/scale.testkit';
import {
  buildSandboxTimeline,
  layOutSandboxTimeline,
} from '#testing/web/diagrams/sandboxPicture.testkit';
import { layoutTimeline } from '../../diagrams/timeline/layout/layout.ts';
import { fitPlotInBox } from '../../diagrams/timeline/layout/plotInBox.ts';
import { getValuePart } from '../../diagrams/timeline/model/arrows/labelParts.ts';
import { listGoalValues } from '../../diagrams/timeline/model/goalValues.ts';
import { isDrawnWhole } from '../../diagrams/timeline/model/wholeRunTimeline.ts';
import { getText } from '../../diagrams/timeline/types/marks.ts';
import { findLogOffer } from '../../panels/log/logOffers.ts';
import { getPuzzleMenu } from '../../panels/timeline/timelineMenu.ts';
import { drop, openPuzzle } from './puzzles.testkit.ts';

/** Beside the sidebar of a window of 1280×650, and on a phone of 390×664. */
const LOW_PICTURE = { width: 1012, height: 305, em: 14 };
const PHONE_TIMELINE = { width: 366, height: 196, em: 14 };
/** Of the runs with one fault, and of those with two, so many are drawn at full depth. */
const DRAWN_RUNS = 40;

function layOut(session) {
  const model = buildSandboxTimeline(session);
  const { options } = fitPlotInBox(PHONE_TIMELINE, model.lanes, 'compact', undefined);
  return {
    laptop: layOutSandboxTimeline(session, LOW_PICTURE, model),
    phone: layoutTimeline(model, options),
  };
}

function listTexts({ labels, phases, bands }) {
  return [
    ...labels.map(({ request }) => getText(request.rows)),
    ...phases.map(({ phase }) => getText([phase.heading])),
    ...bands.map(({ title }) => getText(title.rows)),
  ];
}

/** The labels of rings that have a server's lane between them and their ring, and so seem to blame that server. */
function listStrayLabels({ model, lanes, labels }) {
  const serverYs = model.lanes.filter(({ isClient }) => !isClient).map(({ id }) => lanes.yOf(id));
  const rings = model.markers.filter(({ lane }) => lane !== undefined);
  return rings.flatMap(({ kind, at, lane, label }) => {
    const box = labels.find(({ request }) => request.key === `${kind} ${at.step}`)?.box;
    if (!box) return [];
    const ringY = lanes.yOf(lane);
    const top = Math.min(ringY, box.y);
    const bottom = Math.max(ringY, box.y + box.height);
    return serverYs.some((y) => y !== ringY && top < y && y < bottom) ? label : [];
  });
}

/** What the picture lacks of the things that a player reasons about. */
function findOmissions({ session, state }) {
  const { trace, scenario, snapshot } = state();
  const source = { ...state(), records: session.record };
  const layouts = layOut(session);
  const { arrows, model } = layouts.laptop;
  const ids = [...arrows.map(({ arrow }) => arrow.id), ...(model.stubs ?? []).map(({ id }) => id)];
  const drawn = ids.map((id) => trace.messages[id - 1]);
  const isWhole = isDrawnWhole(scenario);
  const name = (one) => `${one.message.kind} ${one.from}→${one.to} at ${one.sentEventIndex}`;

  const copies = trace.messages
    .filter((one) =>
      drawn.some(
        ({ sentEventIndex, message }) =>
          sentEventIndex === one.sentEventIndex && message.kind === one.message.kind,
      ),
    )
    // A closed band has no stubs for a server that is down, and those take no click.
    .filter(({ fate }) => isWhole || fate !== 'crashed');
  const causes = drawn
    .filter(({ message }) => isReplyMessage(message))
    .flatMap(({ sentEventIndex }) => getCause(source, sentEventIndex) ?? []);
  const requests = trace.messages.filter(
    ({ message }) => isWhole && ['prepare', 'accept'].includes(getMessageCategory(message)),
  );
  const needed = [...new Set([...copies, ...causes, ...requests])];
  const omissions = needed.filter((one) => !drawn.includes(one)).map(name);

  const events = Array.from({ length: state().eventIndex }, (_, i) =>
    session.record.eventAt(i + 1),
  );
  const given = events.flatMap((event) => (event.type === 'call' && event.request.value) || []);
  const accepted = trace.messages.flatMap(({ message }) => message.value ?? []);
  // The log has a cell for every decided value.
  const logged = trace.slotEvents.flatMap(({ kind, value }) => (kind === 'decision' ? value : []));
  const values = listGoalValues(scenario.challenge.goal)
    .filter((value) => given.includes(value) || accepted.includes(value))
    .filter((value) => !logged.includes(value))
    .map((value) => getValuePart(value, { scenario }).text);
  for (const [screen, layout] of Object.entries(layouts)) {
    omissions.push(
      ...listStrayLabels(layout).map((label) => `${label} at its ring on a ${screen}`),
    );
    // A phone shows one band, and the log has the other bands' values.
    if (screen === 'phone' && !isWhole) continue;
    const texts = listTexts(layout);
    const lacks = (pattern) => !texts.some((text) => text.match(pattern));
    const lacksValue = (value) => !texts.some((text) => text.includes(value));
    const signs = BUG_SIGNS[state().scenarioId] ?? [];
    const isHarmed = snapshot.violations.some(({ kind }) => kind === 'outcome');
    const missing = [...new Set(values)].filter(lacksValue);
    if (isHarmed) missing.push(...signs.filter(lacks));
    omissions.push(...missing.map((what) => `${what} on a ${screen}`));
  }
  return omissions;
}

/** What the picture must say once the puzzle's bug has done harm. */
const BUG_SIGNS = {
  'puzzles/two-values': [/promise has (apple|pear)/],
  'puzzles/stale-read': [/reply \(no such key\)/],
  'puzzles/lost-vote': [/promise \d\.S3 no vote/, /vote lost/],
};

const sample = (items) => sampleCases(spreadCases(items, DRAWN_RUNS));

describe.each(PUZZLES)('$id', ({ id, faults }) => {
  const name = id.replace('puzzles/', '');

  test('shows what the player reasons about on the way to its solution', () => {
    const game = openPuzzle(name);
    game.session.puzzlePlayer.showResult();
    expect(findOmissions(game)).toEqual([]);
    for (const fault of faults) {
      game.clickInOrder([fault]);
      expect(findOmissions(game), JSON.stringify(fault)).toEqual([]);
    }
  });

  test('shows it after generated moves', async () => {
    const game = openPuzzle(name);
    const scenario = loadBundled(id);
    const run = createRun(scenario, { lenient: true });
    const moves = [...searchPuzzle(run, 2, getTimeBounds(run))].map((one) => one.faults);
    const withFaults = (count) => sample(moves.filter(({ length }) => length === count));
    const omissions = [];
    let playedCount = 0;
    /** Makes the moves in turn. False at a drop of a message that has no arrow to click, such as an ack. */
    async function play(deviations) {
      for (let count = 0; count <= deviations.length; count++) {
        const made = deviations.slice(0, count);
        const path = { deviations: made, length: (made.at(-1)?.eventIndex ?? -1) + 1 };
        await game.session.openRunPath(scenario, id, path, path.length, null);
        game.session.puzzlePlayer.showResult();
        const wire = deviations[count]?.happening.wire;
        if (wire === undefined) continue;
        const { arrows } = layOutSandboxTimeline(game.session, LOW_PICTURE);
        if (arrows.every(({ arrow }) => arrow.id !== wire)) return false;
      }
      return true;
    }
    for (const deviations of [...withFaults(1), ...withFaults(2)]) {
      if (!(await play(deviations))) continue;
      playedCount++;
      const found = findOmissions(game);
      if (found.length > 0)
        omissions.push(`${describeFaults(run, deviations).join('; ')}: ${found}`);
    }
    expect(omissions).toEqual([]);
    if (IS_FULL_DEPTH) expect(playedCount).toBeGreaterThan(5);
  });

  test('offers only its own moves in the menus and the log', () => {
    const { session, state, clickInOrder } = openPuzzle(name);
    session.puzzlePlayer.showResult();
    clickInOrder(faults);
    const { scenario, trace, eventIndex } = state();
    const servers = [1, 2, 3];
    const steps = Array.from({ length: eventIndex }, (_, step) => step);
    const subjects = [
      ...trace.messages.map((one) => ({ kind: 'arrow', id: one.id })),
      ...servers.map((server) => ({ kind: 'server', server })),
      ...steps.map((step) => ({ kind: 'event', step })),
      ...steps.map((step) => ({ kind: 'lane', lane: servers[step % 3], step })),
    ];
    const labels = subjects
      .flatMap((subject) => getPuzzleMenu(session, subject, scenario.challenge).actions)
      .map(({ label }) => label);
    const others = labels.filter((one) => !/^(Drop it|Let it arrive|Go to this moment)$/.test(one));
    expect(labels).toContain('Drop it');
    expect(others.filter((one) => !/^(Crash (it|S\d here)|Keep S\d running)$/.test(one))).toEqual(
      [],
    );
    expect(others.length > 0).toBe(scenario.challenge.allow.includes('kill'));
    const offers = servers.flatMap((server) =>
      [0, 1, 2, 3].map((slot) => findLogOffer(state(), server, slot, false, true)),
    );
    expect(offers.filter((one) => one !== null && one !== 'visit')).toEqual([]);
  });
});

test.each([
  ['two-leaders', [], 'given apple not the leader'],
  ['lost-vote', [], 'restarted: vote lost'],
  ['stale-read', [drop('decided', 'S1', 'S2'), drop('request', 'C1', 'S1')], 'reads own store'],
])('a lane of %s says what no arrow shows', (name, faults, note) => {
  const { session, clickInOrder } = openPuzzle(name);
  session.puzzlePlayer.showResult();
  clickInOrder(faults);
  expect(listTexts(layOut(session).laptop)).toContain(note);
});
