import { formatAddress } from '#simulator/address';
import { microsToMs } from '#simulator/time';
import { createBoundedBuffer, type ExportResult, MAX_EXPORT_BYTES } from './boundedBuffer.ts';
import {
  iterateSteps,
  type RecordedRun,
  type StepDescriber,
  type StepWithBefore,
} from './recordedRun.ts';
import { toSingleLine } from './truncate.ts';

/**
 * Formats a step's virtual time as milliseconds with exactly three decimals ("12.345"), so that
 * columns line up.
 */
export function formatStepTime(step: Pick<StepWithBefore, 'event'>): string {
  return microsToMs(step.event.at).toFixed(3);
}

/**
 * Exports a run as plain text. Each event gets one line with its number, time, node and
 * description.
 */
export function writeEventLog(
  run: RecordedRun,
  describe: StepDescriber,
  maxBytes: number = MAX_EXPORT_BYTES,
): ExportResult {
  const buffer = createBoundedBuffer(maxBytes);
  const of = run.steps.length;
  const { title, cluster } = run.scenario;
  const { protocol, peers, seed } = cluster;
  let writtenCount = 0;
  if (!buffer.add(`${toSingleLine(title)}\n${protocol}, ${peers} servers, seed ${seed}\n\n`))
    return { text: '', told: writtenCount, of };
  for (const step of iterateSteps(run)) {
    if (!buffer.add(`${lineOf(step, writtenCount + 1, describe)}\n`)) break;
    writtenCount++;
  }
  return { text: buffer.text(), told: writtenCount, of };
}

function lineOf(step: StepWithBefore, nth: number, describe: StepDescriber): string {
  const { node } = step.outcome;
  const who = node === null ? '' : formatAddress(node);
  return `${String(nth).padStart(6)}  ${formatStepTime(step).padStart(12)} ms  ${who.padEnd(3)}  ${toSingleLine(describe(step))}`;
}
