import type { HistoryOperation } from '#protocols/api/callHistory';

/** The invocation or completion of a call. */
export interface CallEndpoint {
  /** The index of the call in its history. */
  readonly call: number;
  /** `info` means the call never returned. */
  readonly type: 'invoke' | 'ok' | 'info';
  readonly at: number;
}

/**
 * Puts a history in a total order. At equal times, invocations precede returns, so the calls are
 * concurrent, as with our closed intervals. The exception is a client's own next call, which
 * follows its return.
 * @param until the end of the history. Calls pending then may or may not have taken effect.
 */
export function getOrderedEndpoints(
  history: readonly HistoryOperation[],
  until: number,
): readonly CallEndpoint[] {
  const ends = history.flatMap(({ call: at, return: end }, call): CallEndpoint[] => [
    { call, at, type: 'invoke' },
    end === null ? { call, at: until, type: 'info' } : { call, at: end, type: 'ok' },
  ]);
  const byTime = ends.sort((a, b) => a.at - b.at || phase(a) - phase(b));
  return orderPerClient(byTime, ({ call }) => (history[call] as HistoryOperation).client);
}

const phase = ({ type }: CallEndpoint) => (type === 'invoke' ? 0 : 1);

/** If a client gets a reply and calls again at the same time, lists the reply first. */
function orderPerClient(
  byTime: readonly CallEndpoint[],
  clientOf: (end: CallEndpoint) => string,
): CallEndpoint[] {
  const calling = new Set<string>();
  const waiting: CallEndpoint[] = [];
  const out: CallEndpoint[] = [];
  for (const end of byTime) {
    const client = clientOf(end);
    if (end.type === 'invoke' && calling.has(client)) {
      waiting.push(end);
      continue;
    }
    out.push(end);
    if (end.type === 'invoke') {
      calling.add(client);
      continue;
    }
    calling.delete(client);
    const next = waiting.findIndex((it) => clientOf(it) === client);
    if (next < 0) continue;
    calling.add(client);
    out.push(...waiting.splice(next, 1));
  }
  return out;
}
