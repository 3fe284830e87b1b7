import { type Branch, createBranch } from '../src/engine/history/branch';
import { findConcurrency } from '../src/engine/narration/facts/focus/concurrency';
import { decodeScenario } from '../src/engine/scenario/format';
import { createRun } from '../src/engine/scenario/run';
import { getHighestSlot } from '../src/engine/snapshot/logCells';
import type { ProtocolName } from '../src/protocols/api/settings';
import { PROTOCOL_NAMES } from '../src/protocols/registry/protocols';
import type { LayoutOptions } from '../src/web/diagrams/timeline/layout/axis/layoutOptions';
import { layoutTimeline } from '../src/web/diagrams/timeline/layout/layout';
import type { TimelineSource } from '../src/web/diagrams/timeline/model/arrows/timelineSource';
import {
  buildBallotsTimeline,
  buildInstancesTimeline,
} from '../src/web/diagrams/timeline/model/columns/columnTimeline';
import { buildFocusedTimeline } from '../src/web/diagrams/timeline/model/focusedTimeline';
import type { TimelineModel } from '../src/web/diagrams/timeline/types/timelineModel';
import { getCpuTimeMs } from './cpu';
import { type Measurement, printReport } from './report';

// `npm run bench:slots`: checks that a step costs no more in a long run, with each picture of the timeline.

const SHORT_RUN = 100;
const LONG_RUN = 10_000;
const ROUNDS = 5;
const MEASURED_EVENTS = 300;

const FILTER = { slot: null, showsRoutine: false, showsPolls: false };
const PLOT: LayoutOptions = { width: 60, height: 22, spacing: 'even', zoom: 1, maxStretch: 4 };
const PICTURES: Readonly<Record<string, (source: TimelineSource) => TimelineModel>> = {
  Messages: (source) => buildFocusedTimeline(source, { filter: FILTER, drawsBands: true }),
  Ballots: (source) => buildBallotsTimeline(source, getHighestSlot(source.snapshot)),
  Instances: (source) => buildInstancesTimeline(source),
};

/** One client's Puts, played until the log has this many slots. */
function playRun(protocol: ProtocolName, slots: number): Branch {
  const call = { clerk: 'C1', op: 'put', key: 'a', value: '$i' };
  const decoded = decodeScenario(
    JSON.stringify({
      format: 'paxoscope/1',
      title: `${slots} slots`,
      cluster: { protocol, edition: 3, peers: 3, clerks: 1 },
      script: [
        { repeat: { times: slots, as: 'i', script: [{ call }] } },
        { until: { when: { waiting: { clerk: 'C1', value: false } }, within: 3_000_000 } },
      ],
    }),
  );
  if (!decoded.ok) throw new Error(decoded.reason);
  const branch = createBranch(createRun(decoded.scenario));
  while (getHighestSlot(branch.snapshot) < slots - 1)
    if (!branch.forward()) throw new Error('The run ended early.');
  return branch;
}

/** In ms, for the last events of a run. */
function measureSteps(branch: Branch, build: (source: TimelineSource) => TimelineModel): number {
  function draw(): void {
    const { run, trace, eventIndex, snapshot } = branch;
    // A copy of the snapshot keeps an earlier round's cached results from being reused.
    const source = {
      scenario: run.scenario,
      trace,
      records: branch,
      eventIndex,
      snapshot: { ...snapshot },
    };
    findConcurrency(source);
    layoutTimeline(build({ ...source, vocabulary: 'papers' }), PLOT);
  }
  branch.seek(branch.length - MEASURED_EVENTS);
  // The first picture of a run builds its indexes.
  draw();
  const begun = getCpuTimeMs();
  while (branch.eventIndex < branch.length) {
    branch.forward();
    draw();
  }
  return getCpuTimeMs() - begun;
}

function measureProtocol(protocol: ProtocolName): Measurement[] {
  const short = playRun(protocol, SHORT_RUN);
  const long = playRun(protocol, LONG_RUN);
  return Object.entries(PICTURES).map(([name, build]) => {
    let shortMs = 0;
    let longMs = 0;
    // Warms up the code, so that the run which is measured first does not pay for that.
    measureSteps(short, build);
    for (let round = 0; round < ROUNDS; round++) {
      shortMs += measureSteps(short, build);
      longMs += measureSteps(long, build);
    }
    return {
      what: `${protocol}, ${name}, ${LONG_RUN} slots ÷ ${SHORT_RUN}`,
      reached: longMs / shortMs,
      unit: '×',
    };
  });
}

printReport(PROTOCOL_NAMES.flatMap(measureProtocol));
