import { expect, test } from 'vitest';
import { keyedHash, randomIntBetween } from '#lib/random';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { getStopsUntilRest } from './rest.ts';

// Lecturers rehearse with these stops, so a change to them has to be deliberate. Each line of the
// files in `pinned` is one generated run: its actions, and the event and the kind of each stop.

function describeRun(protocol, seed) {
  const run = openRun({ protocol, peers: seed % 4 === 0 ? 5 : 3, clerks: 2 });
  const { session, state } = run;
  let draws = 0;
  const pick = (list) => list[randomIntBetween(keyedHash(seed, draws++), 0, list.length - 1)];
  const told = [];

  function act() {
    const { nodes, wires, cuts, weather } = state().snapshot.world;
    const { address, status } = pick(nodes);
    const others = nodes.map((node) => node.address).filter((other) => other !== address);
    const action = pick([
      { type: status === 'up' ? 'crash' : 'restart', node: address },
      { type: status === 'up' ? 'crash' : 'restart', node: address },
      cuts.length > 0 ? { type: 'heal' } : { type: 'partition', groups: [[address], others] },
      { type: 'cut', link: { from: pick(others), to: address } },
      { type: 'weather', weather: { ...weather, delay: [5, pick([40, 300])] } },
      ...wires.slice(0, 2).map(({ id }) => ({ type: 'drop', wire: id })),
      { type: 'call' },
    ]);
    if (action.type === 'call') run.call(1, 'append', 'y');
    else run.act(action);
    told.push(`[${action.type}]`);
  }

  function press(count) {
    for (let i = 0; i < count && session.playback.nextPhase(); i++) {
      const { eventIndex, captionTopic } = state();
      told.push(`${eventIndex}:${captionTopic.parts?.[0].kind ?? 'rest'}`);
    }
  }

  run.call();
  for (let i = 0; i < seed % 5; i++) {
    press(pick([0, 1, 2, 3, 5]));
    act();
  }
  const { eventIndex } = state();
  press(40);
  session.playback.seek(eventIndex);
  run.call(0, 'get');
  const stops = [...getStopsUntilRest({ ...session.record, ...state() })];
  const restsAt = stops.at(-1)?.step.eventIndex ?? state().eventIndex;
  run.rest();
  expect(state().eventIndex, `Play and Next phase end together, with seed ${seed}`).toBe(restsAt);
  return `${seed}: ${told.join(' ')} | played to ${state().eventIndex}\n`;
}

test.each(['basic', 'multi', 'pmmc'])(
  'generated runs of %s keep their stops',
  { tags: ['slow'] },
  async (protocol) => {
    const lines = Array.from({ length: 40 }, (_, seed) => describeRun(protocol, seed));
    await expect(lines.join('')).toMatchFileSnapshot(`pinned/${protocol}.txt`);
  },
);
