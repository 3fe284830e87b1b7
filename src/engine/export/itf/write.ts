import { getPlayedPrelude } from '../../scenario/prelude.ts';
import { createBoundedBuffer, type ExportResult, MAX_EXPORT_BYTES } from '../boundedBuffer.ts';
import { iterateSteps, type RecordedRun } from '../recordedRun.ts';
import { toSingleLine } from '../truncate.ts';
import { ITF_VARIABLES, type ItfState, snapshotToItfState } from './projection.ts';
import { encodeItf } from './values.ts';

export const ITF_SOURCE = 'Paxoscope';

const HEADER_RESERVE_BYTES = 2_000;

/** Exports a run in the Informal Trace Format: the initial state, then one state per event. */
export function writeItf(run: RecordedRun, maxBytes: number = MAX_EXPORT_BYTES): ExportResult {
  const buffer = createBoundedBuffer(maxBytes - HEADER_RESERVE_BYTES);
  const of = run.steps.length;
  let writtenCount = 0;
  const opening = listOpeningStates(run);
  if (!buffer.add(opening.join(',\n'))) return { text: '', told: writtenCount, of };
  for (const { event, after } of iterateSteps(run)) {
    if (
      !buffer.add(
        `,\n${stateText(snapshotToItfState(after), opening.length + writtenCount, event.type)}`,
      )
    )
      break;
    writtenCount++;
  }
  const head = JSON.stringify({ '#meta': metaOf(run, writtenCount), vars: ITF_VARIABLES }).slice(
    0,
    -1,
  );
  return { text: `${head},"states":[\n${buffer.text()}\n]}\n`, told: writtenCount, of };
}

/**
 * Returns the first states of an ITF export, serialized: the states of the prelude (the steps that
 * set up the run before it begins), and then the run's initial state. A checker needs the prelude's
 * states to see that each vote was allowed.
 */
function listOpeningStates({ scenario, initial }: RecordedRun): readonly string[] {
  const steps = getPlayedPrelude(scenario)?.steps ?? [];
  // Most of a prelude's messages never arrive, and would fill every state.
  const delivered = new Set(steps.map(({ outcome }) => outcome.ended?.wire.id));
  const earlier = steps.map(({ before: { world, facts } }) => ({
    world: { ...world, wires: world.wires.filter(({ id }) => delivered.has(id)) },
    facts,
  }));
  return [...earlier, initial].map((state, i) =>
    stateText(snapshotToItfState(state), i, steps[i - 1]?.event.type ?? 'begin'),
  );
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
