import { expect, test } from 'vitest';
import { getValueBadge } from '#engine/narration/facts/valueBadges';
import { digestSnapshot } from '#engine/scenario/sharing/digests';
import { LIBRARY_OPTIONS, openNewRun } from '#engine/session/sandbox/newRun';
import { getCaption } from '#engine/session/views/caption';
import { says } from '#testing/captions.testkit';
import { createFaults, createPicker } from '#testing/engine/randomFaults.testkit';
import { testSeeds } from '#testing/engine/scenario/seeds.testkit';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { findRunStops, listRunStops } from './runStops.ts';

const readStop = ({ store }) => ({
  event: store.getState().eventIndex,
  caption: getCaption(store.getState()),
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
function pressNext(session) {
  const stops = [];
  session.playback.goToStart();
  while (session.playback.nextPhase()) stops.push(readStop(session));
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
    const slides = await findRunStops(session, new AbortController().signal);
    expect(describePage()).toEqual(before);

    const found = slides.map(({ stop }) => readStop(stop));
    expect(found).toEqual(pressNext(session));

    const { stop } = pick(slides);
    session.playback.goToStop(stop.store.getState());
    expect(readStop(session)).toEqual(readStop(stop));
  },
  3,
);

test('a long run gives all its stops, from any of them', { tags: ['slow'] }, async () => {
  const { session, state, put } = await openRun('basic');
  for (let request = 0; request < 12; request++) {
    put(`v${request}`);
    while (session.playback.nextPhase());
  }
  const all = pressNext(session);
  expect(all.length).toBeGreaterThan(80);
  session.playback.seek(state().length >> 1);
  expect([...listRunStops(session)].map(({ stop }) => readStop(stop))).toEqual(all);
});

test.each(['basic', 'multi', 'pmmc'])(
  'no slide of an empty %s run asks for a press',
  async (protocol) => {
    const { session } = await openRun(protocol);
    const captions = [...listRunStops(session)].map(({ stop }) => readStop(stop).caption);
    expect(captions.join(' ')).toMatch(/server|S\d/);
    expect(captions.join(' ')).not.toMatch(/press|choose/i);
  },
);

test.each(['basic', 'multi', 'pmmc'])('the deck of a livelock in %s ends', async (protocol) => {
  const { session, act, put } = await openRun(protocol);
  act({ type: 'timeouts', timerMs: { heartbeat: 50, election: 5, retry: 5, retryMax: 5 } });
  put('v');
  let count = 0;
  for (const _ of listRunStops(session)) expect(++count).toBeLessThan(200);
  expect(count).toBeGreaterThan(2);
});

test('cancelling ends the search for stops', async () => {
  const { session, put } = await openRun('basic');
  put('v');
  await expect(findRunStops(session, AbortSignal.abort())).rejects.toThrow(/abort/);
});

test('the deck of a library run has a stop for each call, and none for a Status', async () => {
  const { session, act } = await openRun('basic');
  openNewRun(session, LIBRARY_OPTIONS);
  act({ type: 'call', node: 1, request: { type: 'start', seq: 0, value: 'pear' } });
  while (session.playback.nextPhase());
  act({ type: 'call', node: 2, request: { type: 'done', seq: 0 } });
  session.callStatus({ server: 2, seq: 0 });
  const slides = await findRunStops(session, new AbortController().signal);
  const captions = slides.map(({ stop }) => readStop(stop).caption);
  expect(captions[0]).toMatch(says.startCalled({ server: 'S1', seq: 0, value: 'pear' }));
  expect(captions.at(-1)).toMatch(says.doneCalled({ server: 'S2', seq: 0 }));
});
