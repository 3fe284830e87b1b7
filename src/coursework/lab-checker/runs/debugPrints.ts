import { hasKnownCause, summarizeUnreadLines } from '../lines/unreadLines';
import type { RunPart } from './groupRuns';
import type { ParsedFile } from './parseFile';

/**
 * A trace that is declared complete has every event. A file beside it that has none is the test
 * runner's output, and what the solution prints there is irrelevant, even if it is about Paxos.
 */
export function omitDebugPrints(files: readonly ParsedFile[]): readonly ParsedFile[] {
  const clusters = files.flatMap(({ parts }) => parts.flatMap(({ cluster }) => cluster ?? []));
  const hasEvents = files.some(({ parts }) => parts.some((part) => part.statements.length > 0));
  const isComplete = hasEvents && clusters.length > 0 && clusters.every((it) => it.isComplete);
  if (!isComplete) return files;
  return files.map((file) => (file.parts.every(hasOnlyPrints) ? withoutPrints(file) : file));
}

/** A damaged event is no print, since it could hide a violation. */
function hasOnlyPrints({ statements, clientEvents, cluster, unread }: RunPart): boolean {
  const hasEvents = statements.length > 0 || clientEvents.length > 0 || cluster !== null;
  const mayHideEvents =
    unread.messages > 0 || (unread.first !== null && hasKnownCause(unread.first));
  return !hasEvents && !mayHideEvents;
}

function withoutPrints(file: ParsedFile): ParsedFile {
  const parts = file.parts.map((part) => ({ ...part, unread: summarizeUnreadLines([]) }));
  return { ...file, parts, eventLines: 0, unread: [], unknownNames: [], unmatched: 0 };
}
