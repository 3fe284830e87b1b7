import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { createSandboxScenario, openNewRun } from '#engine/session/sandbox/newRun';
import { loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { getRunId } from './runIds';
import { keepSandboxRuns } from './sandboxRuns';

function start(view = 'sandbox', scenario = createSandboxScenario()) {
  const { session, state } = createTestSession(scenario);
  const layout = createStore(() => ({ view }));
  const getId = () => getRunId(state().scenario);
  /** Returns the id of the replaced run. */
  function replace() {
    const id = getId();
    openNewRun(session, {});
    return id;
  }
  return { session, state, layout, getId, replace, runs: keepSandboxRuns(session, layout) };
}

test('the last ten replaced runs come back, the latest first', () => {
  const { state, getId, replace, runs } = start();
  for (const id of range(11).map(replace).slice(1).reverse())
    expect([state().hasReplacedRun, runs.restore(), getId()]).toEqual([true, true, id]);
  expect([state().hasReplacedRun, runs.restore()]).toEqual([false, false]);
});

test.each([
  ['sandbox', true],
  ['bench', true],
  ['write', true],
  ['home', false],
])('a run from the view %s is kept when a lesson replaces it: %s', (view, isKept) => {
  const { layout, replace, runs } = start(view);
  layout.setState({ view: 'stage' });
  replace();
  expect([runs.isOpen(), runs.restore()]).toEqual([false, isKept]);
});

test('a lesson is the user’s run only once they have acted in it', () => {
  const { session, runs } = start('sandbox', loadBundled('course/06-holes'));
  expect(runs.isOpen()).toBe(false);
  session.actions.perform({ type: 'crash', node: 2 }, '');
  expect(runs.isOpen()).toBe(true);
});

test('an action makes a lesson the user’s run even if the script would have done the same', () => {
  const { session, state, runs } = start('sandbox', loadBundled('course/06-holes'));
  session.actions.perform(session.record.getCurrentRun().run.next(state().snapshot), '');
  expect(session.record.getCurrentRun().path.deviations).toEqual([]);
  expect(runs.isOpen()).toBe(true);
});

test('switching to a run keeps the other, until the replaced runs are forgotten', () => {
  const { getId, replace, runs } = start();
  const first = replace();
  const second = getId();
  for (const id of [first, first, second]) expect([runs.switchTo(id), getId()]).toEqual([true, id]);
  runs.forget();
  expect([runs.switchTo(first), getId()]).toEqual([false, second]);
});
