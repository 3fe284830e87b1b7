import { describe, expect, test } from 'vitest';
import { isClerk } from '#protocols/api/clerkCalls';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { openRun, visitStops } from '#testing/engine/narration/clicks.testkit';
import { loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { findUnlabelled, layOutCaptioned } from '#testing/web/diagrams/citations.testkit';
import { findColumnProblems, layOutShownColumns } from '#testing/web/diagrams/citedColumns.testkit';
import { layOutSandboxLog, PICTURE_BOXES } from '#testing/web/diagrams/sandboxPicture.testkit';
import {
  buildFocusedTimeline,
  ROUND_OPTIONS,
} from '../../../web/diagrams/timeline/model/focusedTimeline.ts';
import { getText } from '../../../web/diagrams/timeline/types/marks.ts';
import { getSlides } from '../../history/slides.ts';
import { isForgottenByAll } from '../../narration/facts/slots/slotFacts.ts';
import { getBugLessonId } from '../../scenario/bugLesson.ts';
import { createRun } from '../../scenario/run.ts';
import { resolveCaption } from '../views/caption.ts';
import { getSubject } from '../views/subject.ts';
import { createExperimentScenario, getExperiments, playExperiment } from './experiments.ts';
import { getFeaturedBugs } from './featuredBugs.ts';
import { createRunWithoutBug } from './withoutBug.ts';

const BOX = PICTURE_BOXES['1280×720'];
/** The messages that tell how far their sender has come. */
const REPORTS = ['promise', 'heartbeat-reply', 'progress'];

const readTexts = ({ texts }) => getText(texts.map(({ label }) => label));

/** What a viewer can tell apart. */
const describePicture = ({ columns, bars }) =>
  JSON.stringify([
    bars.map(readTexts),
    columns.map((placed) => [
      readTexts(placed),
      placed.column.isOutlined === true,
      placed.marks.map(({ mark, lines }) => [mark.kind, mark.reply, getText(lines)]),
    ]),
  ]);

/** The stale reads are drawn whole, where these cited arrows are drawn but find no room for a label. */
const CROWDED_LABELS =
  / (accept(ed)? 1\.S1, S\d to S\d, instance 1|lease request, S1 to S2), .* is labelled “”$/;

/** Steps through an experiment, and checks that each new caption comes with a new picture that has its evidence. */
function checkStops(scenario) {
  const run = openRun({ protocol: scenario.cluster.protocol });
  playExperiment(run.session, scenario);
  run.session.playback.pause();
  const problems = [];
  let previous = null;
  visitStops(run, () => {
    const { text, evidence } = resolveCaption(run.state());
    const layout = layOutShownColumns(run);
    const found = layout ? findColumnProblems(run) : findUnlabelled(layOutCaptioned(run), evidence);
    const picture = layout && describePicture(layout);
    const isStill = picture !== null && picture === previous?.picture;
    if (isStill && evidence.state !== 'min') found.push(`has the picture of “${previous.text}”`);
    problems.push(...found.map((one) => `${text} ${one}`));
    previous = { picture, text };
  });
  const isStaleRead = scenario.cluster.broken?.some((id) => /local-read|lease/.test(id));
  expect(problems.filter((one) => !(isStaleRead && CROWDED_LABELS.test(one)))).toEqual([]);
  return run;
}

describe.each(PROTOCOL_NAMES)('in %s', (protocol) => {
  const experiments = [3, 5].flatMap((peers) =>
    getExperiments(protocol).map((one) => ({ ...one, peers })),
  );
  test.each(sampleCases(experiments))(
    'every stop of $title is drawn with $peers servers',
    (experiment) => {
      const { state } = checkStops(
        createExperimentScenario(experiment, { protocol, peers: experiment.peers }),
      );
      const { seq } = getSubject(state());
      // With a leader, the machines cover all slots.
      if (protocol === 'basic') expect(isForgottenByAll(state().snapshot, seq)).toBe(false);
    },
  );

  function open(title, peers) {
    const experiment = getExperiments(protocol).find((one) => one.title === title);
    const run = openRun({ protocol });
    playExperiment(run.session, createExperimentScenario(experiment, { protocol, peers }));
    run.session.playback.pause();
    return run;
  }

  test.each([3, 5])('the loser of a split of %i servers learns from a drawn sender', (peers) => {
    const run = open('Split the network', peers);
    const loser = run.model().columns.columns.find(({ proposer }) => proposer).proposer;
    const isLearned = ({ kind, lane }) => kind === 'learned' && lane === loser;
    const findColumn = () =>
      layOutShownColumns(run).columns.find(({ column }) => column.marks.some(isLearned))?.column;
    while (!findColumn()) expect(run.goByPhase(1)).toHaveLength(1);
    const { proposer, marks } = findColumn();
    expect(proposer).toBe(run.state().trace.messages[marks.find(isLearned).message.id - 1].from);
  });

  test.each([3, 5])(
    'the first collection of %i servers draws each report that it took',
    (peers) => {
      const run = open('Block garbage collection', peers);
      run.goByPhase(1);
      const { server, terms } = layOutSandboxLog(run.session, BOX).model.minSum;
      const isReport = ({ id, to }) =>
        `S${to}` === server && REPORTS.includes(run.state().trace.messages[id - 1].message.kind);
      const senders = run
        .model()
        .arrows.filter(isReport)
        .map(({ from }) => `S${from}`);
      const reporters = terms.map((term) => term.server).filter((one) => one !== server);
      expect(senders.toSorted()).toEqual(reporters);
    },
  );

  test('no stop of garbage collection folds a slot, or leaves out one that its caption names', () => {
    const run = open('Block garbage collection', 3);
    visitStops(run, () => {
      const { tracks } = layOutSandboxLog(run.session, BOX);
      const named = /(\d) to (\d)/.exec(run.caption())?.slice(1).map(Number) ?? [];
      expect(tracks.filter(({ parts }) => parts)).toEqual([]);
      expect(tracks.map(({ column }) => column.slot)).toEqual(expect.arrayContaining(named));
    });
  });

  describe.each(getFeaturedBugs(protocol))('the bug $id', ({ id }) => {
    const load = () => loadBundled(getBugLessonId(protocol, id));

    test('ends on its broken rule and its harm, with nothing in flight', () => {
      const layout = layOutShownColumns(checkStops(load()));
      expect(layout === null, 'a stale read stays in Messages').toBe(load().cluster.clerks > 0);
      if (!layout) return;
      const marks = layout.columns.flatMap((placed) => placed.marks);
      expect(marks.map(({ lines }) => getText(lines))).toContainEqual(
        expect.stringMatching(/^⚠.* should /),
      );
      expect(getText(layout.texts.map(({ label }) => label))).toMatch(/both .+ are chosen/i);
      const journeys = marks.flatMap(({ mark }) => [mark.request, mark.answer]);
      expect(journeys.filter((one) => one?.status === 'pending')).toEqual([]);
    });

    test('has a safe companion, whose claims hold and whose events are the same up to the broken rule', () => {
      const companion = createRunWithoutBug(load());
      const [wrong, right] = [load(), companion].map(simulate);
      const { step } = wrong.snapshot.violations[0];
      expect(right.events.slice(0, step)).toEqual(wrong.events.slice(0, step));
      expect(right.snapshot.violations).toEqual([]);
      expect(right.snapshot.cue).toMatchObject({ step: companion.script.length, failure: null });
      expect(checkStops(companion).caption()).toBe(getSlides(companion).at(-1).text);
    });
  });
});

test.each(['local-read', 'multi-local-read', 'lease-never-ends'])(
  '%s marks the server that errs and the client that is harmed',
  (id) => {
    const run = checkStops(loadBundled(`bugs/${id}`));
    const options = { filter: ROUND_OPTIONS.filter, minMessages: 100 };
    const { markers, spans, arrows } = buildFocusedTimeline(run.source(), options);
    const reply = arrows.findLast(({ to }) => isClerk(to));
    const findLane = (kind) => markers.find((one) => one.kind === kind).lane;
    expect(getText(reply.lines)).toMatch(/^reply ./);
    expect(findLane('violation')).toBe(reply.to);
    const leases = spans
      .filter(({ kind }) => kind.endsWith('lease'))
      .map(({ lane, kind }) => `S${lane} ${kind}`);
    if (id === 'lease-never-ends')
      expect(leases).toEqual(['S1 lease', 'S1 expired-lease', 'S2 lease']);
    expect(findLane('rule')).toBe(reply.from);
  },
);

function simulate(scenario) {
  const run = createRun(scenario);
  const events = [];
  let snapshot = run.initial;
  while (!run.isFinished(snapshot)) {
    const event = run.next(snapshot);
    events.push(`${event.type} at ${event.at}`);
    snapshot = run.step(snapshot, event).state;
  }
  return { events, snapshot };
}
