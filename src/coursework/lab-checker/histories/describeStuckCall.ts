import type { LinearizabilityResult } from '#engine/safety/linearizability/check';
import { formatCall, quoteValue, toSingleLine } from '#engine/safety/linearizability/format';
import type { HistoryOperation } from '#protocols/api/callHistory';
import { describeFailedWrite } from './failedWrite.ts';
import { type History, locateCall } from './parseHistory.ts';

/**
 * Explains why a history is not linearizable, for the web page and the command line. The last
 * sentence has no full stop.
 * @param text the contents of the history's file. If it is given, the explanation includes the line
 *   numbers of the call that cannot be linearized.
 */
export function describeStuckCall(
  answer: Extract<LinearizabilityResult, { verdict: 'not linearizable' }>,
  { operations, failedWrites }: History,
  text?: string,
): string {
  const stuck = operations[answer.stuck] as HistoryOperation;
  const place = text === undefined ? '' : ` (${locateCall(text, stuck, answer.stuck)})`;
  const call = `${toSingleLine(formatCall(stuck))} by client ${toSingleLine(stuck.client)}${place}`;
  const held = answer.holds === null ? 'nothing' : quoteValue(answer.holds);
  const reason = `${call} cannot be linearized: before it, the key held ${held}`;
  const failed = describeFailedWrite(stuck, operations, failedWrites);
  return failed ? `${reason}. ${failed}` : reason;
}
