import { cross } from 'd3-array';
import { expect, test } from 'vitest';
import { isRoutineMessage } from '#protocols/registry/presenters';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { openRun, visitStops } from '#testing/engine/narration/clicks.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { findColumnProblems } from '#testing/web/diagrams/citedColumns.testkit';
import {
  createExperimentScenario,
  getExperiments,
  playExperiment,
} from '../experiments/experiments.ts';
import { getShownPicture } from './lookBack.ts';

function openExperiment(protocol, title, stop) {
  const run = openRun({ protocol });
  const experiment = getExperiments(protocol).find((one) => one.title === title);
  playExperiment(run.session, createExperimentScenario(experiment, { protocol, peers: 3 }));
  run.session.playback.pause();
  const isReached = run.goByPhase(stop).length === stop;
  return { ...run, isReached, getPicture: () => getShownPicture(run.state(), false) };
}

/** A crash and a drop, whose server and message differ from stop to stop. */
function listFaults({ nodes, wires }, stop) {
  const pick = (list) => (list.length > 0 ? [list[stop % list.length]] : []);
  const servers = nodes.filter(({ status }) => status === 'up');
  const messages = wires.filter(({ message }) => !isRoutineMessage(message));
  return [
    ...pick(servers).map(({ address }) => ({ type: 'crash', node: address })),
    ...pick(messages).map(({ id }) => ({ type: 'drop', wire: id })),
  ];
}

const EXPERIMENTS = PROTOCOL_NAMES.flatMap((protocol) =>
  cross([protocol], getExperiments(protocol), (_, { title }) => [protocol, title]),
);

test.each(sampleCases(EXPERIMENTS))(
  'in %s, “%s” keeps its picture after a drop or a crash at any stop, and draws what is cited',
  { tags: ['slow'] },
  (protocol, title) => {
    const problems = [];
    for (let stop = 1; ; stop++) {
      const scripted = openExperiment(protocol, title, stop);
      if (!scripted.isReached) break;
      for (const fault of listFaults(scripted.state().snapshot.world, stop)) {
        const run = openExperiment(protocol, title, stop);
        run.act(fault);
        visitStops(run, (presses) => {
          const place = `stop ${stop}, ${JSON.stringify(fault)}, ${presses} presses`;
          expect(run.getPicture(), place).toBe(scripted.getPicture());
          problems.push(
            ...findColumnProblems(run).map((one) => `${place}: ${one}: ${run.caption()}`),
          );
        });
      }
    }
    expect(problems).toEqual([]);
  },
);

const PARTITION = { type: 'partition', groups: [[1, 2], [3]] };

test.each([
  ['request', { type: 'crash', node: 3 }, (run) => run.call(0, 'put', 'z')],
  [
    'restart',
    { type: 'crash', node: 3 },
    (run) => run.act({ type: 'restart', node: 3, storage: 'kept' }),
  ],
  ['repair', PARTITION, (run) => run.act({ type: 'heal' })],
])('an experiment keeps its view after the user’s next %s', (_, fault, goOn) => {
  const run = openExperiment('basic', 'Crash the proposer', 1);
  run.act(fault);
  run.goByPhase();
  expect(run.getPicture()).toBe('ballots');
  goOn(run);
  expect(run.getPicture()).toBe('ballots');
});
