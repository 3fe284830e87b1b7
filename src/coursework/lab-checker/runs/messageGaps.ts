import type { MessageGap } from '../lines/logEntries.ts';
import type { RunPart } from './groupRuns.ts';
import type { LogStatement } from './statement.ts';

export type MessageGapReason =
  | { readonly gap: MessageGap; readonly line: number }
  | { readonly gap: 'unread' | 'no-start' | 'filtered' };

/**
 * Returns the reason why a DSLabs run may not show every message, or null if it shows them all. At
 * its finest log level, DSLabs logs every message at both ends. So nothing is missing if the run is
 * logged that way from its start, and all of it could be read.
 */
export function findMessageGap(
  [part, other]: readonly RunPart[],
  statements: readonly LogStatement[],
  hasUnreadMessages: boolean,
): MessageGapReason | null {
  if (hasUnreadMessages) return { gap: 'unread' };
  if (part?.gap) return part.gap;
  // Only the header of a DSLabs test rules out late lines.
  if (!part || other || part.mayHaveLateLines) return { gap: 'no-start' };
  const hasPromise = statements.some(({ kind, peer, to }) => kind.act === 'promise' && peer === to);
  return hasPromise ? null : { gap: 'filtered' };
}
