import { type Phrase, phrase } from '#protocols/shared/phrase';
import { formatList, formatShortValue } from '#protocols/shared/ruleText';
import type { Address } from '#simulator/address';
import { usesOneBallotForAllSlots } from '../lineKinds.ts';
import {
  formatImportedBallot,
  formatLineReference,
  getPeerName,
  type ImportedBallot,
  type ImportedTrace,
} from '../trace.ts';
import type { PromiseBound, SeenVote } from './ledger.ts';

/**
 * Returns the end of a sentence that names the slot, such as " in slot 3" or " in instance 3". It
 * is empty if `slot` is null, as for a promise that covers all slots.
 */
export function formatSlotSuffix({ protocol }: ImportedTrace, slot: number | null): string {
  if (slot === null) return '';
  return ` in ${usesOneBallotForAllSlots(protocol) ? 'slot' : 'instance'} ${slot}`;
}

/**
 * Formats a reference to log lines, such as "(line 17)", "(lines 17, 19)" or "(line 8 of S2.log)".
 */
export function citeLines(trace: ImportedTrace, ...lines: number[]): string {
  if (lines.length === 1 || trace.files.length > 0)
    return `(${lines.map((line) => formatLineReference(trace, line)).join(', ')})`;
  return `(${trace.unit}s ${lines.join(', ')})`;
}

/**
 * The length above which a value is abbreviated in a sentence. It is generous, because lab commands
 * are long and differ near the end.
 */
const MAX_VALUE_LENGTH = 160;

export function formatImportedValue(value: string): string {
  return value === '' || value.length > MAX_VALUE_LENGTH
    ? formatShortValue(value)
    : value.replace(/\s/g, ' ');
}

/**
 * A part of a sentence that remembers the value, ballot or slot that it refers to, so that the web
 * page can show it under the same name as its diagrams do.
 */
export interface Mention extends Phrase {
  readonly value?: string;
  readonly ballot?: ImportedBallot;
  readonly slot?: number | null;
}

export const mentionValue = (value: string | null): Mention =>
  value === null ? phrase`a value` : { ...phrase`${formatImportedValue(value)}`, value };

export const mentionBallot = (ballot: ImportedBallot): Mention => ({
  ...phrase`${formatImportedBallot(ballot)}`,
  ballot,
});

export const mentionSlot = (trace: ImportedTrace, slot: number | null): Mention => ({
  ...phrase`${formatSlotSuffix(trace, slot)}`,
  slot,
});

/**
 * Returns a phrase for a vote, such as "apple at 1.S1", or "a value at 1.S1" if the value is
 * unknown.
 */
export function mentionVote({ ballot, value }: Pick<SeenVote, 'ballot' | 'value'>): Phrase {
  return phrase`${mentionValue(value)} at ${mentionBallot(ballot)}`;
}

export function formatPeerNames(trace: ImportedTrace, addresses: readonly Address[]): string {
  return formatList(addresses.map((address) => getPeerName(trace, address)));
}

/**
 * Returns a phrase that says why an acceptor must not go below a ballot, such as "it has promised
 * 2.S3".
 */
export function describePromiseBound({ ballot, by }: PromiseBound): Phrase {
  switch (by) {
    case 'promise':
      return phrase`it has promised ${mentionBallot(ballot)}`;
    case 'accepted':
      return phrase`it has accepted the higher ballot ${mentionBallot(ballot)}`;
    case 'reject':
      return phrase`it reported having promised ${mentionBallot(ballot)}`;
  }
}
