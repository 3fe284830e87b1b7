import { renderPhrase } from '#protocols/shared/phrase';
import { formatImportedValue, formatSlotSuffix, mentionVote } from '../properties/sentenceParts.ts';
import type { ImportedRun } from '../runs/parseLog.ts';
import { formatImportedBallot, formatLineReference, getPeerName } from '../trace.ts';

/**
 * Returns a sentence that shows how one log line was read with the user's name mappings, or null if
 * the run uses none. The checker cannot detect every wrong mapping, so this lets the user check one
 * example.
 */
export function describeSampleReading({ trace, reading }: ImportedRun): string | null {
  if (!reading?.mappedLine) return null;
  const steps = trace.steps.filter(({ line }) => line === reading.mappedLine);
  // A heartbeat matters only for the decisions in it, which come before it.
  const step = steps.findLast(({ act }) => !act.startsWith('heartbeat')) ?? steps[0];
  if (!step) return null;
  const { line, act, from, peer, position, ballot, value, votes } = step;
  const vote = votes?.[0];
  const parts = [
    `"${act}" from ${getPeerName(trace, from ?? peer)}${formatSlotSuffix(trace, position)}`,
    ballot && `ballot ${formatImportedBallot(ballot)}`,
    value !== null && `value ${formatImportedValue(value)}`,
    vote &&
      `a vote for ${renderPhrase(mentionVote(vote))}${formatSlotSuffix(trace, vote.position)}`,
  ];
  return `Your patterns read ${formatLineReference(trace, line)} as ${parts.filter(Boolean).join(', ')}.`;
}
