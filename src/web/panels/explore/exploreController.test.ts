import { describe, expect, test } from 'vitest';
import { narrateSummary } from '#engine/narration/sentences/narrator';
import type { ClusterEvent } from '#protocols/api/world';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import {
  createFakeExplorer,
  createSearchProgress,
  createSearchResult,
} from '#testing/web/panels/fakeExplorer.testkit';
import { createExploreController } from './exploreController';

const DUEL = scenario(
  [
    { start: { peer: 'S1', seq: 0, value: 'x' } },
    { start: { peer: 'S2', seq: 0, value: 'y' } },
    { run: 2000 },
  ],
  { seed: 3 },
);

function lab(file = DUEL) {
  const made = createTestSession(file);
  const fakeExplorer = createFakeExplorer();
  const exploring = createExploreController(made.session, fakeExplorer.explorer);
  return { ...made, hand: fakeExplorer, exploring, told: () => exploring.store.getState() };
}

/** An action that is possible at this snapshot. */
const dropOf = (envelope: number, at = 0): ClusterEvent => ({ type: 'drop', wire: envelope, at });

describe('exploring', () => {
  test('searches with the form’s values, from the cursor', () => {
    const { session, state, exploring, hand: fakeExplorer, told } = lab();
    session.playback.step();
    exploring.choose({ bounds: { ...told().choices.bounds, timeouts: '3', depth: '12' } });
    exploring.explore();
    const { request } = fakeExplorer.latest();
    expect(request.snapshot).toBe(state().snapshot);
    expect(request.scenario).toBe(state().scenario);
    expect(request.bounds).toMatchObject({ timeouts: 3, depth: 12, crashes: 0 });
    expect(request).toMatchObject({ aim: { kind: 'violation' }, shortest: true });
    expect('prune' in request).toBe(false);
    expect(told()).toMatchObject({ status: 'searching', progress: null });
  });

  test('from the beginning starts after the script’s initial calls', () => {
    const { exploring, hand: fakeExplorer } = lab();
    exploring.choose({ from: 'beginning' });
    exploring.explore();
    const { world } = fakeExplorer.latest().request.snapshot;
    expect(world.now).toBe(0);
    expect(world.wires.map(({ from }) => from)).toEqual(expect.arrayContaining([1, 2]));
  });

  test('the currently enabled bugs are also enabled at the beginning', () => {
    const { session, state, exploring, hand: fakeExplorer } = lab();
    session.playback.step();
    session.actions.perform({ type: 'rules', broken: ['no-promise-check'] }, 'Wrong.');
    exploring.choose({ from: 'beginning' });
    exploring.explore();
    const { request, listener } = fakeExplorer.latest();
    expect(request.snapshot.world.broken).toEqual(['no-promise-check']);
    expect(request.snapshot.world.wires.map(({ from }) => from)).toEqual(
      expect.arrayContaining([1, 2]),
    );
    listener.found(
      createSearchResult({ verdict: 'violation', violated: 'SD-agreement', run: [dropOf(1)] }),
    );
    expect(state()).toMatchObject({ eventIndex: 3, length: 4 });
    expect(state().snapshot.world).toEqual(request.snapshot.world);
  });

  test('a goal is a predefined or custom condition', () => {
    const { exploring, hand: fakeExplorer, told } = lab();
    const { goal } = told().choices;
    exploring.choose({ aim: 'goal', goal: { ...goal, server: 'S3', value: 'y' } });
    exploring.choose({ prune: '{"leader":null}' });
    exploring.explore();
    expect(fakeExplorer.latest().request).toMatchObject({
      aim: {
        kind: 'goal',
        condition: { status: { peer: 'S3', seq: 0, is: 'decided', allowed: ['y'] } },
      },
      prune: { leader: null },
    });
    exploring.choose({ goal: { ...goal, kind: 'differ' } });
    exploring.explore();
    expect(fakeExplorer.latest().request.aim).toEqual({
      kind: 'violation',
      property: 'SD-agreement',
    });
  });

  test.each([
    ['bounds', { crashes: 'many' }, 'crashes', /whole number/],
    ['bounds', { timeouts: '' }, 'timeouts', /whole number/],
    ['bounds', { states: '1e99' }, 'states', /whole number/],
  ] as const)('invalid %s are rejected: %o', (_, change, field, reason) => {
    const { exploring, hand: fakeExplorer, told } = lab();
    exploring.choose({ bounds: { ...told().choices.bounds, ...change } });
    exploring.explore();
    expect(fakeExplorer.asked).toHaveLength(0);
    expect(told()).toMatchObject({ status: 'idle', formError: { field } });
    expect(told().formError?.reason).toMatch(reason);
    exploring.choose({ shortest: false });
    expect(told().formError).toBeNull();
  });

  test('an invalid condition is rejected with its location', () => {
    const { exploring, hand: fakeExplorer, told } = lab();
    exploring.choose({ prune: '{"status":{"peer":"S7","seq":0,"is":"decided"}}' });
    exploring.explore();
    expect(fakeExplorer.asked).toHaveLength(0);
    expect(told().formError?.field).toBe('prune');
    expect(told().formError?.reason).toMatch(/^At \/status\/peer: /);
  });

  test('reports progress', () => {
    const { exploring, hand: fakeExplorer, told } = lab();
    exploring.explore();
    fakeExplorer.latest().listener.progress(createSearchProgress({ states: 7 }));
    expect(told()).toMatchObject({ status: 'searching', progress: { states: 7 } });
    exploring.stop();
    expect(fakeExplorer.stops()).toBe(1);
  });

  test('a counterexample opens as a branch, with the cursor at its start and its steps described', () => {
    const { session, state, exploring, hand: fakeExplorer, told } = lab();
    session.playback.step();
    session.playback.step();
    exploring.explore();
    const run = [dropOf(1), dropOf(2)];
    fakeExplorer
      .latest()
      .listener.found(createSearchResult({ verdict: 'violation', violated: 'SD-agreement', run }));
    expect(told().status).toBe('found');
    expect(state()).toMatchObject({ eventIndex: 2, length: 4, undoable: 1 });
    expect(state().branches.find(({ isCurrent }) => isCurrent)?.name).toMatch(
      /^Counterexample: At most one value is ever chosen/,
    );
    expect(told().shown).toMatchObject({ depth: 2, branch: 1 });
    expect(told().shown?.steps).toHaveLength(2);
    expect(told().shown?.steps.map((step) => narrateSummary(step, 'papers').headline)[0]).toMatch(
      /dropped/,
    );
    session.branches.show(0);
    exploring.openFound();
    expect(state()).toMatchObject({ eventIndex: 2, length: 4 });
    expect(state().branches).toHaveLength(2);
  });

  test('a result is not opened automatically if the user has moved, but can be requested', () => {
    const { session, state, exploring, hand: fakeExplorer, told } = lab();
    session.playback.step();
    session.playback.step();
    exploring.explore();
    session.playback.step();
    const run = [dropOf(1), dropOf(2)];
    fakeExplorer
      .latest()
      .listener.found(createSearchResult({ verdict: 'violation', violated: 'SD-agreement', run }));
    expect(told()).toMatchObject({ status: 'found', shown: null });
    expect(state()).toMatchObject({ eventIndex: 3, undoable: 0 });
    exploring.openFound();
    expect(state()).toMatchObject({ eventIndex: 2, length: 4 });
  });

  test('from the beginning, the setup events are before the cursor', () => {
    const { state, exploring, hand: fakeExplorer } = lab();
    exploring.choose({ from: 'beginning' });
    exploring.explore();
    const run = [dropOf(1)];
    fakeExplorer
      .latest()
      .listener.found(createSearchResult({ verdict: 'violation', violated: 'SD-agreement', run }));
    expect(state()).toMatchObject({ eventIndex: 2, length: 3 });
  });

  test('a crashed search loses nothing, and the next one starts fresh', () => {
    const { session, state, exploring, hand: fakeExplorer, told } = lab();
    session.playback.step();
    const before = state();
    exploring.explore();
    fakeExplorer.latest().listener.progress(createSearchProgress());
    fakeExplorer.latest().listener.failed('The worker is gone.');
    expect(told()).toMatchObject({ status: 'failed', failure: 'The worker is gone.' });
    expect(told().progress?.states).toBe(12_345);
    expect(state()).toBe(before);
    exploring.explore();
    expect(told()).toMatchObject({ status: 'searching', failure: null });
    // The old search is no longer listened to.
    fakeExplorer.asked[0]?.listener.failed('Again.');
    expect(told().status).toBe('searching');
  });

  test('another scenario ends the search, and forgets what it found', () => {
    const { session, exploring, hand: fakeExplorer, told } = lab();
    exploring.explore();
    session.open(DUEL, 'again');
    session.open({ ...DUEL, title: 'Another' }, 'another');
    expect(fakeExplorer.stops()).toBe(1);
    expect(told()).toMatchObject({ status: 'idle', question: null });
    fakeExplorer.latest().listener.found(createSearchResult({ verdict: 'exhausted' }));
    expect(told().status).toBe('idle');
  });
});

describe('an uninformative search', () => {
  const NOTHING = { states: 1, transitions: 0 };
  const MANUAL_SCENARIO = scenario(
    [
      { start: { peer: 'S1', seq: 0, value: 'x' } },
      { start: { peer: 'S2', seq: 0, value: 'y' } },
      { deliver: { from: 'S1', to: 'S3', kind: 'prepare' } },
      { start: { peer: 'S3', seq: 0, value: 'z' } },
    ],
    { delivery: 'manual' },
  );

  test('is followed by small searches from other starting points, and the first informative one is offered', () => {
    const { exploring, hand: fakeExplorer, told, state } = lab(MANUAL_SCENARIO);
    exploring.explore();
    fakeExplorer.latest().listener.found(createSearchResult(NOTHING));
    expect(told()).toMatchObject({ status: 'found', alternative: null });
    const nearest = fakeExplorer.latest().request;
    expect(nearest.snapshot.world.wires).toHaveLength(4);
    expect(nearest.bounds.states).toBeLessThan(50_000);
    fakeExplorer.latest().listener.found(createSearchResult(NOTHING));
    expect(fakeExplorer.latest().request.snapshot.facts).not.toEqual(nearest.snapshot.facts);
    fakeExplorer.latest().listener.found(createSearchResult({ transitions: 7 }));
    expect(told().alternative).toMatchObject({ kind: 'start', start: { label: 'event 4' } });
    expect(state()).toMatchObject({ eventIndex: 0, length: 0 });

    exploring.searchAlternative();
    const { request } = fakeExplorer.latest();
    expect(request.snapshot.cue.step).toBe(MANUAL_SCENARIO.script.length);
    expect(request.bounds.states).toBe(2_000_000);
    expect(told()).toMatchObject({
      alternative: null,
      question: { from: 'event 4', covers: '3 servers and 3 proposals' },
    });
    const run = [dropOf(request.snapshot.world.wires[0]?.id ?? 0)];
    fakeExplorer
      .latest()
      .listener.found(createSearchResult({ verdict: 'violation', violated: 'SD-agreement', run }));
    expect(state()).toMatchObject({ eventIndex: 4, length: 5 });
  });

  test('with a bug also tries earlier points, enabling the bug there', () => {
    const { session, exploring, hand: fakeExplorer, told } = lab(MANUAL_SCENARIO);
    session.playback.goToEnd();
    session.actions.perform({ type: 'rules', broken: ['keep-own-value'] }, 'Wrong.');
    exploring.explore();
    fakeExplorer.latest().listener.found(createSearchResult({ asIfRight: true }));
    const { snapshot } = fakeExplorer.latest().request;
    expect(snapshot.cue.step).toBe(2);
    expect(snapshot.world.broken).toEqual(['keep-own-value']);
    fakeExplorer.latest().listener.found(createSearchResult({}));
    expect(told().alternative).toMatchObject({ kind: 'start', start: { label: 'event 2' } });
  });

  test('is not followed up once another search starts', () => {
    const { exploring, hand: fakeExplorer, told } = lab(MANUAL_SCENARIO);
    exploring.explore();
    fakeExplorer.latest().listener.found(createSearchResult(NOTHING));
    const small = fakeExplorer.latest();
    exploring.explore();
    const asked = fakeExplorer.asked.length;
    small.listener.found(createSearchResult({}));
    expect(told()).toMatchObject({ status: 'searching', alternative: null });
    expect(fakeExplorer.asked).toHaveLength(asked);
  });
});

describe('a shorter counterexample', () => {
  test('is searched for after the last call or bug toggle, with the bounds of the known run', () => {
    const made = createTestSession(
      scenario(
        [
          { broken: ['no-promise-check'] },
          { start: { peer: 'S1', seq: 0, value: 'x' } },
          { start: { peer: 'S2', seq: 0, value: 'y' } },
          { deliver: { from: 'S1', to: 'S3', kind: 'prepare' } },
          { deliver: { from: 'S3', to: 'S1', kind: 'promise' } },
          { deliver: { from: 'S2', to: 'S3', kind: 'prepare' } },
          { deliver: { from: 'S1', to: 'S3', kind: 'accept' } },
        ],
        { delivery: 'manual' },
      ),
    );
    const { session, state } = made;
    const fakeExplorer = createFakeExplorer();
    const exploring = createExploreController(session, fakeExplorer.explorer);
    session.playback.goToEnd();
    const broken = state().snapshot.violations[0];
    expect(broken?.step).toBe(7);
    exploring.choose({ prune: '{"leader":null}' });
    exploring.findShortest(broken?.property ?? '');
    const { request } = fakeExplorer.latest();
    expect(request.snapshot).toEqual(session.record.snapshotAt(3));
    expect(request).toMatchObject({
      aim: { kind: 'violation', property: broken?.property },
      bounds: { depth: 4, timeouts: 0, crashes: 0 },
      shortest: true,
    });
    expect('prune' in request).toBe(false);
    fakeExplorer.latest().listener.found(
      createSearchResult({
        verdict: 'violation',
        violated: 'SD-agreement',
        run: [dropOf(request.snapshot.world.wires[0]?.id ?? 0, request.snapshot.world.now)],
      }),
    );
    expect(state()).toMatchObject({ eventIndex: 3, length: 4 });
  });

  test('is not searched for if the property holds', () => {
    const { exploring, hand: fakeExplorer } = lab();
    exploring.findShortest('SD-agreement');
    expect(fakeExplorer.asked).toHaveLength(0);
  });
});

describe('proving', () => {
  test('uses a small cluster with the currently enabled bugs', () => {
    const { session, exploring, hand: fakeExplorer, told } = lab();
    session.actions.perform({ type: 'rules', broken: ['no-promise-check'] }, 'Wrong.');
    exploring.chooseSize({ proposers: 1 });
    exploring.prove();
    const { request } = fakeExplorer.latest();
    expect(request.scenario.cluster).toMatchObject({ peers: 3, broken: ['no-promise-check'] });
    expect(told().question).toMatchObject({ kind: 'prove', broken: ['no-promise-check'] });
  });

  test('a counterexample is opened on request, replacing the current run', () => {
    const { state, exploring, hand: fakeExplorer, told } = lab();
    exploring.prove();
    const { request, listener } = fakeExplorer.latest();
    const run = [dropOf(request.snapshot.world.wires[0]?.id ?? 0, request.snapshot.world.now)];
    listener.found(createSearchResult({ verdict: 'violation', violated: 'SD-agreement', run }));
    expect(state().scenario).toBe(DUEL);
    exploring.openFound();
    expect(state().scenario).toBe(request.scenario);
    expect(told()).toMatchObject({ status: 'found', shown: { steps: [expect.anything()] } });
    expect(state().length - state().eventIndex).toBe(1);
    expect(state().snapshot.world).toEqual(request.snapshot.world);
  });
});
