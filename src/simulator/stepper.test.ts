import { expect, test } from 'vitest';
import { assign, createMachine } from 'xstate';
import { createRoleStepper } from './stepper.ts';

const actions = { count: assign({ count: 1 }), print: () => {} };
const createStepper = (idle, root = {}) =>
  createRoleStepper(
    createMachine(
      { id: 'role', initial: 'idle', states: { idle, busy: {} }, ...root },
      { actions },
    ),
  );

test.each([
  ['"entry"', { entry: 'count' }],
  ['"exit"', { exit: 'count' }],
  ['"always"', { always: 'busy' }],
  ['"after"', { after: { 10: 'busy' } }],
  ['"invoke"', { invoke: { src: 'child' } }],
  ['final states', { type: 'final' }],
  ['compound states', { initial: 'inner', states: { inner: {} } }],
  ['several targets', { on: { GO: { target: ['idle', 'busy'] } } }],
  ['several actions', { on: { GO: { actions: ['count', 'count'] } } }],
  ['actions other than named assignments', { on: { GO: { actions: 'print' } } }],
  ['actions other than named assignments', { on: { GO: { actions: actions.count } } }],
])('a state with %s is refused', (feature, idle) => {
  expect(() => createStepper(idle)).toThrow(`${feature}, which role.idle uses`);
});

test('the machine itself is checked like its states', () => {
  expect(() => createStepper({}, { entry: 'count' })).toThrow('"entry", which role uses');
  expect(() => createStepper({}, { type: 'parallel' })).toThrow('parallel states');
});
