import { looksLikeEdn, looksLikeJepsenTable } from '../histories/parseHistory.ts';
import { parseLogEntries } from '../lines/logEntries.ts';

export type FileKind =
  | 'scenario'
  | 'playlist'
  | 'history'
  | 'trace'
  /** A model checker's states in JSON. */
  | 'states'
  /** The states that TLC prints on the terminal, or writes as a TLA+ module. */
  | 'tlc-text';

/** The number of characters at the start of a file that are examined to detect its kind. */
export const FILE_HEAD_LENGTH = 65_536;

/**
 * Matches a message in a text log, such as "1 -> 0 PrepareReply {" from Go or "MessageSend(" from
 * DSLabs.
 */
const PRINTED_MESSAGE = /\w (?:->|<-) \w+:? [*&\w.]+ ?&?\{|\bMessage(?:Send|Receive)?\(\w/;

const TLC_STATE = /^State \d+: .*\r?\n\/\\ /m;
/**
 * Matches the first line of a TLA+ module that contains a TLC trace, such as
 * Paxos_TTrace_1700000000.tla or a module that the TLA+ Toolbox writes.
 */
const TLC_MODULE = /^-{4,} *MODULE +(\w+_(TTrace_\d+|TETrace)|SpecTE|TE)\b/m;

/**
 * Detects the kind of a file from the start of its text. Returns null if the kind is unknown, as
 * for a log that needs custom line patterns.
 */
export function detectFileKind(text: string): FileKind | null {
  const head = text.slice(0, FILE_HEAD_LENGTH);
  // Top-level keys come first, because a logged value may contain any key.
  for (const { fields } of parseLogEntries(head).entries) {
    const has = (...keys: string[]) => keys.every((key) => fields.has(key));
    if (has('kind', 'peer') || has('kind', 'peers')) return 'trace';
    if (has('client', 'op') || has('type', 'process')) return 'history';
  }
  if (/"format"\s*:\s*"paxoscope-order/.test(head)) return 'playlist';
  if (/"#meta"\s*:|"vars"\s*:|"maxVBal"\s*:/.test(head)) return 'states';
  if (/"format"\s*:\s*"paxoscope|^\s*\{[\s\S]*"script"\s*:\s*\[/.test(head)) return 'scenario';
  if (looksLikeEdn(head) || looksLikeJepsenTable(head)) return 'history';
  if (TLC_STATE.test(head) || TLC_MODULE.test(head)) return 'tlc-text';
  return PRINTED_MESSAGE.test(head) ? 'trace' : null;
}
