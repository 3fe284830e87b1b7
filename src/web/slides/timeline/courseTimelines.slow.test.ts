import { pairs } from 'd3-array';
import { expect, test } from 'vitest';
import { isTourScenario } from '#engine/scenario/course/tour';
import { segmentCrossesBox } from '#lib/geometry';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { getText } from '../../diagrams/timeline/types/marks.ts';
import { layoutRun, RUNS } from './courseTimelines.testkit.ts';

function findProblems({ slide, model, layout }) {
  const getHeading = ({ lines }) => lines[0][0].text;
  const isLabelled = (arrow) =>
    layout.labels.some(({ request: { kind, arrow: other } }) => {
      const isSibling = other?.from === arrow.from || other?.to === arrow.to;
      return (
        kind === 'arrow' &&
        isSibling &&
        other.focus === 'pointed' &&
        getHeading(other) === getHeading(arrow)
      );
    });
  const covers = ({ request, box }) =>
    layout.arrows.some(
      (one) =>
        one.arrow !== request.arrow && one.arrow.focus === 'pointed' && segmentCrossesBox(one, box),
    );
  return [
    ...model.arrows
      .filter((arrow) => arrow.focus === 'pointed' && !isLabelled(arrow))
      .map(({ name }) => `“${name}” has no label`),
    ...layout.labels
      .filter(covers)
      .map(({ request }) => `“${getText(request.rows)}” covers an arrow`),
  ].map((problem) => `slide ${slide + 1}: ${problem}`);
}

const TIMELINES = new Map(
  [...RUNS]
    .filter(([id]) => !isTourScenario(id))
    .map(([id, frames]) => [id, frames.filter(({ question }) => !question)]),
);

/** Each press of Next from one timeline to another. */
const PRESSES = [...RUNS].flatMap(([id, frames]) =>
  pairs(frames, (before, after) => ({
    name: `${id}, ${after.question ? 'question after ' : ''}slide ${after.slide + 1}`,
    before,
    after,
    isLast: after === frames.at(-1),
    keepsDiagrams:
      after.slide - before.slide <= 1 &&
      before.options.diagrams.join() === after.options.diagrams.join(),
  })),
);

const getNames = (presses) => presses.map(({ name }) => name);

test('no run switches between arrows and columns, other than for a last summary', () => {
  const switches = PRESSES.filter(({ before, after, isLast }) => {
    const isSummary = isLast && after.options.picture === 'instances';
    return before.options.picture !== after.options.picture && !isSummary;
  });
  expect(getNames(switches)).toEqual([]);
});

test('the lanes stay where they are while a run shows the same diagrams', () => {
  const getLanes = ({ model, layout, fontSize }) =>
    model.lanes.map(({ id }) => `${id} at ${Math.round(layout.lanes.yOf(id) * fontSize)}`).join();
  const moves = PRESSES.filter(
    ({ before, after, keepsDiagrams }) => keepsDiagrams && getLanes(before) !== getLanes(after),
  );
  expect(getNames(moves)).toEqual([]);
});

/** Whether an arrow that both timelines draw begins, or arrives, in another place. */
const movesArrows = ({ before, after }) =>
  after.layout.arrows?.some(({ arrow, x1, x2 }) => {
    const old = before.layout.arrows?.find((one) => one.arrow.id === arrow.id);
    const hasArrived = old?.arrow.status === 'delivered';
    return old && (Math.abs(old.x1 - x1) > 0.01 || (hasArrived && Math.abs(old.x2 - x2) > 0.01));
  });

/** Only a press that begins a new page may move arrows. */
const MAX_MOVING_PRESSES = 17;

test('few presses in the whole course move an arrow that is already drawn', () => {
  const moving = getNames(PRESSES.filter((press) => press.keepsDiagrams && movesArrows(press)));
  expect(moving.length, moving.join('\n')).toBeLessThanOrEqual(MAX_MOVING_PRESSES);
});

test.each(['course/02-two-phases-promise', 'course/04-dueling-proposers', 'course/06-holes'])(
  'the short run %s is laid out once',
  (id) => {
    expect(pairs(RUNS.get(id), (before, after) => movesArrows({ before, after }))).not.toContain(
      true,
    );
  },
);

test('the round that fills a hole stays on one page', () => {
  const round = TIMELINES.get('course/06-holes-no-op').slice(2, 7);
  expect(new Set(round.map(({ layout }) => layout.model.firstStep)).size).toBe(1);
  expect(pairs(round, (before, after) => movesArrows({ before, after }))).not.toContain(true);
});

test.each([...TIMELINES.keys()])(
  'in %s, every message that a slide points at is labelled and uncovered',
  (id) => {
    expect(TIMELINES.get(id).flatMap(findProblems)).toEqual([]);
  },
);

test.each([
  ['an arrow of the step', false, 0],
  ['an arrow of the past', true, 2],
])('few labels in the whole course lie on %s', (_, isPast, most) => {
  const covering = [...TIMELINES].flatMap(([id, slides]) =>
    slides.flatMap(({ slide, layout: { labels, arrows } }) =>
      labels
        .filter(({ request, box }) =>
          arrows.some(
            (one) =>
              one.arrow !== request.arrow &&
              (one.arrow.focus === 'past') === isPast &&
              segmentCrossesBox(one, box),
          ),
        )
        .map(({ request }) => `${id}, slide ${slide + 1}: ${getText(request.rows)}`),
    ),
  );
  expect(covering.length, covering.join('\n')).toBeLessThanOrEqual(most);
});

test('beside the log, no slide labels more than four messages', () => {
  const counts = [...TIMELINES.values()]
    .flat()
    .filter(({ isBesideLog }) => isBesideLog)
    .map(({ layout }) => layout.labels.filter(({ request }) => request.kind === 'arrow').length);
  expect(Math.max(...counts)).toBe(4);
});

test('beside the log, the star names its value only where several are in play', () => {
  const getNotes = (slides) =>
    slides.flatMap(({ model }) => model.notes.map(({ lines }) => getText(lines)));
  expect(getNotes(TIMELINES.get('course/06-holes-no-op'))).toContain('★ chosen');
  const race = layoutRun(getBundledScenarios('.').load('why-paxos/slow-accept.json'));
  expect(getNotes(race)).toContain('★ a=x chosen');
});

test('a growing timeline begins anew with a slide that hides its past', () => {
  const frames = RUNS.get('ten-minutes/holes').filter(({ question }) => !question);
  const getIds = ({ layout }) => layout.arrows.map(({ arrow }) => arrow.id);
  const keepsArrows = (before, after) => getIds(before).map((id) => getIds(after).includes(id));
  const kept = pairs(frames, keepsArrows).map((arrows) => [...new Set(arrows)]);
  expect(kept).toEqual([[true], [false], [true], [true]]);
});

test('only the columns in which a value is chosen are tinted', () => {
  const frames = RUNS.get('ten-minutes/second-proposer').filter(({ question }) => !question);
  const countTinted = ({ model }) =>
    model.columns.columns.filter(({ isChoice }) => isChoice).length;
  expect(frames.map(countTinted)).toEqual([1, 1, 1, 1, 1, 1, 1, 2]);
});

test('a growing timeline has the phase headings that its last slide leaves out', () => {
  const scenario = getBundledScenarios('.').load('ten-minutes.json');
  const withPhases = scenario.script.filter(({ verb }) => verb === 'say').slice(5, 7);
  const script = scenario.script.map((step) =>
    withPhases.includes(step) ? { ...step, arg: { ...step.arg, draw: ['phases'] } } : step,
  );
  const counts = layoutRun({ ...scenario, script }).map(({ layout }) => layout.phases.length);
  expect(counts).toEqual([0, 0, 0, 0, 0, 2, 2, 0]);
});

const getPointed = ({ model }) => model.arrows.filter(({ focus }) => focus === 'pointed');

test.each(['course/08-how-done-travels', 'course/08-relay-and-crash'])(
  'each slide of %s labels at most one Done, and none is dropped',
  (id) => {
    for (const slide of TIMELINES.get(id)) {
      const labels = [...new Set(getPointed(slide).map(({ lines }) => getText(lines)))];
      expect(labels.length).toBeLessThanOrEqual(1);
      for (const label of labels)
        expect(/(with|relays) Done \d$/.test(label), label).toBe(slide.options.showsPiggyback);
      expect(slide.model.arrows.filter(({ status }) => status === 'dropped')).toEqual([]);
    }
  },
);

test('a promise’s label leaves out the slots whose labels are hidden', () => {
  const labels = TIMELINES.get('course/09-leader')
    .flatMap(getPointed)
    .map(({ lines }) => getText(lines));
  expect(labels).toContain('promise 1.S3 accepted 1.S1 Y slot 3');
});

test('the lanes of a reconfiguration name the roles, as they change', () => {
  const roles = layoutRun(getBundledScenarios('course').load('13-change-at-once.json')).map(
    ({ model }) => model.lanes.map((lane) => lane.roles),
  );
  expect(roles[0]).toEqual([
    'replica, leader',
    'replica, leader',
    'acceptor',
    'acceptor',
    'acceptor',
    'spare',
  ]);
  // S6 is an acceptor as soon as slot 1 is applied, before any message reaches it.
  expect(roles.map((lanes) => lanes.at(-1))).toEqual([
    ...Array(3).fill('spare'),
    ...Array(3).fill('acceptor'),
  ]);
});

test('a partition names the servers whose lanes are cut off', () => {
  const [{ model }] = TIMELINES.get('course/12-leader-garbage-collection-five');
  const cutOff = model.spans.filter(({ kind }) => kind === 'cut-off');
  expect(cutOff.map(({ lane }) => lane)).toEqual([2, 4]);
  expect(model.markers.map(({ label }) => label)).toEqual(['partition cuts off S2, S4']);
});

test('a relayed Done is labelled differently from the sender’s own', () => {
  const [own, relayed] = TIMELINES.get('course/08-relay-and-crash').map((slide) =>
    getPointed(slide).map(({ lines }) => getText(lines)),
  );
  expect(own).toEqual(Array(2).fill('promise 1.S1 with Done 0'));
  expect(relayed).toEqual(Array(2).fill('decided k+=b relays Done 0'));
});
