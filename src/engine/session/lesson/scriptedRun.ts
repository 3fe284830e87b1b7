import { type Branch, createBranch } from '../../history/branch.ts';
import type { Scenario } from '../../scenario/format/index.ts';
import { createRun } from '../../scenario/run.ts';

/** The maximum number of events to simulate ahead. Looking further would delay the first slide. */
const MAX_EVENTS = 1000;

const cache = new WeakMap<Scenario, Branch | null>();

/**
 * Returns a branch in which the script has been played up to its last slide, independently of any
 * session. Earlier slides use it to look ahead. Returns null if the script does not get that far.
 */
export function getScriptedRun(scenario: Scenario): Branch | null {
  if (!cache.has(scenario)) cache.set(scenario, playToLastSlide(scenario));
  return cache.get(scenario) ?? null;
}

function playToLastSlide(scenario: Scenario): Branch | null {
  const branch = createBranch(createRun(scenario));
  while (branch.slideEventIndexes.length < branch.slides.length) {
    if (branch.length === MAX_EVENTS || !branch.forward()) return null;
  }
  return branch;
}
