import { group } from 'd3-array';
import type { LogStatement } from './statement.ts';

/**
 * Merges lines from several clocks into one order. Each peer's lines keep their order, receives
 * follow their sends, and timestamps decide the rest.
 */
export function mergeStatements(statements: readonly LogStatement[]): readonly LogStatement[] {
  const queues = [...group(statements, ({ peer }) => peer).values()];
  const heads = queues.map((queue) => ({ queue, next: 0, time: queue[0]?.time ?? 0 }));
  const toSend = new Map<string, number>();
  for (const statement of statements) if (isSent(statement)) add(toSend, keyOf(statement), 1);
  const inFlight = new Map<string, number>();
  const out: LogStatement[] = [];
  for (;;) {
    const open = heads.filter(({ queue, next }) => next < queue.length);
    if (open.length === 0) return out;
    const ready = open.filter(({ queue, next }) => {
      const statement = queue[next] as LogStatement;
      const key = isReceived(statement) ? keyOf(statement) : null;
      return key === null || (inFlight.get(key) ?? 0) > 0 || (toSend.get(key) ?? 0) === 0;
    });
    const head = (ready.length > 0 ? ready : open).reduce((a, b) => (b.time < a.time ? b : a));
    const statement = head.queue[head.next++] as LogStatement;
    head.time = head.queue[head.next]?.time ?? head.time;
    out.push(statement);
    if (isSent(statement)) {
      add(inFlight, keyOf(statement), 1);
      add(toSend, keyOf(statement), -1);
    } else if (isReceived(statement)) add(inFlight, keyOf(statement), -1);
  }
}

/** Whether the statements' timestamps never decrease. Lines without a timestamp are ignored. */
export function isChronological(statements: readonly LogStatement[]): boolean {
  let latest = 0;
  return statements.every(({ time }) => {
    if (time === null) return true;
    if (time < latest) return false;
    latest = time;
    return true;
  });
}

const isSent = ({ peer, from, to }: LogStatement) => from === peer && to !== null && to !== peer;
const isReceived = ({ peer, from, to }: LogStatement) =>
  to === peer && from !== null && from !== peer;

function keyOf({ kind, from, to, position, ballot }: LogStatement): string {
  return `${kind.name} ${from} ${to} ${position} ${ballot?.text}`;
}

function add(counts: Map<string, number>, key: string, by: number): void {
  counts.set(key, (counts.get(key) ?? 0) + by);
}
