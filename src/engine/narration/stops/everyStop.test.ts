import { mean, range, sum } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { anyOf, says, startsWith } from '#testing/captions.testkit';
import { findFalseMilestoneSentences } from '#testing/claims/milestones.testkit';
import { findFalseSentences, observeRun } from '#testing/claims/outcome.testkit';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { createFaults, createPicker } from '#testing/engine/randomFaults.testkit';
import { createRandomLogScenario, LOG_PROTOCOLS } from '#testing/engine/randomLogs.testkit';
import { scaleCount } from '#testing/lib/scale.testkit';
import { getShownPicture } from '../../session/state/lookBack.ts';
import { findOutcome } from '../../session/views/findOutcome.ts';
import { describeMilestone } from '../sentences/describeMilestone.ts';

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

const NETWORKS = [
  {},
  { duplicate: 1 },
  { loss: 0.15, replyLoss: 0.15 },
  { duplicate: 0.3, loss: 0.1, delay: [5, 30] },
];

/** Sends a request from an idle client, or makes or repairs a fault. */
function disturb(run, faults, pick, value, slowsServers) {
  const { clerks, wires } = run.state().snapshot.world;
  const client = pick([0, 1]);
  if (slowsServers && pick([true, false, false])) faults.toggleSpeed();
  else if (pick([true, false]) && clerks[client].state.value === 'idle')
    run.call(client, pick(['put', 'put', 'append', 'get']), value);
  else if (wires.length > 0 && pick([true, false, false])) faults.drop();
  else if (faults.isBroken()) faults.repair();
  else pick([faults.crash, faults.cutOff])();
  run.session.playback.showPhaseCaption();
}

/** A calm request ends on its answer's own sentence, which the tests of the rules check. */
const isPlainAnswer = (caption) => startsWith(says.replyReceived({ client: /C\d/ })).test(caption);

/** Checks the caption at the cursor, and returns whether it is an outcome. */
function checkTruth(run, about) {
  const { captionTopic } = run.state();
  const caption = run.caption();
  const outcome = findOutcome(run.state());
  if (outcome && !isPlainAnswer(caption))
    expect.soft(findFalseSentences(caption, observeRun(run)), about).toEqual([]);
  if (!outcome && typeof captionTopic === 'object') {
    const sentence = describeMilestone(captionTopic, 'papers');
    expect
      .soft(findFalseMilestoneSentences(sentence, captionTopic, observeRun(run)), about)
      .toEqual([]);
  }
  return outcome !== null;
}

/** Presses Next phase after each action, also through garbage collection. Returns the number of stops. */
function checkNews(protocol, seed, slowsServers = false) {
  const pick = createPicker(seed);
  const run = openRun({ protocol, clerks: 2, peers: seed % 5 === 4 ? 5 : 3 });
  const faults = createFaults(() => run.state().snapshot.world, run.act, pick);
  faults.setConditions(NETWORKS[seed % NETWORKS.length]);
  if (slowsServers) faults.toggleSpeed();
  let stopCount = 0;
  for (const action of range(7)) {
    disturb(run, faults, pick, `x${action}`, slowsServers);
    let previous = run.caption();
    let hasToldOutcome = checkTruth(run, `seed ${seed}, action ${action}: ${previous}`);
    let presses = pick([pick([1, 2, 3, 4]), 30]);
    while (presses-- > 0 && run.session.playback.nextPhase()) {
      const caption = run.caption();
      const about = `seed ${seed}, action ${action}: ${previous} | ${caption}`;
      expect.soft(caption, about).not.toBe(previous);
      const isOutcome = checkTruth(run, about);
      // An outcome is told once, and a wait that it names is not cut short by a timeout.
      if (hasToldOutcome)
        expect
          .soft(caption, about)
          .toMatch(
            startsWith(
              /[S\d, and]+ /,
              anyOf(says.garbageCollects({ place: /.+/ }), says.severalCollect({ place: /.+/ })),
            ),
          );
      hasToldOutcome ||= isOutcome;
      previous = caption;
      stopCount++;
    }
  }
  return stopCount;
}

describe.each(PROTOCOL_NAMES)(
  'in %s, each stop tells true news, also where the network copies and loses messages',
  (protocol) => {
    if (protocol === 'basic')
      test('in one run', () => {
        expect(checkNews(protocol, 1)).toBeGreaterThan(10);
      });
    test('in many runs', { tags: ['slow'] }, () => {
      const seeds = range(Math.max(NETWORKS.length, scaleCount(24)));
      expect(sum(seeds, (seed) => checkNews(protocol, seed))).toBeGreaterThan(10 * seeds.length);
    });
    test('with slow servers', { tags: ['slow'] }, () => {
      const seeds = range(Math.max(NETWORKS.length, scaleCount(16)));
      const stopCount = sum(seeds, (seed) => checkNews(protocol, seed, true));
      expect(stopCount).toBeGreaterThan(5 * seeds.length);
    });
  },
);

/** Steps through a run that begins with a random log, and draws each stop. Odd seeds are disturbed on the way. Returns the number of stops. */
function checkFirstLog(protocol, seed) {
  const pick = createPicker(seed);
  const run = openRun({ protocol });
  const scenario = createRandomLogScenario(protocol, seed);
  run.session.open({ ...scenario, cluster: { ...scenario.cluster, clerks: 2 } }, null);
  const faults = createFaults(() => run.state().snapshot.world, run.act, pick);
  expect(run.caption()).toMatch(startsWith(says.logIntroduced(), '.'));
  let stopCount = 0;
  for (const action of range(4)) {
    let previous = run.caption();
    let presses = action === 0 && seed % 2 === 1 ? pick([0, 1, 2, 3]) : 40;
    while (presses-- > 0 && run.session.playback.nextPhase()) {
      const about = `seed ${seed}, action ${action}: ${previous} | ${run.caption()}`;
      expect.soft(run.caption(), about).not.toBe(previous);
      expect.soft(run.caption(), about).not.toMatch(/C\d\d/);
      checkTruth(run, about);
      run.layout(pick(['messages', 'ballots', 'instances']));
      previous = run.caption();
      stopCount++;
    }
    disturb(run, faults, pick, `x${action}`, false);
    checkTruth(run, `seed ${seed}, after action ${action}: ${run.caption()}`);
  }
  expect(run.state().snapshot.violations).toEqual([]);
  return stopCount;
}

test.each(LOG_PROTOCOLS)(
  'in %s, each stop of a run that begins with a log tells true news',
  { tags: ['slow'] },
  (protocol) => {
    const seeds = range(scaleCount(48));
    expect(sum(seeds, (seed) => checkFirstLog(protocol, seed))).toBeGreaterThan(4 * seeds.length);
  },
);
