import { range, sum } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { NO_OP } from '#protocols/shared/value';
import { asText, says, startsWith } from '#testing/captions.testkit';
import { followLibrary } from '#testing/claims/library.testkit';
import { findFalseMilestoneSentences } from '#testing/claims/milestones.testkit';
import { findFalseSentences, observeRun } from '#testing/claims/outcome.testkit';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { createFaults, createPicker } from '#testing/engine/randomFaults.testkit';
import { scaleCount } from '#testing/lib/scale.testkit';
import { buildSandboxTimeline } from '#testing/web/diagrams/sandboxPicture.testkit';
import { describeMilestone } from '../../narration/sentences/describeMilestone.ts';
import { getLogProgress } from '../../snapshot/logMarkers.ts';
import { LIBRARY_OPTIONS } from '../sandbox/newRun.ts';
import { findOutcome } from './findOutcome.ts';

function openLibrary(peers = 3) {
  const run = openRun({ ...LIBRARY_OPTIONS, peers });
  function call(node, request) {
    run.act({ type: 'call', node, request });
    run.session.playback.showPhaseCaption();
    return run.caption();
  }
  return {
    ...run,
    start: (node, seq, value) => call(node, { type: 'start', seq, value }),
    done: (node, seq) => call(node, { type: 'done', seq }),
    status(server, seq) {
      run.session.callStatus({ server, seq });
      return run.caption();
    },
    finish() {
      run.rest();
      return run.caption();
    },
  };
}

describe('the lab’s examples', () => {
  test('instances are decided out of order', () => {
    const run = openLibrary();
    expect(run.start(1, 10, 'pear')).toBe(
      asText(
        says.startCalled({ server: 'S1', seq: 10, value: 'pear' }),
        ', which begins a round in instance 10 and returns at once.',
      ),
    );
    run.finish();
    run.start(1, 5, 'plum');
    const captions = run.goByPhase().map(({ caption }) => caption);
    expect(captions.join(' ')).not.toContain('decided first');
    expect(captions.at(-1)).toBe(
      asText(
        'plum is decided in instance 5, but ',
        says.stillHoles({ slots: 'instances 0 to 4 and 6 to 9' }),
        '.',
      ),
    );
  });

  test.each([2000, 1_000_000_000])('all holes below instance %i are named', (seq) => {
    const run = openLibrary();
    run.start(1, seq, 'pear');
    expect(run.finish()).toContain(asText(says.stillHoles({ slots: `instances 0 to ${seq - 1}` })));
    const listHoleLabels = () => buildSandboxTimeline(run.session).spans.map(({ label }) => label);
    expect(listHoleLabels()).toContain(`holes in 0–${seq - 1}`);
    run.start(1, 500, 'plum');
    const slots = `instances 0 to 499 and 501 to ${seq - 1}`;
    expect(run.finish()).toContain(asText(says.stillHoles({ slots })));
    expect(listHoleLabels()).toContain(`holes in 0–499, 501–${seq - 1}`);
  });

  test('Min moves once every Done has travelled, and a Start below it is ignored', () => {
    const run = openLibrary();
    run.start(1, 0, 'pear');
    expect(run.finish()).toBe(asText(says.decidedByAll({ value: 'pear' }), ' in instance 0.'));
    expect(run.done(1, 0)).toBe(
      asText(
        says.doneCalled({ server: 'S1', seq: 0 }),
        ', and forgets nothing yet. The others can learn of the call only from S1’s next messages.',
      ),
    );
    run.done(2, 0);
    run.start(2, 1, 'plum');
    expect(run.finish()).toBe(
      asText(
        'plum is decided in instance 1, but S2’s Min stays 0, because ',
        says.doneNotCalled({ server: 'S3' }),
        '.',
      ),
    );
    run.done(3, 0);
    run.start(1, 2, 'fig');
    expect(run.finish()).toBe(
      asText(
        'fig is decided in instance 2, and ',
        says.everyDoneHeard({ server: 'S1' }),
        ', so its Min is 1.',
      ),
    );
    expect(run.start(1, 0, 'lime')).toBe(
      asText(
        says.startCalled({ server: 'S1', seq: 0, value: 'lime' }),
        '. ',
        says.startIgnored({ seq: 0, server: 'S1', min: 1 }),
        '.',
      ),
    );
    expect(run.status(1, 0)).toBe(
      asText(
        says.statusReturns({ server: 'S1', seq: 0, fate: 'Forgotten' }),
        ': instance 0 is below S1’s Min, 1.',
      ),
    );
  });

  test('a server that was down for a decision learns it only by proposing', () => {
    const run = openLibrary();
    run.act({ type: 'crash', node: 3 });
    run.start(1, 0, 'apple');
    run.finish();
    run.act({ type: 'restart', node: 3 });
    run.finish();
    expect(run.status(3, 0)).toBe(
      asText(
        says.statusReturns({ server: 'S3', seq: 0, fate: 'Pending' }),
        ': apple is chosen, but S3 has not heard of it.',
      ),
    );
    expect(run.done(3, 0)).toBe(
      asText(
        says.doneCalled({ server: 'S3', seq: 0 }),
        ', although it has not seen instance 0 decided.',
      ),
    );
    run.start(3, 0, 'plum');
    run.finish();
    expect(run.status(3, 0)).toBe(
      asText(
        says.statusReturns({ server: 'S3', seq: 0, fate: 'Decided' }),
        ' with the value apple: S3 has learned that apple is chosen.',
      ),
    );
  });

  test('Status names a no-op without calling it a value', () => {
    const run = openLibrary(3);
    run.start(1, 0, NO_OP);
    run.finish();
    expect(run.status(1, 0)).toContain(' with the no-op: S1 has learned that the no-op is chosen.');
  });

  test('a lone server decides and forgets within the call', () => {
    const run = openLibrary(1);
    expect(run.start(1, 0, 'pear')).toBe(
      asText(
        says.startCalled({ server: 'S1', seq: 0, value: 'pear' }),
        ', and decides pear at once.',
      ),
    );
    expect(run.done(1, 0)).toBe(
      asText(
        says.doneCalled({ server: 'S1', seq: 0 }),
        '. Its ',
        says.minMoves({ min: 1 }),
        ', so it forgets instance 0.',
      ),
    );
  });
});

describe('Status', () => {
  test('is no event, pauses playback, and is the caption until the cursor moves', () => {
    const run = openLibrary();
    run.start(1, 0, 'pear');
    run.session.playback.autoplay();
    const { length, undoable } = run.state();
    const answer = run.status(2, 0);
    expect(answer).toMatch(
      startsWith(says.statusReturns({ server: 'S2', seq: 0, fate: 'Pending' })),
    );
    expect(run.state()).toMatchObject({ length, undoable, playing: false });
    run.step();
    expect(run.caption()).not.toBe(answer);
    run.session.playback.stepBack();
    expect(run.caption()).not.toBe(answer);
  });

  test('keeps the lab’s name for its answer in the words of DSLabs', () => {
    const run = openLibrary();
    run.start(1, 0, 'pear');
    run.finish();
    run.session.updatePreferences({ words: 'dslabs' });
    expect(run.status(1, 0)).toMatch(
      startsWith(says.statusReturns({ server: 'S1', seq: 0, fate: 'Decided' }), ' '),
    );
  });
});

const VALUES = ['pear', 'plum', 'fig', 'lime'];

function expectTrue(run, caption, place) {
  expect.soft(findFalseSentences(caption, observeRun(run)), place).toEqual([]);
}

/** Checks what each running server's Min and Max return, and its Status of a random instance. */
function checkAnswers(run, pick, place) {
  const { steps, snapshot } = observeRun(run);
  const library = followLibrary(steps, snapshot.world.nodes.length);
  const answers = [];
  for (const { address: server, status } of snapshot.world.nodes) {
    if (status !== 'up') continue;
    const { firstKept, lastHeard } = getLogProgress(snapshot, server);
    expect([firstKept, lastHeard ?? -1], `${place}, S${server}`).toEqual([
      library.min(server),
      library.max(server),
    ]);
    const seq = pick(library.max(server) + 3);
    const caption = run.status(server, seq);
    expect(caption, place).toContain(`returns ${library.status(server, seq)}`);
    expectTrue(run, caption, place);
    answers.push(library.status(server, seq));
  }
  return answers;
}

function checkStop(run, place) {
  const { captionTopic } = run.state();
  if (findOutcome(run.state())) expectTrue(run, run.caption(), place);
  else if (typeof captionTopic === 'object') {
    const sentence = describeMilestone(captionTopic, 'papers');
    expect
      .soft(findFalseMilestoneSentences(sentence, captionTopic, observeRun(run)), place)
      .toEqual([]);
  }
}

/** Makes random calls under crashes and message loss. Returns every answer that Status gave. */
function checkRandomCalls(seed) {
  const pick = createPicker('library', seed);
  const run = openLibrary([3, 3, 2, 5][seed % 4]);
  const faults = createFaults(() => run.state().snapshot.world, run.act, pick);
  if (seed % 2 === 1) faults.setConditions({ loss: 0.1, replyLoss: 0.1 });
  const answers = [];
  for (const turn of range(24)) {
    const place = `seed ${seed}, turn ${turn}`;
    const server = pick(faults.listUp());
    const seq = Math.max(0, Math.floor(turn / 4) + pick([-3, -1, -1, 0, 0, 0, 1]));
    const move = server
      ? pick(['start', 'start', 'start', 'done', 'done', 'allDone', 'fault'])
      : 'fault';
    if (move === 'start') expectTrue(run, run.start(server, seq, pick(VALUES)), place);
    else if (move === 'fault') pick([faults.drop, faults.toggleServer, faults.repair])();
    else
      for (const one of move === 'done' ? [server] : faults.listUp())
        expectTrue(run, run.done(one, Math.max(0, seq - 1)), place);
    for (let left = pick([0, 1, 3, 12, 12]); left > 0 && run.goByPhase(1).length > 0; left--)
      checkStop(run, place);
    answers.push(...checkAnswers(run, pick, place));
  }
  return answers;
}

describe('under random calls, crashes and losses, Status, Min and Max follow the lab, and each caption is true', () => {
  function check(count) {
    const answers = range(count).flatMap(checkRandomCalls);
    for (const fate of ['Pending', 'Decided', 'Forgotten'])
      expect(
        sum(answers, (one) => Number(one === fate)),
        fate,
      ).toBeGreaterThan(count);
  }
  test('in a few runs', () => check(3));
  test('in many runs', { tags: ['slow'] }, () => check(scaleCount(60)));
});
