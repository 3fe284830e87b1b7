import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { boxesOverlap } from '#lib/geometry';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { scenario as createScenario } from '#testing/engine/scenario/cluster.testkit';
import { scaleCount } from '#testing/lib/scale.testkit';
import { getText } from '../../diagrams/timeline/types/marks.ts';
import { layoutRun, RUNS } from './courseTimelines.testkit.ts';

const NAMED_RUNS = [...RUNS].filter(([, frames]) => frames[0]?.options.showsRounds);

const getName = ({ slide, question }) => `${question ? 'question after ' : ''}slide ${slide + 1}`;

const getResults = ({ bands, phases }) => [
  ...bands.flatMap(({ result }) => (result ? getText(result.rows) : [])),
  ...phases.map(({ phase }) =>
    phase.tally.isInProgress ? 'in progress' : getText([phase.result]),
  ),
];

const describeRounds = ({ layout }) =>
  [
    layout.bands.map(({ title }) => getText(title.rows)),
    layout.brackets.map(({ name }) => name[0].text),
    getResults(layout),
  ]
    .map((texts) => texts.join(', '))
    .join(' | ');

describe.each(NAMED_RUNS)('the named rounds of %s', (_, frames) => {
  test('cost no arrow or label', () => {
    const { scenario } = frames[0].source;
    const unnamed = layoutRun({
      ...scenario,
      playback: { ...scenario.playback, namedRounds: false },
    });
    const losses = frames.flatMap((frame, i) => {
      const { arrows, labels } = frame.layout;
      const saysChosen = getResults(frame.layout).some((text) => text.includes('★'));
      const lostArrows = unnamed[i].layout.arrows
        .filter(({ arrow }) => !arrows.some((one) => one.arrow.id === arrow.id))
        .map(({ arrow }) => arrow.name);
      const lostLabels = unnamed[i].layout.labels
        .filter(({ request }) => !labels.some((one) => one.request.key === request.key))
        .filter(({ request }) => !(saysChosen && request.note?.kinds.includes('chosen')))
        .map(({ request }) => getText(request.rows));
      return [...lostArrows, ...lostLabels].map((text) => `${getName(frame)}: ${text}`);
    });
    expect(losses).toEqual([]);
  });

  test('have texts that no label covers', () => {
    for (const frame of frames) {
      const { bands, brackets, phases, labels } = frame.layout;
      const boxes = [
        ...bands.flatMap(({ title, result }) => [title.box, result?.box ?? []].flat()),
        ...brackets.map(({ box }) => box),
        ...phases.map(({ tally }) => tally),
      ];
      const covering = labels.filter(({ box }) => boxes.some((one) => boxesOverlap(one, box)));
      expect(
        covering.map(({ request }) => getText(request.rows)),
        getName(frame),
      ).toEqual([]);
    }
  });

  test('have no star where the slide hides what is chosen', () => {
    const hiding = frames.filter(({ options }) => options.chosenSlots.length === 0);
    expect(hiding.flatMap(({ layout }) => getResults(layout)).join()).not.toContain('★');
  });
});

test('a round keeps its past phases, and tells nothing before its slide does', () => {
  expect(RUNS.get('why-paxos/hole').map(describeRounds)).toMatchInlineSnapshot(`
    [
      "instance 0 tried a=x |  | unfinished",
      "instance 0 tried a=x, instance 1 a=y | Phase 1, Phase 2, Learn | unfinished, majority, ★ chosen, waits for 0",
      "instance 0 tried a=x, instance 1 a=y | Phase 1, Phase 2, Learn | unfinished, majority, ★ chosen, waits for 0",
      "instance 0 again | Phase 1 | ",
      "instance 0 again no-op | Phase 1, Phase 2 | majority, ★ chosen",
      "instance 0 again no-op | Phase 1, Phase 2, Learn | majority, ★ fills the hole",
    ]
  `);
});

test('a round with messages in flight is not called unfinished when another begins', () => {
  const scenario = getBundledScenarios('course').load('05-replicated-log-store.json');
  const [first] = layoutRun({ ...scenario, playback: { namedRounds: true } });
  expect(describeRounds(first)).toBe('instance 0 k=a |  | ');
});

/** The labels that reach into a round in which nothing of what they describe lies. */
function listStrayLabels({ layout: { labels, bands } }) {
  const countBegun = (step) => bands.slice(1).filter(({ band }) => band.firstStep <= step).length;
  const strays = labels.filter(({ request: { arrow, wait, note, step }, box }) => {
    const first = countBegun((arrow?.sent ?? wait?.from ?? note?.at)?.step ?? step);
    const last = countBegun((arrow?.end ?? wait?.to ?? note?.at)?.step ?? step);
    const others = bands.filter((_, i) => i < first || i > last);
    return others.some(
      ({ ground }) => box.x < ground.x + ground.width && box.x + box.width > ground.x,
    );
  });
  return strays.map(({ request }) => getText(request.rows));
}

const ROUNDS = fc.record({
  peers: fc.constantFrom(3, 5),
  proposers: fc.array(fc.constantFrom('S1', 'S2', 'S3'), { minLength: 2, maxLength: 3 }),
  firstValue: fc.constantFrom('a', 'apple', 'blueberry'),
  show: fc.constantFrom(['timeline'], ['timeline', 'log']),
  growingTimeline: fc.boolean(),
  seed: fc.integer({ min: 1, max: 1000 }),
});

/** Plain rounds, one after the other, with a slide for each. */
function createRounds({ peers, proposers, firstValue, show, growingTimeline, seed }) {
  const values = [firstValue, 'pear', 'fig'];
  const script = proposers.flatMap((peer, seq) => [
    { start: { peer, seq, value: values[seq] } },
    { until: { when: { decided: { seq, peers } }, within: 1000 } },
    { say: { text: `Round ${seq}.`, show } },
  ]);
  const playback = { namedRounds: true, growingTimeline };
  return { ...createScenario(script, { edition: 3, peers, seed }), playback };
}

describe('a label stays within its round', () => {
  test.each(NAMED_RUNS)('in %s', (_, frames) => {
    expect(frames.flatMap(listStrayLabels)).toEqual([]);
  });

  test('in generated scenarios', async () => {
    const staysWithin = fc.property(ROUNDS, (rounds) => {
      const frames = layoutRun(createRounds(rounds));
      expect(frames).toHaveLength(rounds.proposers.length);
      expect(frames.flatMap(listStrayLabels)).toEqual([]);
    });
    await fc.assert(staysWithin, { numRuns: scaleCount(24) });
  });
});
