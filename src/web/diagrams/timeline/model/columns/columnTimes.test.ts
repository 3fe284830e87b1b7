import { range } from 'd3-array';
import { describe, test } from 'vitest';
import { resolveCaption } from '#engine/session/views/caption';
import { getHighestSlot } from '#engine/snapshot/logCells';
import { getProtocol, PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { createFaults, createPicker } from '#testing/engine/randomFaults.testkit';
import { scaleCount } from '#testing/lib/scale.testkit';
import { layoutTimeline } from '../../layout/layout';
import { buildCaptionedColumns } from './captionedColumns';
import { PHONE_PLOT } from './columnChecks.testkit';
import { checkBars, checkTimes } from './columnTimes.testkit';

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
  const { evidence } = resolveCaption(run.state(), run.session.record);
  const { columns } = buildCaptionedColumns(source, 'instances', { evidence });
  checkTimes(source, columns);
  const { snapshot } = source;
  const slots = range(getProtocol(snapshot.protocol).first, getHighestSlot(snapshot) + 1);
  for (const slot of slots.slice(-3)) {
    const model = buildCaptionedColumns(source, 'ballots', { evidence, slot });
    checkTimes(source, model.columns);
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
