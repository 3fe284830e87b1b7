import { expect, test } from 'vitest';
import { getValueBadge } from '#engine/narration/facts/valueBadges';
import { digestSnapshot } from '#engine/scenario/sharing/digests';
import { openNewRun } from '#engine/session/sandbox/newRun';
import { getCaption } from '#engine/session/views/caption';
import { createFaults, createPicker } from '#testing/engine/randomFaults.testkit';
import { testSeeds } from '#testing/engine/scenario/seeds.testkit';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { getRunStops, MAX_STOPS } from './runStops';

const readStop = ({ store, record }) => ({
  event: store.getState().eventIndex,
  caption: getCaption(store.getState(), record),
});

async function openRun(protocol, peers = 3) {
  const { session, state } = await openTestPage('view=sandbox');
  openNewRun(session, { protocol, peers });
  const act = (event) => session.actions.perform(event, '');
  function put(value) {
    const { nodes, clerks } = state().snapshot.world;
    const call = { op: 'put', key: 'a', value, servers: nodes.map(({ address }) => address) };
    act({ type: 'call', node: clerks[0].address, request: { type: 'call', call } });
  }
  return { session, state, act, put };
}

/** The stops from the start, as a lecturer finds them. */
function pressNext(session, limit) {
  const stops = [];
  session.playback.goToStart();
  while (stops.length < limit && session.playback.nextPhase()) stops.push(readStop(session));
  return stops;
}

testSeeds(
  'the deck of a generated run has the stops of Next, and leaves the page as it was',
  30,
  async (seed) => {
    const pick = createPicker(173, seed);
    const protocol = ['basic', 'multi', 'pmmc'][seed % 3];
    const { session, state, act, put } = await openRun(protocol, pick([3, 5]));
    const faults = createFaults(() => state().snapshot.world, act, pick);
    // The first value is left on another branch, so the colours do not follow from this one.
    put('undone');
    session.actions.undo();
    for (let request = 0; request < 3; request++) {
      put(`v${request}`);
      for (let presses = pick(6); presses > 0; presses--) session.playback.nextPhase();
      pick([faults.drop, faults.toggleServer, () => {}])();
    }
    faults.repair();
    session.playback.seek(pick(state().length + 1));

    const describePage = () => ({
      digest: digestSnapshot(state().snapshot),
      path: session.record.getCurrentRun().path,
      undoable: state().undoable,
      badges: state().trace.requests.map(({ value }) => getValueBadge(state().scenario, value)),
    });
    const before = describePage();
    const { slides, isPartial } = getRunStops(session);
    expect(describePage()).toEqual(before);

    const found = slides.map(({ stop }) => readStop(stop));
    const all = pressNext(session, 3 * MAX_STOPS);
    const first = all.findIndex(({ event }) => event === found[0].event);
    expect(found).toEqual(all.slice(first, first + MAX_STOPS));
    expect(isPartial).toBe(all.length > MAX_STOPS);

    const { stop } = pick(slides);
    session.playback.goToStop(stop.store.getState());
    expect(readStop(session)).toEqual(readStop(stop));
  },
  3,
);

test('a long run gives the stops that lead up to the current one', { tags: ['slow'] }, async () => {
  const { session, put } = await openRun('basic');
  for (let request = 0; request < 12; request++) {
    put(`v${request}`);
    while (session.playback.nextPhase());
  }
  const all = pressNext(session, Number.POSITIVE_INFINITY).map(({ event }) => event);
  expect(all.length).toBeGreaterThan(MAX_STOPS + 5);
  for (const current of [0, MAX_STOPS - 1, MAX_STOPS, MAX_STOPS + 1, all.length - 1]) {
    session.playback.seek(all[current]);
    const { slides, isPartial } = getRunStops(session);
    const end = Math.max(MAX_STOPS, current + 1);
    expect(slides.map(({ stop }) => readStop(stop).event)).toEqual(all.slice(end - MAX_STOPS, end));
    expect(isPartial).toBe(true);
  }
});
