import { cross, range } from 'd3-array';
import { expect, test } from 'vitest';
import {
  createExperimentScenario,
  getExperiments,
  playExperiment,
} from '#engine/session/experiments/experiments';
import { getHighestSlot } from '#engine/snapshot/logCells';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { createFaults, createPicker } from '#testing/engine/randomFaults.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { layOutSandboxTimeline, PICTURE_BOXES } from '#testing/web/diagrams/sandboxPicture.testkit';

const MAX_MOVE_PX = 12;
const BOXES = ['1440×900', '1280×720'];

/** The arrows that both layouts draw in different places. A lost message ends at its cross instead. */
function listMovedArrows(before, after) {
  return after.arrows.flatMap(({ arrow, x1, x2 }) => {
    const old = before.arrows.find((one) => one.arrow.id === arrow.id);
    if (!old) return [];
    const hasBeenLost = old.arrow.status === 'pending' && arrow.status === 'dropped';
    const distance = Math.max(Math.abs(x1 - old.x1), hasBeenLost ? 0 : Math.abs(x2 - old.x2));
    const px = Math.round(distance * after.fontSize);
    return px > MAX_MOVE_PX ? `${arrow.name} moves by ${px} px` : [];
  });
}

/** Presses Next phase, and returns each pair of stops in one band that has no action between them. */
function listPairsOfStops(run, box, presses) {
  const stops = [];
  while (stops.length < presses && run.goByPhase(1).length > 0) {
    const { trace, eventIndex } = run.state();
    const layout = layOutSandboxTimeline(run.session, PICTURE_BOXES[box]);
    stops.push({
      layout,
      caption: run.caption(),
      band: layout.model.story?.open.firstStep,
      lastAction: trace.actions.findLast((at) => at <= eventIndex),
      slot: layout.model.openSlot ?? null,
      highestSlot: getHighestSlot(run.state().snapshot),
    });
  }
  return stops
    .slice(1)
    .map((after, i) => ({ before: stops[i], after }))
    .filter(
      ({ before, after }) => before.band === after.band && before.lastAction === after.lastAction,
    );
}

const listMoves = (pairs) =>
  pairs.flatMap(({ before, after }) =>
    listMovedArrows(before.layout, after.layout).map((move) => `${move} at “${after.caption}”`),
  );

// A conclusion looks back on its band after a later round, which has no stop but needs a band of its own.
const passesLaterRound = ({ before, after }) =>
  after.slot !== null && after.highestSlot > Math.max(before.highestSlot, after.slot);

test.each(sampleCases(cross([3, 5], BOXES)))(
  'no arrow moves within a band of basic Paxos’s experiments, with %i servers at %s',
  (peers, box) => {
    const pairs = getExperiments('basic').flatMap((experiment) => {
      const run = openRun({ protocol: 'basic', peers });
      playExperiment(
        run.session,
        createExperimentScenario(experiment, run.state().scenario.cluster),
      );
      run.session.playback.pause();
      run.session.choosePicture('messages');
      return listPairsOfStops(run, box, 100).filter((pair) => !passesLaterRound(pair));
    });
    expect(pairs.length).toBeGreaterThan(10);
    expect(listMoves(pairs)).toEqual([]);
  },
);

// Where rounds for two slots share a band, a caption may turn to the other one. That round then needs
// room for its labels, which matters more than keeping the pale arrows in place.
const turnsToOtherRound = ({ before, after }) =>
  before.slot !== null && after.slot !== null && before.slot !== after.slot;

// A band that is too long for the plot loses its beginning, rather than have its labels crushed.
const losesBeginning = ({ before, after }) =>
  after.layout.model.firstStep > before.layout.model.firstStep;

test.each(sampleCases(cross([3, 5], BOXES, range(6))))(
  'no arrow moves within a band of a free run, with %i servers at %s, batch %i',
  (peers, box, batch) => {
    const pairs = range(10 * batch, 10 * batch + 10).flatMap((seed) => {
      const pick = createPicker('basic', peers, seed);
      const run = openRun({ protocol: 'basic', peers });
      run.session.choosePicture('messages');
      const getWorld = () => run.state().snapshot.world;
      const { drop, toggleServer, togglePartition, repair } = createFaults(getWorld, run.act, pick);
      return range(6).flatMap((turn) => {
        const sendsRequest = getWorld().clerks[0].state.value === 'idle' && pick(4) > 0;
        if (sendsRequest) run.call(0, pick(['put', 'append', 'get']), `${turn}`);
        else pick([drop, drop, toggleServer, togglePartition, repair])();
        return listPairsOfStops(run, box, pick([1, 2, 3, 12]));
      });
    });
    const usual = pairs.filter((pair) => !turnsToOtherRound(pair) && !losesBeginning(pair));
    expect(usual.length).toBeGreaterThan(Math.max(40, 0.9 * pairs.length));
    expect(listMoves(usual)).toEqual([]);
  },
);
