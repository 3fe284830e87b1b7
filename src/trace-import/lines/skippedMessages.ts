import { listUnknownFields, SHAPES } from './fieldNames';
import { isNodeName, isPrintedCommand } from './fieldShapes';
import { FORWARD_KIND, IGNORED_KIND } from './lineRules';
import type { MessageContent } from './messageFields';
import { holdsVotes } from './printedVotes';

/**
 * A leader's promises can be counted only if no skipped message holds one. Many solutions pass a
 * client's command to the leader in a message such as `Propose(slot, command)`, which holds none.
 */
export function onlyForwardsCommand(
  kind: string | undefined,
  message: string,
  { parts, fields, entries }: MessageContent,
): boolean {
  const hasLog = entries.length > 0 || fields.some(holdsVotes);
  if (hasLog) return false;
  if (kind === FORWARD_KIND) return true;
  const namesBallot = parts.has('ballot') || /ballot/i.test(message);
  const mayHideBallot = listUnknownFields(fields).some(([, text]) => mayBeBallot(text));
  return kind === IGNORED_KIND && !namesBallot && !mayHideBallot;
}

const mayBeBallot = (text: string): boolean =>
  SHAPES.ballot.test(text) && !isNodeName(text) && !isPrintedCommand(text);
