import { listAllCalls } from '#protocols/api/historyVariables';
import { createBoundedBuffer, type ExportResult, MAX_EXPORT_BYTES } from '../boundedBuffer.ts';
import { getFinalSnapshot, type RecordedRun } from '../recordedRun.ts';
import { type JepsenEvent, toJepsenEvents } from './events.ts';

/**
 * Exports the clients' calls and results as a Jepsen history in JSON. Values are written in full,
 * because checkers compare them. An oversized history is truncated, which is safe because a prefix
 * of a linearizable history is linearizable.
 */
export function writeJepsenJson(
  run: RecordedRun,
  maxBytes: number = MAX_EXPORT_BYTES,
): ExportResult {
  return write(run, maxBytes, {
    open: '[\n',
    between: ',\n',
    close: '\n]\n',
    entry: JSON.stringify,
  });
}

/**
 * Exports the clients' calls and results as a Jepsen history in EDN, with one map on each line like
 * Jepsen's `history.edn`.
 */
export function writeJepsenEdn(
  run: RecordedRun,
  maxBytes: number = MAX_EXPORT_BYTES,
): ExportResult {
  return write(run, maxBytes, { open: '', between: '\n', close: '\n', entry: ednOf });
}

interface Notation {
  readonly open: string;
  readonly between: string;
  readonly close: string;
  entry(event: JepsenEvent): string;
}

function write(run: RecordedRun, maxBytes: number, notation: Notation): ExportResult {
  const { facts, world } = getFinalSnapshot(run);
  const events = toJepsenEvents(listAllCalls(facts), world.now);
  const { open, between, close, entry } = notation;
  const buffer = createBoundedBuffer(maxBytes - open.length - close.length);
  let writtenCount = 0;
  for (const event of events) {
    if (!buffer.add((writtenCount === 0 ? '' : between) + entry(event))) break;
    writtenCount++;
  }
  return { text: open + buffer.text() + close, told: writtenCount, of: events.length };
}

function ednOf({ index, type, process, f, value, time, result }: JepsenEvent): string {
  const resultField = result === undefined ? '' : `, :result ${ednText(result)}`;
  const pair = `[${value.map(ednText).join(' ')}]`;
  return `{:index ${index}, :type :${type}, :process ${process}, :f :${f}, :value ${pair}, :time ${time}${resultField}}`;
}

/**
 * Formats a string as an EDN literal, or null as `nil`. It uses JSON's quoting, because EDN readers
 * accept every JSON escape.
 */
function ednText(text: string | null): string {
  return text === null ? 'nil' : JSON.stringify(text);
}
