import { cross, range } from 'd3-array';
import { expect, test } from 'vitest';
import {
  createExperimentScenario,
  getExperiments,
  playExperiment,
} from '#engine/session/experiments/experiments';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { openRun, visitStops } from '#testing/engine/narration/clicks.testkit';
import { createFaults, createPicker } from '#testing/engine/randomFaults.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { findClusterFaults, layOutCluster } from '#testing/web/diagrams/clusterFaults.testkit';
import { SIGN_GAP } from '../../keySigns.ts';
import { formatClusterKey } from '../layout/clusterKey.ts';
import { isInHull } from '../layout/geometry.ts';
import { toPlainText } from '../types.ts';
import { buildSandboxCluster, getClusterSource } from './sandboxCluster.ts';

/** The cluster's panel in em, by the window's size. */
const SIZES = {
  '1440×900': { width: 54.7, height: 36.4 },
  '1280×650': { width: 48, height: 23.5 },
  '390×664': { width: 27.4, height: 20.7 },
};
const CLUSTERS = cross(PROTOCOL_NAMES, range(1, 10));

const getSource = (run) => getClusterSource(run.state(), true);

function findFaultsAtStop(run) {
  const source = getSource(run);
  const model = buildSandboxCluster(source);
  const faults = Object.entries(SIZES).flatMap(([name, size]) =>
    findClusterFaults(layOutCluster(model, size, false)).map((fault) => `${name}: ${fault}`),
  );
  const { citations, slot } = source.evidence;
  if (slot !== null && !model.slotLabel.endsWith(` ${slot}`))
    faults.push(`shows ${model.slotLabel}`);
  for (const { ids } of citations)
    for (const { from, to } of ids.map((id) => source.trace.messages[id - 1])) {
      const isDrawn = model.messages.some(
        (one) => ids.includes(one.id) && one.isCited && one.from === from && one.to === to,
      );
      if (!isDrawn) faults.push(`the cited message from ${from} to ${to} is missing`);
    }
  for (const { ids } of citations.filter(({ fact }) => fact === 'noVote')) {
    const { lines = [], oneLine = [] } = model.messages.find(({ id }) => ids.includes(id)) ?? {};
    if ([...lines, oneLine].flat().some(({ kind }) => kind === 'value'))
      faults.push('the promise that is cited for its lack of a vote shows one');
  }
  return faults.map((fault) => `${fault}, at “${run.caption()}”`);
}

function openExperiment(protocol, peers, experiment) {
  const run = openRun({ protocol, peers });
  playExperiment(
    run.session,
    createExperimentScenario(experiment, run.state().scenario.cluster),
    () => {},
  );
  run.session.playback.pause();
  return run;
}

test.each(sampleCases(CLUSTERS))(
  '%s with %i servers: at each stop of a faulty run, nothing is covered and the evidence is drawn',
  (protocol, peers) => {
    const pick = createPicker(protocol, peers);
    const run = openRun({ protocol, peers, clerks: 2 });
    const getWorld = () => run.state().snapshot.world;
    const { drop, toggleServer, togglePartition, toggleLink, repair, disturbMessages } =
      createFaults(getWorld, run.act, pick);
    const hold = () => disturbMessages(['hold', null, null, null]);
    const actions = [
      drop,
      hold,
      toggleServer,
      togglePartition,
      repair,
      repair,
      ...(peers > 1 ? [toggleLink] : []),
    ];
    const faults = [];
    for (const turn of range(14)) {
      const client = pick(2);
      if (getWorld().clerks[client].state.value === 'idle')
        run.call(client, pick(['put', 'append', 'get']), pick([`${turn}`, 'pineapple']));
      else pick(actions)();
      run.session.playback.showPhaseCaption();
      let presses = pick([1, 2, 3, 8]);
      do faults.push(...findFaultsAtStop(run));
      while (presses-- > 0 && run.goByPhase(1).length > 0);
    }
    expect(faults).toEqual([]);
  },
);

test.each(sampleCases(cross(PROTOCOL_NAMES, [3, 4, 5, 7, 9])))(
  '%s with %i servers: so it is in each experiment',
  (protocol, peers) => {
    const faults = [];
    for (const experiment of getExperiments(protocol)) {
      const run = openExperiment(protocol, peers, experiment);
      visitStops(run, () => faults.push(...findFaultsAtStop(run)));
    }
    expect(faults).toEqual([]);
  },
);

test.each(PROTOCOL_NAMES)('three servers of %s have whole cards at 1280×650', (protocol) => {
  const model = buildSandboxCluster(getSource(openRun({ protocol, peers: 3, clerks: 2 })));
  const { layout } = layOutCluster(model, SIZES['1280×650'], false);
  expect([layout.zoom, layout.servers[0].lines]).toEqual([1, model.cardLines]);
});

function listModelsAtStops(name, peers, protocol = 'basic') {
  const experiment = getExperiments(protocol).find(({ title }) => title === name);
  const run = openExperiment(protocol, peers, experiment);
  const models = [];
  visitStops(run, () => models.push(buildSandboxCluster(getSource(run))));
  return models;
}

test('an adoption shows the promise that has landed, and the value that it replaces', () => {
  const { servers, messages, chosen } = listModelsAtStops('Crash the proposer', 3).find(
    (one) => one.servers[2].intent?.[0].text === 'adopts',
  );
  expect(toPlainText([servers[2].intent])).toBe('adopts a=x not b=y');
  expect(chosen[0].remark).toBe('but nobody knows');
  const promise = messages.find(({ isCited, state }) => isCited && state === 'delivered');
  expect(toPlainText(promise.lines)).toBe('promise 1.S3; accepted 1.S1 a=x');
});

test('in a laptop window, the adoption reads from top to bottom, and its key explains it', () => {
  const model = listModelsAtStops('Crash the proposer', 3).find(
    (one) => one.servers[2].intent?.[0].text === 'adopts',
  );
  const { scene } = layOutCluster(model, SIZES['1440×900'], false);
  const labels = scene.messages
    .filter(({ visibleLines }) => visibleLines > 0)
    .sort((a, b) => a.label.y - b.label.y);
  expect(labels.map(({ lines }) => toPlainText(lines))).toEqual([
    'promise: has a=x from 1.S1',
    'accept 1.S3 a=x',
  ]);
  expect(model.messages.find(({ to }) => to === 1)).toMatchObject({
    isMinor: false,
    isFaint: false,
  });
  expect(formatClusterKey(model, scene).split(SIGN_GAP)).toEqual([
    '1.S1: ballot 1 of S1',
    '★ chosen',
    '● said yes',
  ]);
});

test.each([3, 4, 5])('one straight line splits %i servers, with a client on each side', (peers) => {
  const model = listModelsAtStops('Split the network', peers)[1];
  for (const size of [SIZES['1440×900'], { width: 47.8, height: 26.3 }]) {
    const { partition, clients } = layOutCluster(model, size, false).scene;
    expect(partition.line).toHaveLength(2);
    expect(clients.map(({ box }) => isInHull(partition.ground, box))).toEqual([true, false]);
  }
});

test.each(sampleCases(cross(PROTOCOL_NAMES, [3, 4, 5])))(
  '%s with %i servers: in any window, a split leaves each client on its own side',
  (protocol, peers) => {
    const model = listModelsAtStops('Split the network', peers, protocol).find(
      ({ cuts }) => cuts.length > 0,
    );
    const wrong = cross([45.7, 47.8, 51, 54.7, 62], range(23, 41, 2)).filter(([width, height]) => {
      const { partition, clients } = layOutCluster(model, { width, height }, false).scene;
      return (
        partition && clients.some(({ box }, i) => isInHull(partition.ground, box) !== (i === 0))
      );
    });
    expect(wrong.join(' ')).toBe('');
  },
);

test('a summary marks the promise that it looks back on as earlier', () => {
  const { messages } = listModelsAtStops('Make a hole', 3).at(-1);
  const cited = messages.filter(({ isCited }) => isCited).map(({ lines }) => toPlainText(lines));
  expect(cited).toEqual(['earlier: promise 1.S2; nothing accepted']);
});

test('a promise that is cited for an empty slot says so, whatever else it reports', () => {
  const { messages } = listModelsAtStops('Make a hole', 3, 'multi').at(-1);
  const cited = messages.filter(({ isCited }) => isCited).map(({ lines }) => toPlainText(lines));
  expect(cited).toEqual([expect.stringMatching(/; no vote in slot 1$/)]);
});

test('a majority counts a vote that came after the deciding one', () => {
  const [quorum] = listModelsAtStops('Split the network', 5).flatMap(({ quorums }) => quorums);
  expect(toPlainText([quorum.label])).toBe('4 of 5 accepted');
});
