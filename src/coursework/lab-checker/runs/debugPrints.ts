import { hasKnownCause, summarizeUnreadLines } from '../lines/unreadLines.ts';
import type { RunPart } from './groupRuns.ts';
import type { ParsedFile } from './parseFile.ts';

/**
 * Decides how to treat the files that have no Paxos events. If they accompany a trace that is
 * declared complete, they are the test runner's output, so their prints are ignored even if they
 * are about Paxos. If they accompany any other trace, they may be a peer's log in another format,
 * so their lines about Paxos count as unread messages.
 */
export function classifyPrints(files: readonly ParsedFile[]): readonly ParsedFile[] {
  const clusters = files.flatMap(({ parts }) => parts.flatMap(({ cluster }) => cluster ?? []));
  const hasEvents = files.some(({ parts }) => parts.some((part) => part.statements.length > 0));
  // DSLabs logs every message itself, but declares nothing.
  if (!hasEvents || files.some(({ parts }) => parts.some((part) => part.isDslabs))) return files;
  const isComplete = clusters.length > 0 && clusters.every((it) => it.isComplete);
  const classify = isComplete ? withoutPrints : withPrintsAsMessages;
  return files.map((file) => (file.parts.every(hasOnlyPrints) ? classify(file) : file));
}

/**
 * Whether this part of a run contains nothing but debug prints. A damaged event does not count as a
 * print, since it could hide a violation.
 */
function hasOnlyPrints({ statements, clientEvents, cluster, unread }: RunPart): boolean {
  const hasEvents = statements.length > 0 || clientEvents.length > 0 || cluster !== null;
  const mayHideEvents =
    unread.messages > 0 || (unread.first !== null && hasKnownCause(unread.first));
  return !hasEvents && !mayHideEvents;
}

function withPrintsAsMessages(file: ParsedFile): ParsedFile {
  return { ...file, parts: file.parts.map((part) => ({ ...part, unread: part.unreadAsLog })) };
}

function withoutPrints(file: ParsedFile): ParsedFile {
  const parts = file.parts.map((part) => ({ ...part, unread: summarizeUnreadLines([]) }));
  return { ...file, parts, eventLines: 0, unread: [], unknownNames: [], unmatched: 0 };
}
