import { cross, range } from 'd3-array';
import { expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { createFaults, createPicker } from '#testing/engine/randomFaults.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { findMissingRequests } from '#testing/web/diagrams/bandTruth.testkit';
import { layOutSandboxTimeline, PICTURE_BOXES } from '#testing/web/diagrams/sandboxPicture.testkit';

const BOXES = [PICTURE_BOXES['1440×900'], PICTURE_BOXES['1280×720']];
/** Slow messages, like held ones, outlive the band in which they were sent. */
const NETWORKS = [{}, {}, { duplicate: 0.3, loss: 0.1, delay: [5, 60] }, { delay: [2, 120] }];

/** Presses Next phase between random requests and faults. Returns what each stop's picture lacks. */
function listProblemsByStop(protocol, peers, seed) {
  const pick = createPicker(protocol, peers, seed);
  const run = openRun({ protocol, peers, clerks: 2 });
  run.session.choosePicture('messages');
  const getWorld = () => run.state().snapshot.world;
  const faults = createFaults(getWorld, run.act, pick);
  const { drop, releaseMessages, toggleServer, togglePartition, repair } = faults;
  const hold = () => faults.disturbMessages([null, 'hold']);
  const likely = [hold, releaseMessages, toggleServer].flatMap((fault) => [fault, fault]);
  faults.setConditions(NETWORKS[Math.floor(seed / 2) % NETWORKS.length]);
  const stops = [];
  for (const turn of range(7)) {
    const client = seed % 2 === 1 ? pick(2) : 0;
    const sendsRequest = getWorld().clerks[client].state.value === 'idle' && pick(4) > 0;
    if (sendsRequest) run.call(client, 'put', `${turn}`);
    else pick([drop, ...likely, togglePartition, repair])();
    let presses = pick([1, 2, 3, 12]);
    while (presses-- > 0 && run.goByPhase(1).length > 0) {
      const layout = layOutSandboxTimeline(run.session, BOXES[seed % 4 < 2 ? 0 : 1]);
      const place = `seed ${seed}, event ${run.state().eventIndex}`;
      stops.push(findMissingRequests(run.source(), layout).map((one) => `${place}: ${one}`));
    }
  }
  return stops;
}

test.each(sampleCases(cross(PROTOCOL_NAMES, [3, 5], range(2))))(
  'a drawn reply has its request, in %s with %i servers, batch %i',
  (protocol, peers, batch) => {
    const seeds = range(100 + 4 * batch, 104 + 4 * batch);
    const stops = seeds.flatMap((seed) => listProblemsByStop(protocol, peers, seed));
    expect(stops.length).toBeGreaterThan(20);
    expect(stops.flat()).toEqual([]);
  },
);
