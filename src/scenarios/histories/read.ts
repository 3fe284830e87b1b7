import type { Operation } from '../../check/linearizability/history';
import { readEvents } from '../exports/jepsen/read';
import { type Entry, entriesOf } from '../foreign/entries';
import { tooLong } from '../format/guard';
import { Refusal, whereAndWhy } from '../format/refusal';
import { readCalls } from './calls';
import { readEdn } from './edn';

/** The calls of clients as the linearizability checker judges them, or why a text has none. */
export type HistoryRead =
  | { readonly ok: true; readonly operations: readonly Operation[]; readonly isOfJepsen?: true }
  | { readonly ok: false; readonly reason: string };

/**
 * Reads an untrusted history, never throwing: one call a line, as `docs/commands.md` describes it, or the events of Jepsen
 * in JSON or EDN. What a logger writes around them is passed over. A call that cannot be read refuses the whole, for the
 * others may rest on it.
 */
export function readHistory(text: string): HistoryRead {
  if (tooLong(text)) return refused('expected at most 5 MiB');
  if (isEdn(text)) return ofEdn(text);
  const { entries, unread } = entriesOf(text);
  const [bad] = unread;
  const isOfJepsen = entries.some(({ fields }) => fields.has('type') && fields.has('process'));
  const isCut = bad?.isCut === true && bad.line > (entries.at(-1)?.line ?? 0);
  // An answer that is cut off was not heard; a call that is cut off may have had its effect.
  if (bad && !(isOfJepsen && isCut)) return refused(`line ${bad.line}: ${bad.reason}`);
  if (text.trim() === '') return refused('the file is empty');
  if (entries.length === 0) return refused('no line holds a call: expected {"client":…} in it');
  return isOfJepsen ? ofJepsen(entries) : readCalls(entries);
}

const refused = (reason: string): HistoryRead => ({ ok: false, reason });

/** Whether a text is a history of calls, of any of the kinds that {@link readHistory} reads. */
export function isHistory(text: string): boolean {
  const beginning = text.slice(0, 20_000);
  return (
    isEdn(text) || OF_JEPSEN.test(beginning) || (/"op"\s*:/i.test(beginning) && OWN.test(beginning))
  );
}

const OF_JEPSEN = /"type"\s*:\s*"(invoke|ok|fail|info)"/i;
const OWN = /"client"\s*:/i;

/** A map in that notation begins with a keyword; comments and types may stand before the first. */
const EDN = /^\s*(?:;[^\n]*\s+)*(?:\[\s*)?(?:#[\w.]+\s*)?\{\s*:[a-z]/i;

const isEdn = (text: string) => EDN.test(text.slice(0, 20_000));

function ofEdn(text: string): HistoryRead {
  try {
    return withPlace(readEvents(readEdn(text)), () => null);
  } catch (error) {
    if (error instanceof Refusal) return refused(error.reason);
    throw error;
  }
}

function ofJepsen(entries: readonly Entry[]): HistoryRead {
  const isOnLines = entries.length > 1 && entries[0]?.line !== entries[1]?.line;
  const events = entries.map(({ fields }) => Object.fromEntries(fields));
  return withPlace(readEvents(events), (i) => (isOnLines ? (entries[i]?.line ?? null) : null));
}

/** "line 12: /11/type: expected …" */
function withPlace(
  read: ReturnType<typeof readEvents>,
  lineOf: (index: number) => number | null,
): HistoryRead {
  if (read.ok) return { ...read, isOfJepsen: true };
  const line = lineOf(Number(read.pointer.split('/')[1]));
  return refused(`${line === null ? '' : `line ${line}: `}${whereAndWhy(read)}`);
}
