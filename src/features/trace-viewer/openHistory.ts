import {
  checkLinearizability,
  type LinearizabilityResult,
} from '../../check/linearizability/check';
import type { HistoryOperation, LinearizationPoint } from '../../check/linearizability/history';
import { formatThousands } from '../../paxos/ruleText';
import type { CallView } from '../../session/selectors/linearizabilityView';
import type { Problem } from '../../session/state';
import { CLERK_ADDRESS_BASE } from '../../sim/address';
import { parseHistory } from '../../trace-import/histories/parseHistory';

/** The linearizability verdict for a client history, and the calls to draw. */
export interface OpenedHistory {
  readonly verdict: LinearizabilityResult['verdict'];
  readonly title: string;
  readonly reason: string;
  /** In order of invocation. A long history is truncated. */
  readonly calls: readonly CallView[];
  /** Client names from the file, by address. */
  readonly clients: ReadonlyMap<number, string>;
}

export type OpenHistoryResult = { readonly history: OpenedHistory } | { readonly problem: Problem };

/** Enough for thousands of calls without blocking the page for long. */
const MAX_SEARCH_STEPS = 1_000_000;

/** Parses an untrusted client history and checks it for linearizability. */
export function openHistory(text: string): OpenHistoryResult {
  const read = parseHistory(text);
  if (!read.ok) return { problem: { title: 'This history cannot be opened', reason: read.reason } };
  const operations = read.isJepsen ? read.operations.map(byProcess) : read.operations;
  const answer = checkLinearizability(operations, { steps: MAX_SEARCH_STEPS });
  const names = [...new Set(operations.map(({ client }) => client))];
  const calls = shownCalls(operations, answer, names);
  const clients = new Map(names.map((name, i) => [CLERK_ADDRESS_BASE + 1 + i, name]));
  return {
    history: { verdict: answer.verdict, ...describeVerdict(answer, operations), calls, clients },
  };
}

/**
 * Clerks are numbered from 1 and Jepsen's processes from 0. Show the number that appears in the
 * file.
 */
const byProcess = (operation: HistoryOperation): HistoryOperation => ({
  ...operation,
  client: operation.client.replace(/^C(\d+)$/, (_, number) => `P${number - 1}`),
});

function describeVerdict(answer: LinearizabilityResult, operations: readonly HistoryOperation[]) {
  const isOne = operations.length === 1;
  const calls = isOne ? '1 call' : `${formatThousands(operations.length)} calls`;
  const were = isOne ? 'was' : 'were';
  switch (answer.verdict) {
    case 'linearizable':
      if (operations.length === 0)
        return {
          title: 'This history is empty',
          reason: 'No call took effect, so there was nothing to check.',
        };
      return { title: 'This history is linearizable', reason: `${calls} ${were} checked.` };
    case 'unknown':
      return {
        title: 'This history is too hard to check',
        reason: `Key ${JSON.stringify(answer.key)}: the search ran out of ${answer.ranOutOf}.`,
      };
    case 'not linearizable': {
      const stuck = operations[answer.stuck];
      const holds = answer.holds === null ? 'nothing' : JSON.stringify(answer.holds);
      return {
        title: 'This history is not linearizable',
        reason: `${stuck ? `${formatCall(stuck)} by client ${stuck.client}` : 'A call'} has no place: before it the key held ${holds}. ${calls} ${were} read.`,
      };
    }
  }
}

/** "get x → 3", "cas x: 1 to 2". A single-register history has no key. */
function formatCall(operation: HistoryOperation): string {
  const { op, key } = operation;
  const text = key === '' ? op : `${op} ${key}`;
  switch (operation.op) {
    case 'put':
      return `${text} = ${operation.value}`;
    case 'cas': {
      const swap = `${text}: ${operation.value[0] ?? 'nothing'} to ${operation.value[1]}`;
      return operation.result === false ? `${swap} → no` : swap;
    }
    case 'append':
      return `${text} += ${operation.value}${operation.result ? ` → ${operation.result}` : ''}`;
    case 'get':
      return operation.return === null ? text : `${text} → ${operation.result || 'nothing'}`;
  }
}

const MAX_SHOWN = 120;
/** Calls shown after the one that cannot be linearized. */
const CALLS_AFTER_STUCK = 10;
const MAX_LABEL_LENGTH = 40;

function orderOf(answer: LinearizabilityResult): readonly LinearizationPoint[] {
  if (answer.verdict === 'linearizable') return answer.order;
  return answer.verdict === 'unknown' ? [] : answer.prefix;
}

function shownCalls(
  operations: readonly HistoryOperation[],
  answer: LinearizabilityResult,
  clients: readonly string[],
): CallView[] {
  const stuck = answer.verdict === 'not linearizable' ? answer.stuck : null;
  const order = orderOf(answer);
  const numbers = new Map(order.map(({ operation }, i) => [operation, i + 1]));
  const shown = [...operations.entries()]
    .filter(([, { key }]) => answer.verdict !== 'not linearizable' || key === answer.key)
    .sort(([, a], [, b]) => a.call - b.call);
  const place =
    stuck === null ? MAX_SHOWN : shown.findIndex(([index]) => index === stuck) + CALLS_AFTER_STUCK;
  const end = Math.max(MAX_SHOWN, place);
  return shown.slice(end - MAX_SHOWN, end).map(([index, operation]) => {
    const { client, key, op } = operation;
    const text = formatCall(operation);
    const label = text.length > MAX_LABEL_LENGTH ? `${text.slice(0, MAX_LABEL_LENGTH)}…` : text;
    const number = numbers.get(index) ?? null;
    const isStuck = index === stuck;
    const place = isStuck
      ? 'no order has a place for it'
      : number === null
        ? 'it has no number'
        : `took effect as number ${number}`;
    return {
      call: {
        clerk: CLERK_ADDRESS_BASE + 1 + clients.indexOf(client),
        id: index,
        op,
        key,
        calledAt: operation.call,
        returnedAt: operation.return,
      },
      label,
      number,
      stuck: isStuck,
      description: `${client} ${label}: ${place}.`,
    };
  });
}
