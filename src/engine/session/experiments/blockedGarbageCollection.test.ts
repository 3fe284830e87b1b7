import { cross, pairs, range } from 'd3-array';
import { expect, test } from 'vitest';
import { getProtocol, PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { parseAddress } from '#simulator/address';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { buildLogModel } from '../../../web/diagrams/log/model/buildLogModel.ts';
import { listSumServers } from '../../../web/diagrams/log/model/minSum.ts';
import { RUNNING_LOG_OPTIONS } from '../../../web/diagrams/log/model/runningLog.ts';
import { getSlides } from '../../history/slides.ts';
import { getLogProgress } from '../../snapshot/logMarkers.ts';
import { getProtocolLabels } from '../../snapshot/protocolLabels.ts';
import { getReadingMs } from '../playback/pacing/readingTime.ts';
import { resolveCaption } from '../views/caption.ts';
import { createExperimentScenario, getExperiments, playExperiment } from './experiments.ts';

const FRAME_MS = 50;

function open(protocol, peers) {
  const experiment = getExperiments(protocol).find(({ id }) => id === 'garbageCollection');
  const scenario = createExperimentScenario(experiment, { protocol, peers });
  const run = openRun({ protocol });
  playExperiment(run.session, scenario);
  const slides = getSlides(scenario);
  const observer = slides[0].point[0].server;
  const victim = scenario.script.find(({ verb }) => verb === 'kill').arg.peer;
  const { first } = getProtocol(protocol);

  /** What the log shows, with all slots counted from 0. */
  function look() {
    const state = run.state();
    const { text, evidence } = resolveCaption(state);
    const { minSum } = buildLogModel({
      ...state,
      ...RUNNING_LOG_OPTIONS,
      labels: getProtocolLabels(protocol),
      sumServers: listSumServers(state, evidence),
      isCaptionOnMin: evidence.state === 'min',
    });
    const heard = minSum.terms.find(({ server }) => server === victim).done;
    const { applied } = getLogProgress(state.snapshot, parseAddress(victim));
    return {
      stop: slides.findIndex((slide) => slide.text === text) + 1,
      sumOf: minSum.server,
      min: minSum.min - first,
      heard: heard === null ? null : heard - first,
      applied: applied === null ? null : applied - first,
      isDown: state.snapshot.world.nodes[parseAddress(victim) - 1].status === 'crashed',
    };
  }
  return { ...run, slides, observer, look };
}

/** What each caption claims, at its stop and all the way there. The second and the last tell of Min's moves. */
const CLAIMS = {
  1: { min: 0, heard: null, isDown: false },
  2: { isDown: false },
  3: { min: 1, heard: 0, applied: 0, isDown: true },
  4: { min: 1, heard: 0, applied: 0, isDown: true },
  5: { min: 1, heard: 0, isDown: false },
  6: { isDown: false },
};

test.each(sampleCases(cross(PROTOCOL_NAMES, range(3, 10))))(
  'in %s with %i servers, Next phase has six stops, and Min moves at the second and the last',
  { tags: ['slow'] },
  (protocol, peers) => {
    const { session, look, observer } = open(protocol, peers);
    const stops = [look()];
    while (session.playback.nextPhase()) stops.push(look());
    expect(stops).toMatchObject(
      [0, 1, 1, 1, 1, 4].map((min, i) => ({
        ...CLAIMS[i + 1],
        stop: i + 1,
        min,
        sumOf: observer,
      })),
    );
    for (const stop of stops.slice(0, -1).reverse()) {
      session.playback.previousPhase();
      expect(look()).toEqual(stop);
    }
  },
);

test.each(sampleCases(cross(PROTOCOL_NAMES, [3, 5])))(
  'in %s with %i servers, no caption is false under Play, and each stop holds still to be read',
  { tags: ['slow'] },
  (protocol, peers) => {
    const { session, state, look, playOut, slides, observer } = open(protocol, peers);
    session.playback.pause();
    session.playback.goToStart();
    session.playback.playOn();
    const frames = [];
    playOut(() => {
      const { eventIndex, trace } = state();
      if (trace.requests.some((request) => request.eventIndex <= eventIndex))
        frames.push({ ...look(), eventIndex });
    });

    for (const frame of frames)
      expect(frame).toMatchObject({ ...CLAIMS[frame.stop], sumOf: observer });
    const changes = pairs(frames).filter(([before, now]) => now.stop !== before.stop);
    const stopEvents = slides.map((_, i) => session.record.getSlideEventIndex(i));
    expect(changes.map(([{ stop, eventIndex }]) => [stop, eventIndex])).toEqual(
      stopEvents.slice(0, -1).map((eventIndex, i) => [i + 1, eventIndex]),
    );
    for (const [i, { text }] of slides.slice(0, -1).entries()) {
      const stillFrames = frames.filter(({ eventIndex }) => eventIndex === stopEvents[i]);
      expect(stillFrames.length * FRAME_MS, text).toBeGreaterThanOrEqual(getReadingMs(text));
    }
    expect(frames.at(-1)).toMatchObject({
      stop: 6,
      min: 4,
      eventIndex: stopEvents[5],
    });
  },
);

test('in PMMC, the restart begins no election', { tags: ['slow'] }, () => {
  const { state, goByPhase } = open('pmmc', 3);
  const { eventIndex } = state();
  goByPhase();
  const prepares = state().trace.messages.filter(({ message }) => message.kind === 'p1a');
  expect(prepares.filter(({ sentEventIndex }) => sentEventIndex > eventIndex)).toEqual([]);
});

test('a request during the experiment ends it, and has its phases', { tags: ['slow'] }, () => {
  const { call, goByPhase } = open('basic', 3);
  goByPhase(3);
  call();
  const kinds = goByPhase().flatMap(({ topic }) => topic.parts?.map(({ kind }) => kind) ?? []);
  expect(kinds).toEqual(expect.arrayContaining(['prepare', 'accept', 'chosen', 'decided']));
});
