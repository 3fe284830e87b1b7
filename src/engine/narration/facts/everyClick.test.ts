import { range, sum } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { formatAddress } from '#simulator/address';
import { says, startsWith } from '#testing/captions.testkit';
import { findFalseSentences, observeRun } from '#testing/claims/outcome.testkit';
import {
  listBandNames,
  listClicks,
  openClickedRun,
  openRun,
  visitStops,
} from '#testing/engine/narration/clicks.testkit';
import { createFaults, createPicker } from '#testing/engine/randomFaults.testkit';
import { IS_FULL_DEPTH, sampleCases, scaleCount } from '#testing/lib/scale.testkit';
import { checkPhases } from '#testing/web/diagrams/roundPhases.testkit';
import { checkRoundLabels } from '#testing/web/diagrams/singleRound.testkit';
import { placeStars } from '../../../web/diagrams/timeline/layout/phases/placeStars.ts';
import { getText } from '../../../web/diagrams/timeline/types/marks.ts';
import { findNextChange } from '../../history/visibleChanges.ts';
import { getSlotFacts } from '../../safety/recordFacts.ts';
import { describeMilestone } from '../sentences/describeMilestone.ts';

/** The pictures are laid out after at most so many presses of Next phase. */
const MAX_DRAWN_PRESSES = 14;

/** Returns the caption at the last stop. */
function checkStops(click, about) {
  const { type, node } = click.event;
  // A server that takes no part at a moment is drawn like the last one, so two servers are enough.
  const isDistinct = type === 'drop' || node <= 2;
  const run = openClickedRun(click);
  visitStops(run, (presses) => {
    const topic = run.state().captionTopic;
    if (typeof topic === 'object')
      expect(describeMilestone(topic, 'papers').split(' ').length, about).toBeLessThanOrEqual(16);
    if (isDistinct && presses <= MAX_DRAWN_PRESSES) checkPhases(run, about);
  });
  return run.caption();
}

/** Returns the number of losses that are labelled in Messages after a drop. */
function checkClick(click) {
  const { steps, event } = click;
  const run = openClickedRun(click);
  const clickedAt = run.state().eventIndex;
  expect(run.rest()).toBe(true);
  const caption = run.caption();
  const { snapshot } = run.state();
  const { labels, model, columns, phases, bands } = run.layout();
  const inView = columns?.columns.map(({ column }) => column) ?? [];
  const texts = labels.map(({ request }) => getText(request.rows));
  const about = `${JSON.stringify(event)} after ${steps} steps: ${caption} [${[...inView.map(({ name }) => name), ...listBandNames({ bands }), ...texts].join(' | ')}]`;

  const observed = observeRun(run);
  expect(findFalseSentences(caption, observed), about).toEqual([]);
  expect(caption.split(' ').length, about).toBeLessThanOrEqual(28);

  const lossCount = event.type === 'drop' ? checkRoundLabels(run, about) : 0;

  expect(checkStops(click, about), `by phase, ${about}`).toBe(caption);
  const stepped = openClickedRun(click);
  while (findNextChange({ ...stepped.session.record, ...stepped.state() }, true))
    stepped.session.playback.stepToChange();
  expect(stepped.caption(), `by step, ${about}`).toBe(caption);
  const { eventIndex } = run.state();
  for (const to of [0, eventIndex]) run.session.playback.seek(to);
  expect([run.state().captionTopic, run.caption()], `by seeking, ${about}`).toEqual([
    'event',
    caption,
  ]);

  const isClick = ({ request: { kind, arrow, note } }) =>
    event.wire
      ? kind === 'drop' && arrow.id === event.wire
      : note?.kinds.includes('crash') && note.at.step === clickedAt;
  const isClickInColumn = ({ firstStep, marks }) =>
    marks.some(({ kind, message }) =>
      event.wire
        ? kind === 'lost' && message.id === event.wire
        : kind === 'fault' && firstStep === clickedAt,
    );
  expect(labels.some(isClick) || inView.some(isClickInColumn), about).toBe(true);

  // The picture says that a=x was chosen, and by whom.
  const choices = [0, 1, 2].flatMap((slot) => getSlotFacts(snapshot.facts, slot).chosen);
  const [first] = choices.filter(({ value }) => value !== 'no-op').sort((a, b) => a.at - b.at);
  const voters = first.acceptors.toSorted().map(formatAddress).join(', ');
  const starred = inView.find(({ footer = [] }) => getText([footer]).startsWith('★ chosen'));
  const decided =
    inView.some(({ name }) => /^Instance \d: a=x, proposed by .* decided at/.test(name)) ||
    listBandNames({ bands })
      .slice(0, -1)
      .some((name) => name.includes('a=x: ★ chosen'));
  if (starred)
    expect(
      inView
        .filter(({ group }) => group === starred.group)
        .flatMap(({ marks }) => marks)
        .flatMap(({ kind, lane }) => (kind === 'accepted' ? lane : [])),
      about,
    ).toEqual(expect.arrayContaining(first.acceptors));
  else if (!decided && placeStars(run.layout()).length > 0) {
    const majorities = phases
      .filter(({ phase }) => phase.tally.value?.text === 'a=x')
      .map(({ phase }) =>
        phase.tally.dots.flatMap(({ place, isLate }) => (isLate ? [] : place + 1)).sort(),
      );
    expect(majorities, about).toContainEqual(first.acceptors.toSorted());
  } else if (!decided)
    expect(texts.join('|'), about).toMatch(new RegExp(`★ (a=x )?chosen by ${voters}`));

  const adopting = ['proposer.adoptHighest', 'leader.adopt', 'leader.respect'];
  const hasAdopted = observed.steps.some(({ explanations }) =>
    explanations.some(({ rule }) => adopting.includes(rule)),
  );
  if (hasAdopted && model.view === 'columns')
    expect(inView.map(({ name }) => name).join('|'), about).toContain('adopts a=x');
  else if (hasAdopted) expect(texts.join('|'), about).toMatch(/(promise [^|]*|own vote )a=x/);
  return lossCount;
}

describe.each(PROTOCOL_NAMES.flatMap((protocol) => [3, 5].map((peers) => [protocol, peers])))(
  'during a Put in %s with %i servers, the caption and the timeline explain',
  (protocol, peers) => {
    const list = (type) => listClicks(protocol, peers).filter(({ event }) => event.type === type);

    if (peers === 3)
      test('a dropped request', () => {
        checkClick(list('drop')[0]);
      });

    test('every drop', { tags: ['slow'] }, () => {
      const count = sum(sampleCases(list('drop')), checkClick);
      if (IS_FULL_DEPTH) expect(count).toBeGreaterThan(peers);
    });

    test('every crash', { tags: ['slow'] }, () => {
      const crashes = sampleCases(list('crash'));
      expect(crashes).not.toEqual([]);
      crashes.forEach(checkClick);
    });
  },
);

/** Sends requests from two clients, with faults and repairs at random moments. Returns the captions at rest. */
function improvise(protocol, seed) {
  const pick = createPicker(seed);
  const peers = pick(3) === 0 ? 5 : 3;
  const run = openRun({ protocol, peers, clerks: 2 });
  const captions = [];
  const faults = createFaults(() => run.state().snapshot.world, run.act, pick);
  const { drop, toggleServer, toggleLink } = faults;
  const common = [drop, drop, drop, toggleServer, toggleServer, toggleServer, toggleServer];
  const rare = [faults.togglePartition, faults.suspend, faults.toggleServerTwice];
  const click = () => pick([...common, toggleLink, toggleLink, ...rare])();
  if (pick(4) === 0) {
    const delay = 20 + pick(60);
    faults.setConditions({ delay: [delay, delay] });
  }
  for (let round = 0; round < 4; round++) {
    const isWaiting = run
      .state()
      .snapshot.facts.calls.some(({ returnedAt }) => returnedAt === null);
    if (!isWaiting && pick(4) > 0) run.call(0, ['put', 'append'][pick(2)], `x${round}`);
    if (!isWaiting && pick(3) === 0) run.call(1, 'put', `y${round}`);
    for (let clicks = 1 + pick(3); clicks > 0; clicks--) {
      run.step(pick(4 * peers));
      click();
    }
    if (!run.rest(40)) continue;
    const caption = run.caption();
    // Without a fault the caption is the answer's own, which the tests of the rules check.
    if (
      startsWith(says.replyReceived({ client: /C\d/ })).test(caption) &&
      run.state().trace.actions.length === 0
    )
      continue;
    expect(
      findFalseSentences(caption, observeRun(run)),
      `seed ${seed}, round ${round}: ${caption}`,
    ).toEqual([]);
    captions.push(caption);
  }
  return captions;
}

describe.each(PROTOCOL_NAMES)('with several requests, clients and faults in %s', (protocol) => {
  test('the captions at rest are true', { tags: ['slow'] }, () => {
    const seeds = range(scaleCount(60));
    expect(seeds.flatMap((seed) => improvise(protocol, seed)).length).toBeGreaterThan(seeds.length);
  });
});

test('a lost request in Basic Paxos is not said to have reached a leader', () => {
  expect(improvise('basic', 21).join()).not.toContain('leader');
});

test.each(['multi', 'pmmc'])('in %s, another copy makes up for a lost request', (protocol) => {
  const run = openRun({ protocol });
  run.call();
  run.act({
    type: 'drop',
    wire: run.state().snapshot.world.wires.findLast(({ to }) => to === 1).id,
  });
  run.rest();
  expect(run.caption()).toMatch(/Another copy of \S+ reached the leader/);
});
