import { cross } from 'd3-array';
import { expect, test } from 'vitest';
import { getMessageEndedAt } from '#engine/narration/facts/traceSelections';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { playWithFaults } from '#testing/engine/playWithFaults.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { layOutSandboxTimeline, PICTURE_BOXES } from '#testing/web/diagrams/sandboxPicture.testkit';
import { describeArrow } from '../types/marks.ts';
import { listInReadingOrder } from './readingOrder.ts';

const BOX = PICTURE_BOXES['1366×768'];
/** The words for a server, a client, the row of values, or what concerns all lanes. */
const OWNED = /^([SC]\d+|Min|First kept)\b/;

/** The ids of the messages, in the order in which their arrows or marks are read. */
function listReadMessages(layout) {
  return listInReadingOrder(layout).flatMap(({ kind, key }) => {
    if (kind === 'arrow') return key;
    if (kind !== 'column') return [];
    return layout.columns.columns[key].marks.flatMap(({ mark }) => mark.message?.id ?? []);
  });
}

function findProblems({ session, state }, layout) {
  const { trace } = state();
  const read = listReadMessages(layout);
  const causes = read.map((id) =>
    getMessageEndedAt(trace, session.record.eventAt, trace.messages[id - 1].sentEventIndex),
  );
  const pairs = read
    .map((id, place) => ({ id, place, causePlace: read.indexOf(causes[place]?.id) }))
    .filter(({ causePlace }) => causePlace >= 0);
  const { arrows = [], model } = layout;
  const markers = (model.markers ?? []).filter(({ lane }) => lane === undefined);
  const isOwned = (text) => OWNED.test(text) || markers.some(({ label }) => text.startsWith(label));
  const problems = [
    ...pairs
      .filter(({ place, causePlace }) => place < causePlace)
      .map(({ id }) => `message ${id} is read before its cause`),
    ...arrows
      .filter(({ arrow }) => !read.includes(arrow.id))
      .map(({ arrow }) => `“${arrow.name}” is not read`),
    ...listInReadingOrder(layout)
      .filter(({ kind, text }) => kind === 'mark' && !isOwned(text))
      .map(({ text }) => `“${text}” has no owner`),
    ...arrows.flatMap(({ arrow }) => findDescriptionProblem(arrow) ?? []),
  ];
  return { problems, pairCount: pairs.length };
}

function findDescriptionProblem(arrow) {
  const description = describeArrow(arrow);
  const word = arrow.lines[0]?.[0]?.text;
  const isRight =
    word !== undefined &&
    description.startsWith(word) &&
    !description.includes(arrow.name) &&
    description.includes('in flight') === (arrow.status === 'pending');
  return isRight ? null : `“${arrow.name}” is described as “${description}”`;
}

function check(protocol, picture, peers, seeds) {
  const problems = new Set();
  let pairCount = 0;
  for (const seed of seeds)
    playWithFaults({ protocol, seed, peers, picture, holds: seed % 2 === 0 }, (run) => {
      const found = findProblems(run, layOutSandboxTimeline(run.session, BOX));
      pairCount += found.pairCount;
      for (const problem of found.problems) problems.add(`${problem}, with seed ${seed}`);
    });
  expect([...problems]).toEqual([]);
  return pairCount;
}

test('a reply is read after its request, and each mark names its server', () => {
  expect(check('basic', 'messages', 3, [1])).toBeGreaterThan(50);
});

test.each(sampleCases(cross(PROTOCOL_NAMES, ['messages', 'ballots', 'instances'], [3, 5])))(
  'in %s, %s with %i servers reads in the order of cause and effect',
  { tags: ['slow'] },
  (protocol, picture, peers) => void check(protocol, picture, peers, [2, 3, 4]),
);
