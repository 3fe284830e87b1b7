import { describe, expect, test } from 'vitest';
import { getServerView } from '#engine/snapshot/serverView';
import { getSlotFacts } from '#protocols/api/historyVariables';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { openRun, visitStops } from '#testing/engine/narration/clicks.testkit';
import { checkPhases, findFalseTallies, PICTURES } from '#testing/web/diagrams/roundPhases.testkit';
import { layOutSandboxTimeline } from '#testing/web/diagrams/sandboxPicture.testkit';
import { placeStars } from '../../layout/phases/placeStars.ts';
import { placeTokens } from '../../layout/placeTokens.ts';
import { getText } from '../../types/marks.ts';

const CLUSTERS = PROTOCOL_NAMES.flatMap((protocol) => [3, 5].map((peers) => ({ protocol, peers })));

describe.each(CLUSTERS)('a Put in $protocol with $peers servers', (cluster) => {
  test('has true tallies and no overlapping text at any stop', {
    tags: cluster.peers === 3 ? [] : ['slow'],
  }, () => {
    const run = openRun(cluster);
    run.call();
    let tallyCount = 0;
    visitStops(run, () => {
      tallyCount += checkPhases(run, 'without a fault');
    });
    expect(tallyCount).toBeGreaterThan(2);
  });

  test('has a heading for each phase when it is finished, in place of that broadcast’s label', {
    tags: ['slow'],
  }, () => {
    const run = openRun(cluster);
    for (const value of ['x', 'y', 'z']) {
      run.call(0, 'put', value);
      run.rest();
      for (const picture of PICTURES) {
        const layout = run.layout('messages', picture);
        const { phases, labels } = layout;
        const results = phases.map(({ phase }) => getText([phase.result]));
        expect(results).toEqual(
          cluster.protocol === 'basic' ? ['majority', '★ chosen'] : ['★ chosen'],
        );
        expect(labels.filter(({ request }) => request.arrow?.category === 'accept')).toEqual([]);
        const texts = labels.map(({ request }) => getText(request.rows));
        expect(texts.filter((text) => /★|chosen/.test(text))).toEqual([]);
        expect(placeStars(layout)).toHaveLength(1);
        const names = [
          ...layout.brackets.map(({ name }) => name),
          ...phases.map(({ tallyName }) => tallyName),
        ];
        expect(getText(names).match(/Phase \d/g)).toEqual(
          cluster.protocol === 'basic' ? ['Phase 1', 'Phase 2'] : ['Phase 2'],
        );
      }
    }
  });
});

test.each(CLUSTERS.filter(({ protocol }) => protocol !== 'basic'))(
  'an election in $protocol with $peers servers counts its promises, although nothing is proposed',
  { tags: ['slow'] },
  (cluster) => {
    const run = openRun(cluster);
    run.call();
    run.rest();
    const { snapshot } = run.state();
    const leader = snapshot.world.nodes.find(
      ({ address }) => getServerView(snapshot, address, 1).leadership?.active,
    );
    run.act({ type: 'crash', node: leader.address });
    const results = new Set();
    for (let count = 0; count < 14 && run.goByPhase(1).length > 0; count++) {
      const model = run.model('messages');
      expect(findFalseTallies(run.state(), 1, model.phases)).toEqual([]);
      for (const { phase } of layOutSandboxTimeline(run.session, PICTURES[0], model).phases)
        results.add(phase.tally.isInProgress ? 'in progress' : getText([phase.result]));
    }
    expect([...results]).toEqual(
      expect.arrayContaining(['in progress', expect.stringMatching(/^S\d leads$/)]),
    );
  },
);

test('without room for headings, a broadcast keeps its label', () => {
  const run = openRun({ protocol: 'basic', peers: 9 });
  run.call();
  run.rest();
  const narrow = { width: 480, height: 330, em: 14 };
  const { phases, labels } = run.layout('messages', narrow);
  expect(phases).toEqual([]);
  expect(labels.map(({ request }) => request.arrow?.category)).toContain('accept');
});

test('a phase whose proposer has crashed needs no more', () => {
  const run = openRun({ protocol: 'basic', peers: 3 });
  run.call();
  run.goByPhase(1);
  const getPrepare = () => run.model('messages').phases[0];
  expect(getPrepare().tally).toMatchObject({ isInProgress: true, size: 3, majority: 2 });
  run.act({ type: 'crash', node: 1 });
  expect(getPrepare().tally.isInProgress).toBe(false);
  expect(getText([getPrepare().result])).toBe('1 of 3');
});

test('in both phases, the reply that follows the majority has a pale dot', () => {
  const run = openRun({ protocol: 'basic', peers: 3 });
  run.call();
  run.rest();
  const { phases } = run.model('messages');
  expect(phases.map(({ tally }) => tally.dots.map(({ isLate }) => isLate))).toEqual([
    [false, false, true],
    [false, false, true],
  ]);
});

test('a token is its value’s chip only if the message carries that value', {
  tags: ['slow'],
}, () => {
  const run = openRun({ protocol: 'basic', peers: 3 });
  run.call();
  const categories = new Set();
  while (run.state().snapshot.world.wires.length > 0) {
    const layout = run.layout('messages', PICTURES[0]);
    for (const { chip, journey } of placeTokens(layout, null).tokens)
      if (chip) categories.add(journey.category);
    run.step();
  }
  expect([...categories]).toEqual(['request', 'accept', 'decided']);
});

test('dropping one copy of a broadcast leaves the other tokens where they rest', {
  tags: ['slow'],
}, () => {
  const run = openRun({ protocol: 'pmmc', peers: 5 });
  const getLayout = () => run.layout('messages', PICTURES[0]);
  const listRests = (layout) =>
    placeTokens(layout, null)
      .tokens.filter(({ journey }) => journey.category === 'decided')
      .map(({ journey, rest, chip }) => ({ id: journey.id, rest, chip }));
  run.call();
  while (listRests(getLayout()).length === 0) run.step();
  const layout = getLayout();
  const before = listRests(layout);
  // On the screen, the plan keeps the arrows in their places.
  const drop = { status: 'dropped', end: { step: run.state().eventIndex + 1 } };
  const arrows = layout.arrows.map((one) =>
    one.arrow.id === before[1].id ? { ...one, arrow: { ...one.arrow, ...drop } } : one,
  );
  expect(listRests({ ...layout, arrows })).toEqual(before.toSpliced(1, 1));
});

test('the vote with which a hole is decided is not pale', () => {
  const run = openRun({ protocol: 'basic', peers: 3 });
  run.call();
  while (getSlotFacts(run.state().snapshot.facts, 0).chosen.length === 0) run.step();
  run.act({ type: 'crash', node: 1 });
  run.rest();
  const { arrows } = run.model('messages');
  const deciding = arrows.filter(
    ({ category, focus }) => category === 'accepted' && focus !== 'past',
  );
  expect(deciding).toMatchObject([{ category: 'accepted', from: 3, to: 2 }]);
});
