import { listUnknownFields, SHAPES } from './fieldNames.ts';
import { isNodeName, isPrintedCommand } from './fieldShapes.ts';
import { FORWARD_KIND, IGNORED_KIND } from './lineRules.ts';
import type { MessageGap } from './logEntries.ts';
import type { MessageContent } from './messageFields.ts';
import { holdsVotes } from './printedVotes.ts';

/**
 * Whether a message that the checker skips only forwards a client's command, as `Propose(slot,
 * command)` does in many solutions. Such a message cannot contain a promise. That matters because a
 * leader's promises can be counted only if no skipped message contains one.
 */
export function onlyForwardsCommand(
  kind: string | undefined,
  message: string,
  content: MessageContent,
): boolean {
  const { parts, fields } = content;
  if (hasLog(content)) return false;
  if (kind === FORWARD_KIND) return true;
  const namesBallot = parts.has('ballot') || /ballot/i.test(message);
  const mayHideBallot = listUnknownFields(fields).some(([, text]) => mayBeBallot(text));
  return kind === IGNORED_KIND && !namesBallot && !mayHideBallot;
}

/**
 * Returns what the checker may miss by skipping a message: log entries, a ballot or unprinted
 * fields.
 * @param content the message's content, or null if it is printed without its fields
 */
export function getSkippedGap(content: MessageContent | null): MessageGap {
  if (!content) return 'unprinted';
  return hasLog(content) ? 'skipped-log' : 'skipped';
}

const hasLog = ({ entries, fields }: MessageContent): boolean =>
  entries.length > 0 || fields.some(holdsVotes);

const mayBeBallot = (text: string): boolean =>
  SHAPES.ballot.test(text) && !isNodeName(text) && !isPrintedCommand(text);
