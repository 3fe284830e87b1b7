import { quoteValue } from '#engine/safety/linearizability/format';
import type { HistoryOperation } from '#protocols/api/callHistory';

/**
 * Returns a clause that names a write which is logged as failed, although the `stuck` call (the one
 * that cannot be linearized) read its value. Returns null if there is no such write. Logging a
 * timeout as a failure is a common reason why a history is not linearizable.
 */
export function describeFailedWrite(
  stuck: HistoryOperation,
  operations: readonly HistoryOperation[],
  failedWrites: readonly HistoryOperation[] = [],
): string | null {
  const read = getValueRead(stuck);
  if (read === null) return null;
  const mayBeSource = (write: HistoryOperation): boolean => {
    const value = getValueWritten(write);
    const matches =
      write.op === 'append' ? value !== '' && read.includes(value ?? '') : value === read;
    return matches && write.key === stuck.key && write.call < (stuck.return ?? Infinity);
  };
  const lastWrites = new Map(
    operations.filter(mayBeSource).map((write) => [getValueWritten(write), write.call]),
  );
  const failed = failedWrites.filter(mayBeSource).findLast((write) => {
    const other = lastWrites.get(getValueWritten(write));
    // Compare-and-swap calls often fail, so one is named only if nothing else wrote its value.
    return other === undefined || (write.op === 'put' && other < write.call);
  });
  if (!failed) return null;
  const write = `${failed.client}’s write of ${quoteValue(getValueWritten(failed))}`;
  return `${write} is logged as failed, so it counts as having no effect; log an unknown outcome, such as a timeout, as "info"`;
}

function getValueRead(operation: HistoryOperation): string | null {
  if (operation.op === 'put') return null;
  return operation.op === 'cas' ? operation.value[0] : (operation.result ?? null);
}

function getValueWritten(operation: HistoryOperation): string | null {
  if (operation.op === 'get') return null;
  return operation.op === 'cas' ? operation.value[1] : operation.value;
}
