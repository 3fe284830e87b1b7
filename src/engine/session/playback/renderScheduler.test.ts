import { describe, expect, test } from 'vitest';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';

/** Heartbeats continue forever, so there is always a next event. */
function watched(lookMs = 0) {
  const run = scenario([], { protocol: 'multi', peers: 3 });
  const { session, frames, state } = createTestSession(run, lookMs);
  const { renderScheduler, playback } = session;
  const ring = renderScheduler.createThrottledSession('close');
  const textView = renderScheduler.createThrottledSession('legible');
  const leave = [ring.attach(), textView.attach()];
  const depths = () => [ring, textView].map(({ store }) => store.getState().eventIndex);
  return {
    session,
    playback,
    frames,
    state,
    ring,
    words: textView,
    hideAfterDelay: leave,
    eventIndexes: depths,
  };
}

describe('throttled parts of the page', () => {
  test('are up to date immediately after a manual step', () => {
    const { playback, eventIndexes, ring, session } = watched();
    playback.step();
    expect(eventIndexes()).toEqual([1, 1]);
    expect(ring.clock.now()).toBe(session.clock.now());
    playback.step();
    expect(eventIndexes()).toEqual([2, 2]);
  });

  test('render periodically while a key is held, text separately, and catch up on release', () => {
    const { playback, frames, eventIndexes, session } = watched();
    const drawn = new Set<string>();
    for (let i = 0; i < 40; i++) {
      const before = eventIndexes();
      session.renderScheduler.markRapidStep();
      playback.step();
      expect(eventIndexes(), 'nothing is drawn between two pictures').toEqual(before);
      frames(1);
      drawn.add(
        eventIndexes()
          .map((eventIndex, part) => (eventIndex === before[part] ? '-' : 'drawn'))
          .join(),
      );
    }
    expect([...drawn].sort(), 'words and pictures never together').toEqual([
      '-,-',
      '-,drawn',
      'drawn,-',
    ]);
    frames(8);
    expect(eventIndexes()).toEqual([40, 40]);
  });

  test('that follow closely render together between steps, and take turns during playback', () => {
    const { session, playback, frames, ring } = watched();
    const lanes = session.renderScheduler.createThrottledSession('close');
    lanes.attach();
    /** Counts the frames that rendered one of the two parts, and those that rendered both. */
    function count(pictures: number, action: () => void) {
      const found = { one: 0, both: 0 };
      for (let i = 0; i < pictures; i++) {
        const before = [ring, lanes].map(({ store }) => store.getState());
        action();
        frames(1);
        const drawn = [ring, lanes].filter(({ store }, part) => store.getState() !== before[part]);
        if (drawn.length > 0) found[drawn.length === 1 ? 'one' : 'both']++;
      }
      return found;
    }
    const held = count(40, () => {
      session.renderScheduler.markRapidStep();
      playback.step();
    });
    expect(held.one).toBe(0);
    expect(held.both).toBeGreaterThan(5);
    frames(8);
    playback.setSpeed(1);
    playback.play();
    const played = count(40, () => {});
    expect(played.both).toBe(0);
    expect(played.one).toBeGreaterThan(10);
  });

  test.each([0.05, 0.2, 1])(
    'that are the log and the machines show the same event in every frame at speed %d',
    (speed) => {
      const { session, playback, frames } = watched();
      const [log, machines] = ['log', 'log'].map((pace) =>
        session.renderScheduler.createThrottledSession(pace),
      );
      log.attach();
      playback.setSpeed(speed);
      playback.play();
      frames(2);
      machines.attach();
      frames(8);
      const seen = new Set();
      for (let i = 0; i < 20 / speed; i++) {
        frames(1);
        seen.add(log.store.getState().eventIndex);
        expect(machines.store.getState().eventIndex).toBe(log.store.getState().eventIndex);
      }
      expect(seen.size).toBeGreaterThan(2);
    },
  );

  test('follow playback, and catch up when it stops', () => {
    const { playback, frames, state, eventIndexes, ring, session } = watched();
    playback.setSpeed(1);
    playback.play();
    frames(60);
    const [close = 0, legible = 0] = eventIndexes();
    expect(close, 'words follow later').toBeGreaterThan(legible);
    expect(state().eventIndex).toBeGreaterThanOrEqual(close);
    expect(ring.clock.now(), 'what moves, moves in every picture').toBe(session.clock.now());
    playback.pause();
    expect(eventIndexes()).toEqual([state().eventIndex, state().eventIndex]);
  });

  test('render periodically while running at full speed, and catch up on arrival', () => {
    const { playback, frames, state, eventIndexes, ring, session } = watched(2);
    playback.jumpTo({ event: 400 });
    let [pictures, drawings] = [0, 0];
    for (; state().playing; pictures++) {
      const before = eventIndexes();
      frames(1);
      if (state().playing && String(eventIndexes()) !== String(before)) drawings++;
    }
    expect(state().eventIndex).toBe(400);
    expect(eventIndexes()).toEqual([400, 400]);
    expect(ring.clock.now()).toBe(session.clock.now());
    expect(pictures).toBeGreaterThan(50);
    expect(drawings).toBeLessThan(pictures / 5);
    expect(drawings).toBeGreaterThan(pictures / 10);
  });

  test('do not render a hover at once while fast-forwarding, and catch up afterwards', {
    tags: ['slow'],
  }, () => {
    const { session, playback, frames, ring, words: textView, state } = watched();
    playback.setSpeed(20);
    playback.play();
    frames(30);
    session.hover({ kind: 'server', server: 2 });
    expect(textView.store.getState().hover).toBeNull();
    playback.pause();
    expect(ring.store.getState()).toBe(state());
    expect(ring.clock.now()).toBe(session.clock.now());
  });

  test('follow a drag once per frame, and text periodically', () => {
    const { session, playback, frames, ring, eventIndexes } = watched();
    for (let i = 0; i < 200; i++) playback.step();
    const shown: number[] = [];
    ring.store.subscribe(({ eventIndex }) => shown.push(eventIndex));
    const texts = new Set<number | undefined>();
    const targets = Array.from({ length: 40 }, (_, i) => 190 - 4 * i);
    for (const target of targets) {
      for (const eventIndex of [target + 1, target]) {
        session.renderScheduler.markDragStep();
        playback.seek(eventIndex);
      }
      frames(1);
      texts.add(eventIndexes()[1]);
    }
    expect(shown).toEqual(targets);
    expect(texts.size).toBe(3);
    frames(8);
    expect(eventIndexes()).toEqual([34, 34]);
  });

  test('show a user action immediately during playback', () => {
    const { session, playback, frames, words: textView } = watched();
    playback.play();
    frames(30);
    session.select({ kind: 'server', server: 2 });
    expect(textView.store.getState().selection).toEqual({ kind: 'server', server: 2 });
  });

  test('do not render while unmounted', () => {
    const { playback, eventIndexes, hideAfterDelay } = watched();
    hideAfterDelay[1]?.();
    playback.step();
    expect(eventIndexes()).toEqual([1, 0]);
  });
});

describe('a part that is out of view', () => {
  function scrolledAway() {
    const parts = watched();
    parts.words.setInView(false);
    return parts;
  }

  test('skips steps and seeks, and catches up once the run rests', () => {
    const { playback, frames, eventIndexes, words, session } = scrolledAway();
    for (let i = 0; i < 5; i++) {
      playback.step();
      frames(10);
    }
    playback.seek(3);
    expect(eventIndexes()).toEqual([3, 0]);
    frames(20);
    expect(words.store.getState()).toBe(session.store.getState());
    expect(words.clock.now()).toBe(session.clock.now());
  });

  test('catches up as soon as it is scrolled to, and then follows again', () => {
    const { playback, eventIndexes, words } = scrolledAway();
    playback.step();
    words.setInView(true);
    expect(eventIndexes()).toEqual([1, 1]);
    playback.step();
    expect(eventIndexes()).toEqual([2, 2]);
  });

  test('catches up on request', () => {
    const { playback, eventIndexes, session } = scrolledAway();
    playback.step();
    session.renderScheduler.catchUp();
    expect(eventIndexes()).toEqual([1, 1]);
  });

  test('takes no turn while a key is held', () => {
    const { playback, frames, eventIndexes, session } = scrolledAway();
    for (let i = 0; i < 40; i++) {
      session.renderScheduler.markRapidStep();
      playback.step();
      frames(1);
    }
    frames(8);
    expect(eventIndexes()).toEqual([40, 0]);
    frames(20);
    expect(eventIndexes()).toEqual([40, 40]);
  });

  test('never keeps a run that has been replaced', () => {
    const { session, words, state } = scrolledAway();
    session.open(scenario([], { protocol: 'basic', peers: 5 }), null);
    expect(words.store.getState().scenario).toBe(state().scenario);
    expect(words.store.getState().snapshot.world.nodes).toHaveLength(5);
  });
});
