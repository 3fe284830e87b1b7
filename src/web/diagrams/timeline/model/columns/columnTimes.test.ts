import { cross, range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { resolveCaption } from '#engine/session/views/caption';
import { getHighestSlot } from '#engine/snapshot/logCells';
import { getLeaders } from '#engine/snapshot/requestOutlook';
import { describeMessage } from '#protocols/registry/presenters';
import { getProtocol, PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { openRun, visitStops } from '#testing/engine/narration/clicks.testkit';
import { createFaults, createPicker } from '#testing/engine/randomFaults.testkit';
import { sampleCases, scaleCount } from '#testing/lib/scale.testkit';
import { layoutTimeline } from '../../layout/layout.ts';
import { buildCaptionedColumns } from './captionedColumns.ts';
import { PHONE_PLOT } from './columnChecks.testkit.ts';
import { listMessageIds } from './columnParts.ts';
import {
  checkBars,
  checkSlots,
  checkStoppedLeaders,
  checkTimes,
  isOutlivedCrash,
} from './columnTimes.testkit.ts';

/** Faults and repairs strike at any event, so that messages are in flight across them. */
function playFaults(protocol, seed, onStop) {
  const pick = createPicker(protocol, seed);
  const peers = seed % 2 === 0 ? 3 : 5;
  const run = openRun({ protocol, peers, clerks: 2 });
  const getWorld = () => run.state().snapshot.world;
  const faults = createFaults(getWorld, run.act, pick);
  for (const round of range(5)) {
    for (const client of [0, 1].slice(pick(2)))
      if (!getWorld().clerks[client].state.context.operation) run.call(client, 'put', `${round}`);
    run.step(2 + pick(4 * peers));
    if (pick(3) === 0) faults.disturbMessages([null, 'drop', 'hold']);
    if (faults.isBroken()) faults.repair();
    else pick([faults.crash, faults.crash, faults.cutOff])(1 + pick(peers));
    run.step(pick(3 * peers));
    onStop(run);
    run.goByPhase(pick([0, 3, 8]));
    faults.releaseMessages();
    run.step(pick(3 * peers));
    onStop(run);
  }
}

function checkPictures(run) {
  const source = run.source();
  const { evidence } = resolveCaption(run.state());
  const { columns } = buildCaptionedColumns(source, 'instances', { evidence });
  checkTimes(source, columns);
  const { snapshot } = source;
  const slots = range(getProtocol(snapshot.protocol).first, getHighestSlot(snapshot) + 1);
  for (const slot of slots.slice(-3)) {
    const model = buildCaptionedColumns(source, 'ballots', { evidence, slot });
    checkTimes(source, model.columns);
    checkSlots(source, model.columns);
    if (getProtocol(snapshot.protocol).hasLeader) checkStoppedLeaders(source, model.columns);
    for (const width of [22, 40]) {
      const layout = layoutTimeline(model, { ...PHONE_PLOT, width, height: 30 }).columns;
      if (layout) checkBars(model.columns, layout);
    }
  }
}

describe.each(PROTOCOL_NAMES)(
  'marks, answers and folds stand where they belong in %s',
  (protocol) => {
    for (const seed of range(scaleCount(18)))
      test(`seed ${seed}`, { tags: protocol === 'multi' && seed === 0 ? [] : ['slow'] }, () => {
        playFaults(protocol, seed, checkPictures);
      });
  },
);

describe.each(['multi', 'pmmc'])('a takeover in %s', (protocol) => {
  for (const [peers, steps] of sampleCases(cross([3, 5], [4, 8, 12, 80])))
    test(`draws a cited election as one, with ${peers} servers and a crash after ${steps} events`, {
      tags: ['slow'],
    }, () => {
      const run = openRun({ protocol, peers });
      let citedCount = 0;
      function checkStop() {
        checkPictures(run);
        const { evidence } = resolveCaption(run.state());
        const { columns } = buildCaptionedColumns(run.source(), 'ballots', { evidence });
        checkSlots(run.source(), columns);
        for (const id of evidence.citations.flatMap(({ ids }) => ids)) {
          const { category } = describeMessage(run.state().trace.messages[id - 1].message);
          const column = columns.columns.find(({ marks }) =>
            marks.flatMap(listMessageIds).includes(id),
          );
          if (!column || (category !== 'prepare' && category !== 'promise')) continue;
          expect(column.name, run.caption()).toMatch(/^prepare /);
          citedCount++;
        }
      }
      run.call();
      run.step(steps);
      run.act({ type: 'crash', node: getLeaders(run.state().snapshot.world)[0] });
      visitStops(run, checkStop);
      run.call(0, 'put', 'y');
      visitStops(run, checkStop);
      expect(citedCount).toBeGreaterThan(0);
    });
});

describe.each(PROTOCOL_NAMES)('in %s, a round whose proposer crashes', (protocol) => {
  for (const [peers, steps] of sampleCases(cross([3, 5], range(6))))
    test(`keeps its columns, with ${peers} servers and ${steps} events after it began`, {
      tags: ['slow'],
    }, () => {
      const run = openRun({ protocol, peers });
      const findProposal = () =>
        run.state().trace.slotEvents.find(({ kind }) => kind === 'proposal');
      run.call();
      while (!findProposal()) run.step();
      run.step(steps);
      const { server, slot } = findProposal();
      run.act({ type: 'crash', node: server });
      const began = run.state().eventIndex;
      run.goByPhase();
      checkPictures(run);
      for (const picture of ['ballots', 'instances']) {
        const { columns } = buildCaptionedColumns(run.source(), picture, { slot }).columns;
        const torn = columns
          .filter(({ isLate }) => isLate)
          .filter(({ marks }) =>
            marks.every(({ request }) =>
              isOutlivedCrash(run.source(), run.state().trace.messages[request?.id - 1], {
                key: 'crash',
                began,
              }),
            ),
          );
        expect(
          torn.map(({ name }) => name),
          picture,
        ).toEqual([]);
      }
    });
});
