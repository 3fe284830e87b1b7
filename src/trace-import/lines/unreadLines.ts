import type { UnparsedLine } from './logEntries';

/** A line that was not understood. */
export interface UnreadLine extends UnparsedLine {
  /** It looks like a Paxos message, so it could hide a violation. Debug output cannot. */
  readonly isMessage: boolean;
  /** Its kind or message name, if that is what was not understood. */
  readonly name?: string | undefined;
  /** It is an event that the user must correct, not text that needs a pattern. */
  readonly isInvalid: boolean;
}

/** The lines of one run that were not understood. */
export interface UnreadSummary {
  readonly count: number;
  /** How many of them look like Paxos messages. */
  readonly messages: number;
  /** The first with a known cause, or else the first of those, or else the first of all. */
  readonly first: UnreadLine | null;
  /** The message names that map to no kind. */
  readonly unknownNames: readonly string[];
}

/** Such a line can make others unreadable too. */
export const hasKnownCause = ({ field, isDamaged = false }: UnparsedLine): boolean =>
  isDamaged || field !== undefined;

const findLeadingLine = (lines: readonly UnreadLine[]): UnreadLine | null =>
  lines.find(hasKnownCause) ?? lines.find(({ isMessage }) => isMessage) ?? lines[0] ?? null;

export function summarizeUnreadLines(lines: readonly UnreadLine[]): UnreadSummary {
  const messages = lines.filter(({ isMessage }) => isMessage);
  const names = [...messages, ...lines].flatMap((it) => (!it.isInvalid && it.name) || []);
  return {
    count: lines.length,
    messages: messages.length,
    first: findLeadingLine(lines),
    unknownNames: [...new Set(names)],
  };
}

export function mergeUnreadSummaries(summaries: readonly UnreadSummary[]): UnreadSummary {
  const firsts = summaries.flatMap(({ first }) => first ?? []).sort((a, b) => a.line - b.line);
  return {
    count: summaries.reduce((sum, { count }) => sum + count, 0),
    messages: summaries.reduce((sum, { messages }) => sum + messages, 0),
    first: findLeadingLine(firsts),
    unknownNames: [...new Set(summaries.flatMap(({ unknownNames }) => unknownNames))],
  };
}
