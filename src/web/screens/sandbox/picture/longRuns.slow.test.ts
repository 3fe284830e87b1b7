import { groups, max } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { getMessageCategory } from '#protocols/registry/messages';
import { formatBallot } from '#protocols/shared/ballot';
import { countCalls } from '#testing/countCalls.testkit';
import { playUnhealthyRun } from '#testing/engine/unhealthyRuns.testkit';
import { drawSandbox, layOutCluster, openBranch } from '#testing/web/diagrams/drawViews.testkit';
import { buildSandboxTimeline } from '#testing/web/diagrams/sandboxPicture.testkit';
import {
  buildSandboxCluster,
  getClusterSource,
} from '../../../diagrams/cluster/model/sandboxCluster.ts';

const PICTURES = ['messages', 'ballots', 'instances', 'cluster'];

/** The calls that six steps make in each picture, caption and log included. */
async function countSteps(name, protocol, scale) {
  const branch = playUnhealthyRun(name, protocol, scale);
  const session = await openBranch(branch);
  const counts = [];
  for (const picture of PICTURES) {
    session.choosePicture(picture);
    session.playback.seek(branch.length);
    drawSandbox(session);
    counts.push(
      await countCalls(() => {
        for (let i = 0; i < 6; i++) {
          session.playback.stepToChange();
          drawSandbox(session);
        }
      }),
    );
  }
  return counts;
}

// A step reads up to 300 attempts, so the shorter run must be long enough to have as many. Two
// runs keep a quick pass over the duel's promises or the missed slots, and may only not grow faster.
test.each([
  ['duel', 'basic', 2],
  ['livelock', 'basic', 1.5],
  ['livelock', 'pmmc', 1.5],
  ['minority', 'basic', 1.5],
  ['catch-up', 'basic', 1.5],
  ['catch-up', 'pmmc', 2.2],
])(
  '%s, %s: at twice the length, a step makes less than %d times the calls',
  async (name, protocol, limit) => {
    const shorter = await countSteps(name, protocol, 6);
    const longer = await countSteps(name, protocol, 12);
    for (const [i, picture] of PICTURES.entries())
      expect(longer[i] / shorter[i], picture).toBeLessThan(limit);
  },
);

test('Slots looks up a contested slot only a few times in a step of a livelock', async () => {
  const session = await openBranch(playUnhealthyRun('livelock', 'pmmc', 10));
  session.choosePicture('instances');
  drawSandbox(session);
  const lookUps = await countCalls(() => {
    session.playback.stepToChange();
    drawSandbox(session);
  }, 'findContest');
  expect(lookUps).toBeLessThan(15);
});

describe('Ballots in a long duel', () => {
  async function openDuel() {
    const branch = playUnhealthyRun('duel', 'basic', 7);
    const session = await openBranch(branch);
    session.choosePicture('ballots');
    const prepares = branch.trace.messages.filter(
      ({ message }) => getMessageCategory(message) === 'prepare',
    );
    const ballots = [...new Set(prepares.map(({ message }) => formatBallot(message.ballot)))];
    return { session, ballots };
  }
  const countBallots = ({ columns }) => new Set(columns.flatMap(({ group }) => group ?? [])).size;

  test('has the latest ballots, and counts all the others', async () => {
    const { session, ballots } = await openDuel();
    const model = buildSandboxTimeline(session).columns;
    expect(ballots.length).toBeGreaterThan(400);
    expect(countBallots(model)).toBeLessThan(30);
    expect(countBallots(model) + model.earlierCount).toBe(ballots.length);
    expect(JSON.stringify(model.columns.slice(-2))).toContain(ballots.at(-1));
  });

  test('has further ballots for a user who pans back', async () => {
    const { session, ballots } = await openDuel();
    session.lookAt({ pannedBy: 60 });
    const model = buildSandboxTimeline(session).columns;
    expect(model.columns.length).toBeGreaterThan(60 + 20);
    expect(countBallots(model) + model.earlierCount).toBe(ballots.length);
  });
});

test('Cluster draws a few of a thousand messages in flight, and counts the others', async () => {
  const session = await openBranch(playUnhealthyRun('catch-up', 'pmmc', 10));
  session.updatePreferences({ heartbeats: 'full' });
  const state = session.store.getState();
  const { wires } = state.snapshot.world;
  const drawn = layOutCluster(session).messages.flatMap(({ message }) =>
    message.state === 'in-flight' ? message : [],
  );
  const { omittedCount } = buildSandboxCluster(getClusterSource(state, true));
  const links = groups(drawn, ({ from, to }) => `${from} ${to}`);
  expect(wires.length).toBeGreaterThan(900);
  expect(max(links, ([, all]) => all.length)).toBe(4);
  expect(links.length).toBe(new Set(wires.map(({ from, to }) => `${from} ${to}`)).size);
  expect(drawn.length + omittedCount).toBe(wires.length);
});
