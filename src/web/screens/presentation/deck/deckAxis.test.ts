import { expect } from 'vitest';
import { openNewRun } from '#engine/session/sandbox/newRun';
import { drawsTimers } from '#engine/session/state/lookBack';
import { getLeaders } from '#engine/snapshot/requestOutlook';
import { createPicker } from '#testing/engine/randomFaults.testkit';
import { testSeeds } from '#testing/engine/scenario/seeds.testkit';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { listRunStops } from './runStops.ts';

testSeeds(
  'a takeover’s slides all have the axis that the user chose',
  60,
  async (seed) => {
    const pick = createPicker(194, seed);
    const { session, state } = await openTestPage('view=sandbox');
    openNewRun(session, { protocol: ['multi', 'pmmc'][seed % 2], peers: pick([3, 5]) });
    const servers = state().snapshot.world.nodes.map(({ address }) => address);
    const [leader] = getLeaders(state().snapshot.world);
    function act(event, presses) {
      session.actions.perform(event, '');
      session.playback.pause();
      for (let left = presses; left > 0 && session.playback.nextPhase(); left--);
    }
    const put = (value) => ({
      type: 'call',
      node: 101,
      request: { type: 'call', call: { op: 'put', key: 'a', value, servers } },
    });
    const others = servers.filter((server) => server !== leader);
    const minority = [leader, ...others.slice(0, pick((servers.length - 1) / 2))];
    const groups = [minority, servers.filter((server) => !minority.includes(server))];

    if (pick(2)) act(put('before'), pick(6));
    const faultAt = state().eventIndex + 1;
    act(
      pick([
        { type: 'crash', node: leader },
        { type: 'pause', node: leader },
        { type: 'partition', groups },
      ]),
      pick(3),
    );
    act(put('during'), 40);

    const isToScale = pick(2) === 1;
    if (isToScale) session.lookAt({ axis: 'time' });
    const axes = [...listRunStops(session)]
      .map(({ stop }) => stop.store.getState())
      .filter(({ eventIndex }) => eventIndex >= faultAt)
      .map(drawsTimers);
    expect(new Set(axes)).toEqual(new Set([isToScale]));
  },
  1,
);
