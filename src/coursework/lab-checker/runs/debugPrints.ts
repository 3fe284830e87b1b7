import { hasKnownCause, summarizeUnreadLines } from '../lines/unreadLines.ts';
import type { RunPart } from './groupRuns.ts';
import type { ParsedFile } from './parseFile.ts';

/**
 * Decides what a file without events is. Beside a trace that is declared complete, it is the test
 * runner's output, and what the solution prints there is irrelevant, even if it is about Paxos.
 * Beside any other trace, it may be a peer's log in another format.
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

/** A damaged event is no print, since it could hide a violation. */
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
