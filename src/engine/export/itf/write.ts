import { createBoundedBuffer, type ExportResult, MAX_EXPORT_BYTES } from '../boundedBuffer';
import { iterateSteps, type RecordedRun } from '../recordedRun';
import { toSingleLine } from '../truncate';
import { ITF_VARIABLES, type ItfState, snapshotToItfState } from './projection';
import { encodeItf } from './values';

export const ITF_SOURCE = 'Paxoscope';

const HEADER_RESERVE_BYTES = 2_000;

/** Exports a run in the Informal Trace Format: the initial state, then one state per event. */
export function writeItf(run: RecordedRun, maxBytes: number = MAX_EXPORT_BYTES): ExportResult {
  const buffer = createBoundedBuffer(maxBytes - HEADER_RESERVE_BYTES);
  const of = run.steps.length;
  let writtenCount = 0;
  if (!buffer.add(stateText(snapshotToItfState(run.initial), 0, 'begin')))
    return { text: '', told: writtenCount, of };
  for (const { event, after } of iterateSteps(run)) {
    if (!buffer.add(`,\n${stateText(snapshotToItfState(after), writtenCount + 1, event.type)}`))
      break;
    writtenCount++;
  }
  const head = JSON.stringify({ '#meta': metaOf(run, writtenCount), vars: ITF_VARIABLES }).slice(
    0,
    -1,
  );
  return { text: `${head},"states":[\n${buffer.text()}\n]}\n`, told: writtenCount, of };
}

function metaOf({ scenario, steps }: RecordedRun, writtenCount: number) {
  return {
    format: 'ITF',
    'format-description': 'https://apalache-mc.org/docs/adr/015adr-trace.html',
    source: ITF_SOURCE,
    description: toSingleLine(scenario.title),
    protocol: scenario.cluster.protocol,
    peers: scenario.cluster.peers,
    told: writtenCount,
    of: steps.length,
  };
}

function stateText(state: ItfState, index: number, action: string): string {
  const values = [...state].map(([name, value]) => [name, encodeItf(value)] as const);
  return JSON.stringify({ '#meta': { index, action }, ...Object.fromEntries(values) });
}
