import * as fc from 'fast-check';
import { describe, expect, test, vi } from 'vitest';
import { type AnyStateMachine, createActor, StateMachine, transition } from 'xstate';
import { isJsonEqual } from '#lib/json';
import {
  createRoleStepper,
  type Outbox,
  type RoleState,
  type RoleStepper,
} from '#simulator/stepper';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { LIBRARY_LESSON_IDS } from '#testing/engine/scenario/catalogue.testkit';
import * as arbitraries from '#testing/protocols/arbitraries.testkit';
import { acceptorRole, INITIAL_ACCEPTOR } from '../basic/acceptor.ts';
import { INITIAL_LEARNER, learnerRole } from '../basic/learner.ts';
import { createIdleProposer, proposerRole } from '../basic/proposer.ts';
import * as multiAcceptor from '../multi/acceptor.ts';
import { createLeaderContext } from '../multi/electionRules.ts';
import { createLeaderRole } from '../multi/leader.ts';
import * as multiLearner from '../multi/learner.ts';
import { getCorrectMultiRules } from '../multi/rules.ts';
import { DEFAULT_MULTI_SETTINGS } from '../multi/settings.ts';
import { LATEST_EDITION } from './edition.ts';
import type { PreemptionPolicy } from './preemption.ts';

// The stepper is a shortcut, so it is checked against XState's public transition() and a live
// actor.

type AnyRole = RoleStepper<object, unknown, { type: string }>;
type State = RoleState<object>;

/** Converts an XState snapshot to the stepper's format. */
function summarize(snapshot: { value: unknown; context: object }, moved: boolean) {
  const { outbox, ...context } = snapshot.context as Outbox<unknown>;
  return { state: { value: snapshot.value, context }, effects: (moved && outbox) || [] };
}

function byTransition(machine: AnyStateMachine, state: State, event: { type: string }) {
  const before = machine.resolveState({ value: state.value, context: state.context as never });
  const [after] = transition(machine, before, event);
  return summarize(after, after !== before);
}

function byActor(machine: AnyStateMachine, state: State, event: { type: string }) {
  const snapshot = machine.resolveState({ value: state.value, context: state.context as never });
  const actor = createActor(machine, { snapshot } as never).start();
  actor.send(event);
  const after = actor.getSnapshot();
  actor.stop();
  return summarize(after, true);
}

/** Runs all events through one live actor, without touching its context in between. */
function byOneLife(machine: AnyStateMachine, state: State, events: readonly { type: string }[]) {
  const snapshot = machine.resolveState({ value: state.value, context: state.context as never });
  const actor = createActor(machine, { snapshot } as never).start();
  for (const event of events) actor.send(event);
  return summarize(actor.getSnapshot(), false).state;
}

function expectAllTheSame(role: AnyRole, initial: State, events: readonly { type: string }[]) {
  let state = initial;
  for (const event of events) {
    const step = role.step(state, event);
    expectSame(byTransition(role.machine, state, event), step);
    expectSame(byActor(role.machine, state, event), step);
    state = step.state;
  }
  expectSame(byOneLife(role.machine, initial, events), state);
}

/** Fast when equal, with a full diff when not. */
function expectSame(actual: unknown, expected: unknown) {
  if (!isJsonEqual(actual, expected)) expect(actual).toEqual(expected);
}

// ---- the roles ----------------------------------------------------------------------------------------------------

const SERVERS = [1, 2, 3];
const from = fc.constantFrom(...SERVERS);
// Mostly 1.S1, the first ballot of the proposer below, so that many answers count.
const ballot = fc.record({
  round: fc.constantFrom(1, 1, 1, 2, 3),
  server: fc.constantFrom(1, 1, 1, 1, 2, 3),
});
const value = fc.constantFrom('a', 'b');
const vote = fc.option(fc.record({ ballot, value }), { nil: null });
const seen = fc.option(ballot, { nil: null, freq: 1 });
const kind = <T extends string>(type: T) => fc.constant(type);

const acceptorEvent = fc.oneof(
  fc.record({ type: kind('PREPARE'), from, ballot }),
  fc.record({ type: kind('ACCEPT'), from, ballot, value }),
);

const phase = fc.constantFrom('prepare' as const, 'accept' as const);
const proposerEvent = fc.oneof(
  { weight: 2, arbitrary: fc.record({ type: kind('PROPOSE'), value, seen }) },
  { weight: 1, arbitrary: fc.record({ type: kind('RETRY'), seen }) },
  { weight: 8, arbitrary: fc.record({ type: kind('PROMISE'), from, ballot, vote }) },
  { weight: 8, arbitrary: fc.record({ type: kind('ACCEPTED'), from, ballot }) },
  {
    weight: 4,
    arbitrary: fc.record({ type: kind('REJECT'), from, ballot, promised: ballot, phase }),
  },
  { weight: 1, arbitrary: fc.record({ type: kind('LEARNED') }) },
);

const learnerEvent = fc.record({ type: kind('DECIDED'), from, ballot, value });

function leaderRole(preemption: PreemptionPolicy) {
  const settings = { preemption, edition: LATEST_EDITION } as const;
  return createLeaderRole(getCorrectMultiRules(settings).leader, settings);
}

/** A fresh server in a cluster of three. */
function follower(preemption: PreemptionPolicy) {
  return leaderRole(preemption).initial(
    createLeaderContext(1, SERVERS, {}, { ...DEFAULT_MULTI_SETTINGS, preemption }),
  );
}

/** Only the backoff policy reaches this state. */
const RESTLESS = ['backing off'];

describe('the stepper matches XState:', () => {
  test.each<
    [string, AnyRole, State, fc.Arbitrary<{ type: string }>, unreached?: readonly string[]]
  >([
    ['acceptor', acceptorRole as never, INITIAL_ACCEPTOR, acceptorEvent],
    ['proposer', proposerRole as never, createIdleProposer(1, SERVERS, 40), proposerEvent],
    ['learner', learnerRole as never, INITIAL_LEARNER, learnerEvent],
    [
      'acceptor of Multi-Paxos',
      multiAcceptor.acceptorRole as never,
      multiAcceptor.INITIAL_ACCEPTOR,
      arbitraries.acceptorEvent,
    ],
    [
      'learner of Multi-Paxos',
      multiLearner.learnerRole as never,
      multiLearner.INITIAL_LEARNER,
      arbitraries.learnerEvent,
    ],
    [
      'leader that waits',
      leaderRole('wait') as never,
      follower('wait'),
      arbitraries.leaderEvent,
      RESTLESS,
    ],
    [
      'leader that retries',
      leaderRole('retry') as never,
      follower('retry'),
      arbitraries.leaderEvent,
      RESTLESS,
    ],
    [
      'leader that backs off',
      leaderRole('backoff') as never,
      follower('backoff'),
      arbitraries.leaderEvent,
    ],
  ])('%s', { tags: ['slow'] }, async (_name, role, initial, event, unreached = []) => {
    const history = fc.array(event, { maxLength: 40, size: 'max' });
    await fc.assert(fc.property(history, (events) => expectAllTheSame(role, initial, events)));
    // Fixed histories, to check that the generator reaches every state.
    const reached = new Set<string>();
    for (const events of await fc.sample(history, { seed: 1, numRuns: 300 })) {
      events.reduce((state, next) => {
        reached.add(state.value);
        return role.step(state, next).state;
      }, initial);
    }
    const states = Object.keys(role.machine.states).filter((state) => !unreached.includes(state));
    expect(reached).toEqual(new Set(states));
  });

  test('every machine, in each transition that the library’s lessons take', {
    tags: ['slow'],
  }, () => {
    const select = StateMachine.prototype.getTransitionData;
    const steps = new Map();
    const spy = vi.spyOn(StateMachine.prototype, 'getTransitionData');
    spy.mockImplementation(function (snapshot, event) {
      const selected = select.call(this, snapshot, event);
      const state = { value: snapshot.value, context: snapshot.context };
      if (selected[0]) steps.set(selected[0], { machine: this, state, event });
      return selected;
    });
    for (const id of LIBRARY_LESSON_IDS) getBundledScenarios('.').play(`${id}.json`);
    spy.mockRestore();

    const machines = new Set();
    for (const { machine, state, event } of steps.values()) {
      expectAllTheSame(createRoleStepper(machine), state, [event]);
      // The protocols reuse ids, but no two machines also have the same actions.
      machines.add(`${machine.id} ${Object.keys(machine.implementations.actions)}`);
    }
    expect(machines.size).toBe(15);
  });

  test('a step does not mutate its input', () => {
    const frozen = Object.freeze({
      ...INITIAL_ACCEPTOR,
      context: Object.freeze(INITIAL_ACCEPTOR.context),
    });
    const event = Object.freeze({ type: 'PREPARE', from: 1, ballot: { round: 1, server: 1 } });
    expect(() => acceptorRole.step(frozen, event as never)).not.toThrow();
  });

  test('an unhandled event returns the same state object', () => {
    const { state, effects } = acceptorRole.step(INITIAL_ACCEPTOR, { type: 'NONSENSE' } as never);
    expect(state).toBe(INITIAL_ACCEPTOR);
    expect(effects).toEqual([]);
  });
});
