import { describe, expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { anyOf, inOrder, says, startsWith } from '#testing/captions.testkit';
import { listBandNames } from '#testing/engine/narration/clicks.testkit';
import { openBusySandbox } from '#testing/engine/session/busySandbox.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { LOW_BOX, layOutSandboxTimeline } from '#testing/web/diagrams/sandboxPicture.testkit';
import { getText } from '../../../web/diagrams/timeline/types/marks.ts';
import { findConnectedLeader } from '../../narration/facts/busyRunQueries.ts';
import { listCatchUps } from '../../narration/facts/slots/catchUps.ts';

const OUTAGES = ['crash', 'partition'].flatMap((fault) =>
  ['proposer', 'follower'].flatMap((victim) =>
    [1, 3].flatMap((clerks) => [2, 6].map((missed) => ({ fault, victim, clerks, missed }))),
  ),
);

function testOutages(title, check) {
  for (const outage of sampleCases(OUTAGES)) {
    const { fault, victim, clerks, missed } = outage;
    const name = `${title}: a ${victim}’s ${fault}, ${clerks} × ${missed} requests`;
    test(name, { tags: ['slow'] }, () => check(outage));
  }
}

const getLeader = ({ state }) => findConnectedLeader(state().snapshot);

/** Breaks a server while accepts are in flight, and returns its repair. */
function beginOutage(sandbox, { fault, victim }) {
  sandbox.playRequests(2);
  const accept = sandbox.awaitMessage('accept');
  const { from } = sandbox.state().trace.messages[accept - 1];
  const node = victim === 'proposer' ? from : (from % 3) + 1;
  const others = [1, 2, 3].filter((one) => one !== node);
  const isCrash = fault === 'crash';
  sandbox.act(isCrash ? { type: 'crash', node } : { type: 'partition', groups: [[node], others] });
  return isCrash ? { type: 'restart', node } : { type: 'heal' };
}

/** The bands and labels that have found room. */
function readPicture({ session }) {
  const layout = layOutSandboxTimeline(session, LOW_BOX);
  return [
    ...listBandNames(layout),
    ...layout.labels.map(({ request }) => getText(request.rows)),
  ].join();
}

/** The captions up to the next outcome. */
function playRecovery(sandbox, onChange = () => {}) {
  const { state, caption, playUntil } = sandbox;
  const captions = [caption()];
  let seenAt = state().eventIndex;
  playUntil(
    () => state().captionTopic === 'outcome',
    () => {
      const isNewCaption = caption() !== captions.at(-1);
      if (isNewCaption) captions.push(caption());
      if (isNewCaption || state().eventIndex !== seenAt) onChange();
      seenAt = state().eventIndex;
    },
  );
  return captions;
}

describe.each(PROTOCOL_NAMES)('a recovery under Keep sending in %s', (protocol) => {
  testOutages('tells its election and its catch-up, and draws the latter', (outage) => {
    const { clerks, missed } = outage;
    const sandbox = openBusySandbox({ protocol, clerks });
    const { state, caption } = sandbox;
    const repair = beginOutage(sandbox, outage);
    expect(playRecovery(sandbox).at(-1)).not.toMatch(/(instance|slot) 0\b/);
    sandbox.playRequests(missed * clerks);
    const leader = getLeader(sandbox);
    const [{ server }] = state().trace.lags.filter(({ closedAt }) => closedAt === null);
    sandbox.act(repair);
    const undrawn = new Set();
    const captions = playRecovery(sandbox, () => {
      const hasBegun = listCatchUps(state()).some(({ decisions }) => decisions.length > 0);
      const isTold =
        hasBegun && anyOf(/catch(es)? up/, says.catchingUp(), says.caughtUp()).test(caption());
      if (isTold && !/catch|caught|already chosen/.test(readPicture(sandbox)))
        undrawn.add(caption());
    });
    const slots = listCatchUps(state()).find((one) => one.server === server).missed;
    const told = captions.join('\n');
    expect(told).toMatch(says.catchingUp({ slots: new RegExp(`${slots.length} \\w+`) }));
    expect(captions.at(-1), told).toMatch(inOrder(startsWith(`S${server} `), says.caughtUp()));
    expect(captions.slice(0, -1).join('\n')).not.toMatch(
      anyOf(says.minMoves(), says.garbageCollects()),
    );
    if (getLeader(sandbox) !== leader)
      expect(told).toMatch(
        anyOf(
          says.elected({ server: `S${getLeader(sandbox)}` }),
          says.tookOver({ server: `S${getLeader(sandbox)}` }),
          new RegExp(`S${getLeader(sandbox)} (won a new|leads now)`),
        ),
      );
    expect([...undrawn].join()).toBe('');
  });

  testOutages('has the same stops by Play, Next phase and Previous', (outage) => {
    const { clerks, missed } = outage;
    const [played, stepped] = [0, 1].map(() => openBusySandbox({ protocol, clerks }));
    const { playback } = stepped.session;
    const getPlace = () => ({ at: stepped.state().eventIndex, caption: stepped.caption() });
    const [repair] = [played, stepped].map((sandbox) => beginOutage(sandbox, outage));
    for (const sandbox of [played, stepped]) {
      sandbox.playRequests(missed * clerks);
      sandbox.act(repair);
    }
    const wanted = played.calls().length + 3 * clerks;
    const captions = played.listCaptions(3 * clerks);
    const places = [getPlace()];
    while (stepped.calls().length < wanted) {
      expect(playback.nextPhase()).toBe(true);
      places.push(getPlace());
    }
    // Between two stops, Play also shows how the cluster stands while a request begins.
    const isNews = (caption) => !startsWith(says.allServersUp()).test(caption);
    const steppedCaptions = places.map(({ caption }) => caption);
    expect(steppedCaptions.slice(0, -1).filter(isNews)).toEqual(captions.filter(isNews));
    for (const place of places.toReversed().slice(1)) {
      playback.previousPhase();
      expect(getPlace()).toEqual(place);
    }
    for (const place of places.slice(1)) {
      playback.nextPhase();
      expect(getPlace()).toEqual(place);
    }
  });

  test('ends Next phase without a majority, and goes on after the repair', () => {
    const { session, caption, calls, act } = openBusySandbox({ protocol });
    const { playback } = session;
    playback.pause();
    act({ type: 'crash', node: 1 });
    act({ type: 'crash', node: 2 });
    for (let press = 0; playback.nextPhase(); press++) expect(press).toBeLessThan(5);
    const outcome = caption();
    expect(outcome).toMatch(says.stillWaiting({ client: 'C1' }));
    act({ type: 'restart', node: 2 });
    playback.previousPhase();
    expect(caption()).toBe(outcome);
    for (let press = 0; calls().length < 2; press++) {
      expect(press).toBeLessThan(12);
      expect(playback.nextPhase()).toBe(true);
    }
  });
});
