import { mean, range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '../../protocols/registry';
import { getShownPicture } from '../../session/state/lookBack';
import { findFalseMilestoneSentences } from '../../testing/claims/milestones.testkit';
import { observeRun } from '../../testing/claims/outcome.testkit';
import { scaleCount } from '../../testing/lib/scale.testkit';
import { openRun } from '../../testing/narration/clicks.testkit';
import { createFaults, createPicker } from '../../testing/run/randomFaults.testkit';
import { describeMilestone } from '../sentences/describeMilestone';

const countWords = (text) => text.split(' ').length;

/** Sends a request from one of two clients, drops a message, or crashes or restarts a server. */
function actRandomly(run, pick, value) {
  const { clerks, wires } = run.state().snapshot.world;
  const faults = createFaults(() => run.state().snapshot.world, run.act, pick);
  const client = pick([0, 1]);
  if (pick([true, true, false]) && clerks[client].state.value === 'idle')
    run.call(client, pick(['put', 'put', 'append', 'get']), value);
  else if (wires.length > 0 && pick([true, false, false])) faults.drop();
  else if (faults.isBroken()) faults.repair();
  else faults.crash();
  run.session.playback.showPhaseCaption();
}

/** Returns the milestone's caption. */
function checkMilestone(run, place) {
  const { captionTopic } = run.state();
  const caption = describeMilestone(captionTopic, 'papers');
  const about = `${place}: ${caption}`;
  expect
    .soft(findFalseMilestoneSentences(caption, captionTopic, observeRun(run)), about)
    .toEqual([]);
  expect(caption, about).not.toMatch(/[.;] /);
  expect.soft(countWords(caption), about).toBeLessThanOrEqual(16);
  return caption;
}

/** Goes through a run by phase, with actions between the phases. Returns the captions of its milestones. */
function checkRun(protocol, seed) {
  const pick = createPicker(seed);
  const run = openRun({ protocol, clerks: 2 });
  const captions = [];
  for (const action of range(14)) {
    const place = `seed ${seed}, action ${action}`;
    const pictures = [getShownPicture(run.state(), false)];
    let presses = pick([pick([0, 1, 2, 3, 4]), 40]);
    actRandomly(run, pick, `x${action}`);
    do {
      const picture = getShownPicture(run.state(), false);
      if (picture !== pictures.at(-1)) pictures.push(picture);
      if (typeof run.state().captionTopic === 'object') captions.push(checkMilestone(run, place));
    } while (presses-- > 0 && run.goByPhase(1).length > 0);
    expect.soft(pictures.slice(2), `${place}: ${pictures}`).toEqual([]);
  }
  return captions;
}

describe.each(PROTOCOL_NAMES)(
  'in %s, each milestone is one short, true sentence, and an action changes the picture at most once',
  (protocol) => {
    function check(count) {
      const captions = range(count).flatMap((seed) => checkRun(protocol, seed));
      expect(captions.length).toBeGreaterThan(10 * count);
      expect(mean(captions, countWords)).toBeLessThan(11);
    }
    if (protocol === 'basic') test('in one run', () => check(1));
    test('in many runs', { tags: ['slow'] }, () => check(scaleCount(20)));
  },
);
