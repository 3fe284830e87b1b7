import { listUnknownFields, SHAPES } from './fieldNames.ts';
import { isNodeName, isPrintedCommand } from './fieldShapes.ts';
import { FORWARD_KIND, IGNORED_KIND } from './lineRules.ts';
import type { MessageGap } from './logEntries.ts';
import type { MessageContent } from './messageFields.ts';
import { holdsVotes } from './printedVotes.ts';

/**
 * A leader's promises can be counted only if no skipped message holds one. Many solutions pass a
 * client's command to the leader in a message such as `Propose(slot, command)`, which holds none.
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

/** @param content null if the message prints no fields */
export function getSkippedGap(content: MessageContent | null): MessageGap {
  if (!content) return 'unprinted';
  return hasLog(content) ? 'skipped-log' : 'skipped';
}

const hasLog = ({ entries, fields }: MessageContent): boolean =>
  entries.length > 0 || fields.some(holdsVotes);

const mayBeBallot = (text: string): boolean =>
  SHAPES.ballot.test(text) && !isNodeName(text) && !isPrintedCommand(text);
