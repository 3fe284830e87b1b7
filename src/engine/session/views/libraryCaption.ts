/* Provides the captions for calls of the Paxos library's Start, Done and Status functions. */

import { isShownAsCall } from '../../history/libraryCalls.ts';
import { findLatestCall } from '../../history/traceQueries.ts';
import { describeLibraryCall } from '../../narration/sentences/describeLibraryCall.ts';
import { describeStatus } from '../../narration/sentences/describeStatus.ts';
import type { Outcome } from '../../narration/sentences/outcome.ts';
import type { CaptionEvidence } from './captionEvidence.ts';
import { type CaptionMoment, getCaptionedStep } from './captionMoment.ts';

/**
 * Returns the caption that gives the answer to the user's call of Status, or null if the user has
 * not just called it.
 */
export function captionStatus({ state: { statusCall, snapshot } }: CaptionMoment): Outcome | null {
  return statusCall && describeStatus(statusCall, snapshot);
}

/**
 * Returns the caption for a call of Start or Done, if that call is the event being described.
 * Returns null otherwise.
 */
export function captionLibraryCall(moment: CaptionMoment): Outcome | null {
  const { records, eventIndex, scenario } = moment.state;
  const call = findLatestCall(moment.state);
  if (!call || !isShownAsCall(call, scenario)) return null;
  if (call.eventIndex !== eventIndex && call.eventIndex !== getCaptionedStep(moment)) return null;
  const before = records.snapshotAt(call.eventIndex - 1);
  const after = records.snapshotAt(call.eventIndex);
  // If the call breaks a safety property, the violation is the more important news.
  if (!before || !after || after.violations.length > before.violations.length) return null;
  const { text, evidence } = describeLibraryCall(call, before, after);
  const placed: CaptionEvidence = { ...evidence, eventIndex: call.eventIndex };
  return { text, evidence: placed };
}
