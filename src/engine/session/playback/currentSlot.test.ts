import { expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { openRun } from '#testing/engine/narration/clicks.testkit';

/** Calls `read` with each state of two Puts, the second with a crash. */
function mapStates(protocol, read) {
  const run = openRun({ protocol, peers: 3 });
  const results = [];
  run.session.store.subscribe((state) => results.push(read(state)));
  run.call();
  run.rest();
  run.call(0, 'put', 'y');
  run.step(3);
  run.act({ type: 'crash', node: 1 });
  run.rest();
  return results;
}

test.each(PROTOCOL_NAMES)('a state of %s has the same slot however late it is read', (protocol) => {
  const atOnce = mapStates(protocol, (state) => state.getCurrentSlot());
  const states = mapStates(protocol, (state) => state);
  expect(new Set(atOnce).size).toBeGreaterThan(1);
  expect(states.map((state) => state.getCurrentSlot())).toEqual(atOnce);
});
