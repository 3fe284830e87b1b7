import { CLERK_BASE } from '../../base/address';
import { type Answer, checkHistory } from '../../check/linearizability/check';
import type { Operation, Place } from '../../check/linearizability/history';
import { readHistory } from '../../scenarios/histories/read';
import type { CallView } from '../reading/safetyCalls';
import { spaced } from '../reading/words';
import type { Problem } from '../session/state';

/** What became of a history of client calls, in a title and a sentence, and the calls as a picture shows them. */
export interface OpenHistory {
  readonly verdict: Answer['verdict'];
  readonly title: string;
  readonly reason: string;
  /** In the order in which they began; not all of a long history. */
  readonly calls: readonly CallView[];
  /** By their addresses, as the file calls them. */
  readonly clients: ReadonlyMap<number, string>;
}

export type HistoryOpened = { readonly history: OpenHistory } | { readonly problem: Problem };

/** Enough for thousands of calls; a page must not stand still for longer. */
const STEPS = 1_000_000;

/** Reads an untrusted history of client calls, and judges whether it is linearizable. */
export function openHistory(text: string): HistoryOpened {
  const read = readHistory(text);
  if (!read.ok) return { problem: { title: 'This history cannot be opened', reason: read.reason } };
  const operations = read.isOfJepsen ? read.operations.map(byProcess) : read.operations;
  const answer = checkHistory(operations, { steps: STEPS });
  const names = [...new Set(operations.map(({ client }) => client))];
  const calls = shownCalls(operations, answer, names);
  const clients = new Map(names.map((name, i) => [CLERK_BASE + 1 + i, name]));
  return { history: { verdict: answer.verdict, ...inWords(answer, operations), calls, clients } };
}

/** Clerks count from 1, and Jepsen's processes from 0: a person looks for the number that stands in the file. */
const byProcess = (operation: Operation): Operation => ({
  ...operation,
  client: operation.client.replace(/^C(\d+)$/, (_, number) => `P${number - 1}`),
});

function inWords(answer: Answer, operations: readonly Operation[]) {
  const isOne = operations.length === 1;
  const calls = isOne ? '1 call' : `${spaced(operations.length)} calls`;
  const were = isOne ? 'was' : 'were';
  switch (answer.verdict) {
    case 'linearizable':
      return { title: 'This history is linearizable', reason: `${calls} ${were} judged.` };
    case 'unknown':
      return {
        title: 'This history is too hard to judge',
        reason: `Key ${JSON.stringify(answer.key)}: the search ran out of ${answer.ranOutOf}.`,
      };
    case 'not linearizable': {
      const stuck = operations[answer.stuck];
      const holds = answer.holds === null ? 'nothing' : JSON.stringify(answer.holds);
      return {
        title: 'This history is not linearizable',
        reason: `${stuck ? `${callInWords(stuck)} by client ${stuck.client}` : 'A call'} has no place: before it the key held ${holds}. ${calls} ${were} read.`,
      };
    }
  }
}

/** "get x → 3", "cas x: 1 to 2"; a history of one register has no key. */
function callInWords(operation: Operation): string {
  const { op, key } = operation;
  const deed = key === '' ? op : `${op} ${key}`;
  switch (operation.op) {
    case 'put':
      return `${deed} = ${operation.value}`;
    case 'cas': {
      const swap = `${deed}: ${operation.value[0] ?? 'nothing'} to ${operation.value[1]}`;
      return operation.result === false ? `${swap} → no` : swap;
    }
    case 'append':
      return `${deed} += ${operation.value}${operation.result ? ` → ${operation.result}` : ''}`;
    case 'get':
      return operation.return === null ? deed : `${deed} → ${operation.result || 'nothing'}`;
  }
}

// ---- the picture -----------------------------------------------------------------------------------------------------

const MOST_SHOWN = 120;
/** Calls that are shown behind the one that has no place. */
const BEHIND = 10;
const MOST_LETTERS = 40;

function orderOf(answer: Answer): readonly Place[] {
  if (answer.verdict === 'linearizable') return answer.order;
  return answer.verdict === 'unknown' ? [] : answer.prefix;
}

function shownCalls(
  operations: readonly Operation[],
  answer: Answer,
  clients: readonly string[],
): CallView[] {
  const stuck = answer.verdict === 'not linearizable' ? answer.stuck : null;
  const order = orderOf(answer);
  const numbers = new Map(order.map(({ operation }, i) => [operation, i + 1]));
  const shown = [...operations.entries()]
    .filter(([, { key }]) => answer.verdict !== 'not linearizable' || key === answer.key)
    .sort(([, a], [, b]) => a.call - b.call);
  const place =
    stuck === null ? MOST_SHOWN : shown.findIndex(([index]) => index === stuck) + BEHIND;
  const end = Math.max(MOST_SHOWN, place);
  return shown.slice(end - MOST_SHOWN, end).map(([index, operation]) => {
    const { client, key, op } = operation;
    const deed = callInWords(operation);
    const words = deed.length > MOST_LETTERS ? `${deed.slice(0, MOST_LETTERS)}…` : deed;
    const number = numbers.get(index) ?? null;
    const isStuck = index === stuck;
    const place = isStuck
      ? 'no order has a place for it'
      : number === null
        ? 'it has no number'
        : `took effect as number ${number}`;
    return {
      call: {
        clerk: CLERK_BASE + 1 + clients.indexOf(client),
        id: index,
        op,
        key,
        calledAt: operation.call,
        returnedAt: operation.return,
      },
      words,
      number,
      stuck: isStuck,
      told: `${client} ${words}: ${place}.`,
    };
  });
}
