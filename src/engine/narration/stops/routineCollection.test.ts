import { cross, range } from 'd3-array';
import { expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { createFaults, createPicker } from '#testing/engine/randomFaults.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';

const open = (protocol, peers = 3) =>
  openRun({ protocol, peers, ...(protocol === 'pmmc' && { improvements: ['clearing'] }) });

const getKinds = ({ captionTopic }) => captionTopic.parts?.map(({ kind }) => kind) ?? [];

/** Presses Next phase, also through garbage collection, and returns the stops. */
function press(run, count = 40) {
  const stops = [];
  while (stops.length < count && run.session.playback.nextPhase()) {
    const state = run.state();
    stops.push({ eventIndex: state.eventIndex, kinds: getKinds(state) });
  }
  return stops;
}

/** Sends a Put for each value, and returns whether any of its stops was at a move of Min. */
const stopsAtMin = (run, values) =>
  [...values].map((value) => {
    run.call(0, 'put', value);
    return press(run).some(({ kinds }) => kinds.includes('min'));
  });

test.each(PROTOCOL_NAMES)(
  'in %s, only the first garbage collection of a calm run is a stop',
  {
    tags: ['slow'],
  },
  (protocol) => {
    expect(stopsAtMin(open(protocol), 'wxyz').filter(Boolean)).toHaveLength(1);
  },
);

test.each([
  ['x', false],
  ['xy', true],
])(
  'after a follower has missed %j, the collection that frees them is a stop: %s',
  (values, isStop) => {
    const run = open('multi');
    run.act({ type: 'crash', node: 3 });
    expect(stopsAtMin(run, values)).not.toContain(true);
    run.act({ type: 'restart', node: 3 });
    expect(press(run).some(({ kinds }) => kinds.includes('min'))).toBe(isStop);
    expect(stopsAtMin(run, 'uv')).not.toContain(true);
  },
);

test.each(sampleCases(cross(PROTOCOL_NAMES, range(6))))(
  'in %s, Previous retraces Next phase after faults, seed %i',
  { tags: ['slow'] },
  (protocol, seed) => {
    const pick = createPicker(protocol, seed);
    const run = open(protocol, seed % 3 === 2 ? 5 : 3);
    const faults = createFaults(() => run.state().snapshot.world, run.act, pick);
    const forwards = [];
    const actions = [];
    function actAndPlay(act) {
      act();
      actions.push(run.state().eventIndex);
      forwards.push(...press(run));
    }
    function send(count) {
      for (const value of range(count)) actAndPlay(() => run.call(0, 'put', `${value}`));
    }
    for (const _ of range(2)) {
      send(pick([0, 1, 2]));
      actAndPlay(pick([faults.crash, faults.cutOff]));
      send(pick([1, 2, 3]));
      actAndPlay(faults.repair);
      send(1);
    }

    const backwards = [];
    while (run.state().eventIndex > actions[0]) {
      const state = run.state();
      if (!actions.includes(state.eventIndex))
        backwards.unshift({ eventIndex: state.eventIndex, kinds: getKinds(state) });
      run.session.playback.previousPhase();
    }
    expect(backwards).toEqual(forwards);
  },
);
