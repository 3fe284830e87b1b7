import {
  mentionBallot,
  mentionValue,
  mentionVote,
} from '#coursework/lab-checker/properties/sentenceParts';
import {
  formatImportedBallot,
  getLineNumberInFile,
  getPeerName,
  type ImportedStep,
  type ImportedTrace,
  isLoggedBySender,
} from '#coursework/lab-checker/trace';
import { getProtocolLabels } from '#engine/snapshot/protocolLabels';
import { isSameBallot } from '#protocols/shared/ballot';
import { joinPhrases, type Phrase, type PhraseOrString, phrase } from '#protocols/shared/phrase';
import { truncateLongValue } from '../../../diagrams/log/model/truncateLongValue.ts';
import type { ShortNames } from './shortNames.ts';

/** A message between two peers. `sent` and `received` are zero-based step indexes. */
export interface TraceArrow {
  /** The index of the step that logged the sending, or null if only the receipt was logged. */
  readonly sent: number | null;
  /**
   * The index of the step that logged the receipt. It is null if the message was never received, or
   * its receipt was not logged.
   */
  readonly received: number | null;
  readonly step: ImportedStep;
}

/**
 * Pairs sends with receipts among the given steps, assuming that identical messages arrive in the order they were sent.
 */
export function getTraceArrows({ steps }: ImportedTrace, indexes: Iterable<number>): TraceArrow[] {
  const arrows: { sent: number | null; received: number | null; step: ImportedStep }[] = [];
  const inFlight = new Map<string, number[]>();
  for (const index of indexes) {
    const step = steps[index] as ImportedStep;
    const { peer, from, to } = step;
    if (from === null || to === null || from === to) continue;
    const key = getMessageKey(step);
    if (peer === from) {
      const waiting = inFlight.get(key) ?? [];
      inFlight.set(key, waiting);
      waiting.push(arrows.length);
      arrows.push({ sent: index, received: null, step });
      continue;
    }
    const first = inFlight.get(key)?.shift();
    const arrow = first === undefined ? undefined : arrows[first];
    if (arrow) arrow.received = index;
    else arrows.push({ sent: null, received: index, step });
  }
  return arrows;
}

/**
 * Returns a key for matching a message's send with its receipt, made of the fields that both sides
 * log. A vote's value is left out, because only one side may log it.
 */
function getMessageKey({ kind, from, to, position, ballot, act }: ImportedStep): string {
  return JSON.stringify([kind, act, from, to, position, ballot]);
}

/**
 * Shortens a logged value for display. A DSLabs command is reduced to a form such as "put foo bar",
 * because all such commands begin with the same wrapper text.
 */
export function abbreviateValue(value: string): string {
  const [, op, key, argument] =
    /\b(Put|Get|Append)\(key=([^(),]*)(?:, value=([^()]*))?\)/.exec(value) ?? [];
  return truncateLongValue(
    op ? [op.toLowerCase(), key, argument].filter(Boolean).join(' ') : value,
  );
}

/** Describes the message or event in a log step, as in "accept 2.S3, value banana, instance 1". */
function formatStepLabel({ protocol }: ImportedTrace, step: ImportedStep): Phrase {
  const { kind, ballot, value, position, act } = step;
  const name = act === 'reject' && kind !== 'reject' ? `${kind} (no)` : kind;
  const parts = [
    ballot ? phrase`${name} ${mentionBallot(ballot)}` : name,
    value !== null && phrase`value ${mentionValue(value)}`,
    position !== null && `${getProtocolLabels(protocol).position} ${position}`,
  ];
  return joinPhrases(parts.filter((part) => part !== false));
}

/** Describes a log step with its sender and receiver, as in "S2 → S1: promise 1.S1, instance 0". */
export function describeTraceStep(trace: ImportedTrace, index: number): PhraseOrString {
  const step = trace.steps[index];
  if (!step) return '';
  const { peer, from, to } = step;
  const who = getPeerName(trace, peer);
  // In a model's trace, a missing recipient means a broadcast. In a log line, it is just unknown.
  if (from === null || (to === null && peer === from && trace.unit === 'line'))
    return phrase`${who}: ${formatStepLabel(trace, step)}`;
  const other =
    peer === from
      ? ` → ${to === null ? 'everybody' : getPeerName(trace, to)}`
      : ` ← ${getPeerName(trace, from)}`;
  return phrase`${who}${from === to ? ' to itself' : other}: ${formatStepLabel(trace, step)}`;
}

/**
 * Returns the vote that a promise reports for a slot, or "no vote". Returns null if the log line
 * does not say.
 */
function getReport({ votes, cleared, valueWithoutBallot }: ImportedStep, slot: number | null) {
  if (valueWithoutBallot !== undefined) return { value: valueWithoutBallot, ballot: null };
  if (votes === null || slot === null || slot <= (cleared ?? -1)) return null;
  return votes.find(({ position }) => position === slot) ?? 'no vote';
}

/**
 * Describes the vote that a promise reports for a slot, as in "reported A at 1". Returns null if
 * the log line does not say.
 */
export function describeReport(step: ImportedStep, slot: number, names: ShortNames): string | null {
  const report = getReport(step, slot);
  if (report === null || report === 'no vote') return report && 'reported no vote';
  const value = report.value === null ? 'a value' : names.value(report.value).text;
  return `reported ${value} ${report.ballot ? `at ${names.ballot(report.ballot)}` : 'without a ballot'}`;
}

export const isRequestFor = (
  vote: ImportedStep,
  { act, position, ballot, value }: ImportedStep,
): boolean =>
  act === 'accept' &&
  value !== null &&
  position === vote.position &&
  isSameBallot(ballot, vote.ballot);

/**
 * Describes what one line in a violation's proof shows about a slot, such as "S2 accepts B in
 * ballot 2".
 */
export function describeEvidence(
  trace: ImportedTrace,
  index: number,
  slot: number | null,
  proof: readonly number[],
): PhraseOrString {
  const step = trace.steps[index] as ImportedStep;
  const { act, peer, from, ballot, value, position } = step;
  if ((position ?? slot) !== slot) return describeTraceStep(trace, index);
  const who = getPeerName(trace, from ?? peer);
  if (act === 'decide' && value !== null) return phrase`${who} decides ${mentionValue(value)}`;
  // The receipt of a message is not the moment at which its sender acted.
  if (!ballot || !isLoggedBySender(step)) return describeTraceStep(trace, index);
  const where = phrase`ballot ${mentionBallot(ballot)}`;
  if (act === 'accepted') {
    const request = proof
      .map((i) => trace.steps[i] as ImportedStep)
      .find((it) => isRequestFor(step, it));
    return phrase`${who} accepts ${mentionValue(value ?? request?.value ?? null)} in ${where}`;
  }
  if (act === 'accept') return phrase`${who} proposes ${mentionValue(value)} in ${where}`;
  if (act !== 'promise') return describeTraceStep(trace, index);
  const report = getReport(step, slot);
  if (report === null) return phrase`${who} promises ${where}`;
  const vote =
    report === 'no vote'
      ? report
      : report.ballot
        ? mentionVote(report)
        : phrase`${mentionValue(report.value)} without a ballot`;
  return phrase`${who} promises ${where}, and reports ${vote}`;
}

/**
 * Whether a search query matches a log step. It can be the step's line number, kind or ballot, a
 * part of its value, or the short name of its value or ballot.
 */
export function matchesQuery(
  trace: ImportedTrace,
  names: ShortNames,
  index: number,
  query: string,
): boolean {
  const { line, kind, ballot, value } = trace.steps[index] as ImportedStep;
  if (/^\d+$/.test(query) && getLineNumberInFile(trace, line) === Number(query)) return true;
  if (kind === query || value?.includes(query)) return true;
  if (value !== null && names.value(value).text === query) return true;
  return ballot !== null && [formatImportedBallot(ballot), names.ballot(ballot)].includes(query);
}
