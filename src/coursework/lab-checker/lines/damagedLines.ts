import { isWellBracketed } from './printedStruct.ts';

// DSLabs logs to standard error, and a print to standard output can land inside one of its lines.

const MESSAGE = /Message(Send|Receive)?\((([^\s,]+) -> (\[[^\]]*\]|[^\s,]+), (.*))\)\s*$/;
const MESSAGE_LEVEL = /\[FINE(R |ST) \]/;
const TIMER = /\bTimer(Set|Receive)?\(-> /;

/**
 * Whether a line that no pattern matches is the remainder of a DSLabs message line that other
 * output broke apart.
 */
export const isTornLine = (content: string): boolean =>
  content.includes('[dslabs.framework.Node]') &&
  !TIMER.test(content) &&
  (MESSAGE_LEVEL.test(content) || content.includes('Message'));

/**
 * The problems found by pairing the sends and receipts in a DSLabs log, as sets of line indices.
 * `damaged` has the lines that other output has corrupted.
 */
export interface Mismatches {
  readonly damaged: ReadonlySet<number>;
  /**
   * The lines that log the receipt of a message from another node, although no send of that message
   * is logged.
   */
  readonly unsent: ReadonlySet<number>;
}

interface Send {
  readonly index: number;
  /** The message as the line for its receipt would print it. */
  readonly text: string;
  hasArrived: boolean;
}

/**
 * If no send has exactly the text of a receipt, this many recent sends are searched for a similar
 * one. The searches stop after `MAX_SEARCHES` of them have failed.
 */
const MAX_DISTANCE = 5_000;
const MAX_SEARCHES = 100;
/**
 * How far back to look for the send of a message that a node received from itself. The distance
 * counts only sends from a node to itself.
 */
const MAX_LOCAL_DISTANCE = 100;

/**
 * Pairs the sends and receipts in a DSLabs log to find damaged lines. A line is damaged if its
 * brackets do not match, or if it equals its counterpart with some text inserted. Other differences
 * are harmless, because the receiver gets a copy of the message, whose hash maps may print in
 * another order.
 */
export function compareSendsWithReceipts(lines: readonly string[]): Mismatches {
  const [damaged, unsent] = [new Set<number>(), new Set<number>()];
  const sends: Send[] = [];
  const localSends: Send[] = [];
  const latestSends = new Map<string, Send>();
  const longerSends: Send[] = [];
  let [searches, wellFormed] = [0, ''];
  for (let index = 0; index < lines.length; index++) {
    const [, direction, whole = '', from, to = '', message] =
      MESSAGE.exec(lines[index] ?? '') ?? [];
    if (message === undefined) continue;
    const sent = direction === 'Send' ? undefined : latestSends.get(whole);
    const isLocalDelivery = direction !== 'Send' && from === to;
    if (sent) sent.hasArrived = true;
    else if (message !== wellFormed && !isWellBracketed(message)) damaged.add(index);
    else if (isLocalDelivery) findLocalCounterpart(index, whole);
    else if (direction !== 'Send') findCounterpart(index, whole);
    else {
      wellFormed = message;
      const receivers = to.startsWith('[') ? to.slice(1, -1).split(', ') : null;
      for (const receiver of receivers ?? [to]) {
        const text = receivers ? `${from} -> ${receiver}, ${message}` : whole;
        const send = { index, text, hasArrived: false };
        sends.push(send);
        if (receiver === from) localSends.push(send);
        latestSends.set(text, send);
      }
    }
  }

  function findCounterpart(index: number, text: string): void {
    const recent = searches < MAX_SEARCHES ? sends.slice(-MAX_DISTANCE) : [];
    if (recent.findLast((send) => isReordered(send.text, text))) return;
    searches++;
    unsent.add(index);
    findInsertions(index, text, recent);
  }

  /**
   * Looks for the send of a message that a node received from itself. A missing send is not
   * reported, because a node may pass itself a message with `handleMessage`, which logs only a
   * receipt.
   */
  function findLocalCounterpart(index: number, text: string): void {
    const inFlight = localSends.slice(-MAX_LOCAL_DISTANCE).filter((send) => !send.hasArrived);
    const isCopy = inFlight.some((send) => isReordered(send.text, text));
    if (!isCopy) findInsertions(index, text, inFlight);
  }

  function findInsertions(index: number, text: string, recent: readonly Send[]): void {
    if (recent.some((send) => hasInsertion(text, send.text))) damaged.add(index);
    longerSends.push(...recent.filter((send) => hasInsertion(send.text, text)));
  }

  for (const { index, text } of longerSends)
    if (!latestSends.get(text)?.hasArrived) damaged.add(index);
  return { damaged, unsent };
}

const getHead = (text: string): string => text.slice(0, text.indexOf('(') + 1);

const isReordered = (a: string, b: string): boolean =>
  a.length === b.length && getHead(a) === getHead(b);

/** Whether `text` is `original` with something inserted in one place. */
function hasInsertion(text: string, original: string): boolean {
  if (text.length <= original.length) return false;
  let same = 0;
  while (same < original.length && text[same] === original[same]) same++;
  return text.endsWith(original.slice(same));
}
