import { describe, expect, test } from 'vitest';
import { describeLoneDecision } from '#engine/narration/sentences/describeLoneDecision';
import { digestSnapshot } from '#engine/scenario/sharing/digests';
import { describeProgressObstacle } from '#engine/snapshot/obstacles';
import { asText, says } from '#testing/captions.testkit';
import { createLessonFixture } from '#testing/engine/session/lessonPlayer.testkit';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { SLIDE_CLICKS } from '../clicks/clickActions.ts';

function whatIfIn({ session, state }) {
  return {
    session,
    state,
    click(...servers) {
      for (const server of servers)
        SLIDE_CLICKS.atServer(state().snapshot, server).perform(session);
    },
    next(times) {
      for (let i = 0; i < times; i++) session.lessonPlayer.next();
    },
    /** Presses Next until nothing new happens, and returns the reported outcome. */
    finish() {
      for (let i = 0; i < 30; i++) {
        if (session.lessonPlayer.hasWhatIfEnded()) return session.lessonPlayer.describeStop();
        session.lessonPlayer.next();
      }
      throw new Error('the what-if does not end');
    },
    calls: () => session.record.externalEvents().filter(({ type }) => type === 'call'),
  };
}

const open = async (address) =>
  whatIfIn(await openTestPage(`view=stage&${address}`, { prefersReducedMotion: () => true }));

async function lesson(id, slide = 1) {
  const page = await open(`scenario=${id}`);
  page.session.lessonPlayer.goToSlide(slide - 1);
  return page;
}

const start = (peer, value) => ({ start: { peer, seq: 0, value } });

describe('a what-if ends with its outcome', () => {
  test('and the next press returns to the slide on which it began', async () => {
    const page = await lesson('introduction', 2);
    const before = page.state();
    page.click(3);
    page.finish();
    expect(page.state().lesson.leftAtSlide).toBe(1);
    page.next(1);
    expect(page.state().lesson).toEqual(before.lesson);
    expect(digestSnapshot(page.state().snapshot)).toBe(digestSnapshot(before.snapshot));
  });

  test.each([
    [
      'introduction',
      1,
      [3],
      expect.stringMatching(/votes of S1 and S2 .*majority.* apple was chosen\.$/),
    ],
    [
      'introduction',
      1,
      [2],
      expect.stringMatching(/votes of S1 and S3 .*majority.* apple was chosen\.$/),
    ],
    ['introduction', 1, [1], expect.stringMatching(/^S2 and S3 can .*majority\.$/)],
    ['introduction', 4, [1], 'apple is chosen, but no server knows it.'],
    [
      'introduction',
      1,
      [2, 3],
      asText(says.noMajority({ up: 1, total: 3, verb: 'is', needed: 2 }), '.'),
    ],
    ['introduction', 1, [1, 2, 3], asText(says.noMajority(), ': ', says.allServersDown(), '.')],
    [
      'life-of-an-append',
      1,
      [1],
      asText(says.retried({ client: 'C1' }), ', and S2 applied k+=x once.'),
    ],
    ['who-may-forget', 1, [1], 'C1 only calls S1, which is down.'],
    ['multi/stable-leader', 1, [1], 'S3 was elected leader, and got a=1 chosen.'],
    ['multi/hole-takeover', 1, [1], 'S2 was elected leader, and got A chosen.'],
    ['pmmc/decided-twice', 1, [1], expect.stringMatching(/^k\+=y lost slot 1 to k\+=x.* slot 2/)],
    ['pmmc/duel-pings', 1, [3], 'S2 was elected leader, and got a chosen.'],
    ['pmmc/roles', 1, [1], 'Every replica is down.'],
    ['pmmc/same-slot', 1, [1], 'Every server that can lead is down.'],
    [
      'pmmc/reconfiguration',
      1,
      [3, 4],
      asText(says.noMajority(), ': only 1 of 3 acceptors is up, and 2 are needed.'),
    ],
  ])('%s, slide %i, crash %j', async (id, slide, servers, outcome) => {
    const page = await lesson(id, slide);
    page.click(...servers);
    expect(page.finish()).toEqual(outcome);
    expect(page.session.lessonPlayer.describeActions()).toEqual(
      servers.map((one) => `S${one} crashes`),
    );
    expect(page.state().snapshot.violations).toEqual([]);
  });

  test('a dropped message delays the decision, and the scripted crash does not happen', async () => {
    const page = await lesson('introduction', 3);
    const { snapshot } = page.state();
    SLIDE_CLICKS.atMessage(snapshot, snapshot.world.wires[0].id).perform(page.session);
    expect(page.finish()).toMatch(/votes of S1 and S3 .*majority.* apple was chosen\.$/);
    expect(page.state().snapshot.world.nodes.map(({ status }) => status)).toEqual([
      'up',
      'up',
      'up',
    ]);
  });

  test.each([
    [[], 'x is not chosen so far, and its proposer S1 is down.'],
    [
      [{ deliver: { kind: 'prepare', to: 'S2' } }, { deliver: { kind: 'promise' } }],
      'x is chosen, but no server knows it.',
    ],
  ])('the only proposer crashes after %j', (steps, reached) => {
    const script = [start('S1', 'x'), ...steps, { say: 'A' }];
    const page = whatIfIn(createLessonFixture(script, { delivery: 'manual' }));
    page.session.lessonPlayer.goToSlide(0);
    page.click(1);
    expect(page.finish()).toBe(reached);
  });

  test.each([
    [5, asText('S1 is ', says.cutOff(), '.')],
    [3, asText(says.noServerReachesMajority(), ': S2 is down, and the network is partitioned.')],
  ])('a partition of %i servers stays as it was', (peers, reason) => {
    const others = ['S2', 'S3', 'S4', 'S5'].slice(0, peers - 1);
    const script = [{ partition: [['S1'], others] }, { say: 'A' }, start('S1', 'x')];
    const page = whatIfIn(createLessonFixture(script, { peers }));
    page.session.lessonPlayer.goToSlide(0);
    page.click(2);
    expect(page.finish()).toBe(reason);
  });

  test('an election is held with manual, instant delivery', () => {
    const script = [{ say: 'A' }, { propose: { peer: 'S1', value: 'x' } }];
    const page = whatIfIn(createLessonFixture(script, { protocol: 'multi', delivery: 'manual' }));
    page.click(1);
    expect(page.finish()).toBe('S2 was elected leader, and got x chosen.');
  });
});

describe('the calls of the lesson', () => {
  test('wait for a crashed server to come back', async () => {
    const page = await lesson('lost-decision');
    page.click(1);
    expect(page.finish()).toMatch(/^S2 and S3 can .*majority\.$/);
    page.click(1);
    expect(page.finish()).toMatch(/apple (is|was) chosen/);
  });

  test('do not repeat a call whose answer the lesson is waiting for, nor make its later ones', () => {
    const call = (value) => ({ call: { clerk: 'C1', op: 'append', key: 'k', value, wait: 5000 } });
    const page = whatIfIn(createLessonFixture([{ say: 'A' }, call('x'), call('y')], { clerks: 1 }));
    page.session.playback.step();
    page.click(3);
    page.finish();
    expect(page.calls().map(({ request }) => request.call.value)).toEqual(['x']);
  });

  test('are retried by their client with manual delivery', () => {
    const script = [{ say: 'A' }, { call: { clerk: 'C1', op: 'put', key: 'k', value: 'x' } }];
    const page = whatIfIn(
      createLessonFixture(script, { protocol: 'multi', clerks: 1, delivery: 'manual' }),
    );
    page.click(2);
    expect(page.finish()).toBe('S1 was elected leader, and got k=x chosen.');
  });

  test('resume when a majority is back', async () => {
    const page = await lesson('multi/stable-leader');
    page.click(2, 3);
    page.finish();
    expect(describeProgressObstacle(page.state().snapshot)).toBe(
      asText(says.noMajority({ up: 1, total: 3, verb: 'is', needed: 2 }), '.'),
    );
    page.click(2);
    expect(describeProgressObstacle(page.state().snapshot)).toBeNull();
    expect(page.finish()).toMatch(/got a=1 chosen/);
  });

  test.each(['introduction', 'life-of-an-append', 'multi/stable-leader', 'pmmc/reconfiguration'])(
    'replay from a link, and continue from there: %s',
    async (id) => {
      const page = await lesson(id);
      page.click(3);
      while (page.calls().length === 0) page.next(1);
      page.next(3);
      const link = page.session.sharing.share();
      const copy = await open(`run=${link.text}`);
      const seen = ({ state }) => [
        state().eventIndex,
        state().problem,
        digestSnapshot(state().snapshot),
      ];
      expect(seen(copy)).toEqual(seen(page));
      expect(copy.finish()).toBe(page.finish());
      expect(seen(copy)).toEqual(seen(page));
    },
  );
});

test('a dropped message leaves the deck, which the speaker window shows, at its slide', async () => {
  const { session, state, next } = await lesson('course/01-why-consensus');
  const left: number[] = [];
  const shown: number[] = [];
  for (const at of session.order.getState().slides.keys()) {
    session.lessonPlayer.goToSlide(at);
    const { snapshot } = state();
    const [wire] = snapshot.world.wires;
    if (!wire || state().scenario.challenge) continue;
    SLIDE_CLICKS.atMessage(snapshot, wire.id).perform(session);
    shown.push(session.order.getState().at);
    next(1);
    shown.push(session.order.getState().at);
    left.push(at, at);
  }
  expect(left).not.toEqual([]);
  expect(shown).toEqual(left);
});

test('a what-if skips late messages about instances that both servers have decided', async () => {
  const { session, state, click, next } = await lesson('course/07-at-most-once', 3);
  const late = state().snapshot.world.wires.filter(({ message }) => message.kind === 'prepare');
  expect(late.length).toBeGreaterThan(0);
  click(1);
  for (let i = 0; i < 10; i++) {
    next(1);
    expect(late.map(({ id }) => id)).not.toContain(session.record.eventAt(state().eventIndex).wire);
  }
});

test('servers that decide alone are narrated without the words of Paxos', async () => {
  const { session, state, click, next, finish } = await lesson('course/01-one-seat', 2);
  const { recordAt, snapshotAt } = session.record;
  click(2);
  const sentences = [1, 2].map(() => {
    next(1);
    const { eventIndex, snapshot } = state();
    return describeLoneDecision(recordAt(eventIndex), snapshotAt(eventIndex - 1), snapshot);
  });
  expect(sentences).toEqual([
    'S1 decides Ann at once, and tells the others.',
    'S3 hears from S1, and decides Ann.',
  ]);
  click(1);
  expect(finish()).toMatch(/decided\.$/);
});
