import { type PhraseOrString, phrase, toPhrase } from '#protocols/shared/phrase';
import type { ProtocolLabels } from '#protocols/shared/protocolLabels';
import { type Address, formatAddress } from '#simulator/address';
import { type EventQuery, matchesEventQuery, type SearchableEvent } from './eventSearch';

/** Stops at every event that matches all the given fields. */
export interface Breakpoint {
  readonly kind?: string;
  readonly peer?: Address;
  readonly position?: number;
}

function queryOf({ kind, peer, position }: Breakpoint): EventQuery {
  return {
    kinds: kind === undefined ? [] : [kind.toLowerCase()],
    peers: peer === undefined ? [] : [peer],
    slots: position === undefined ? [] : [position],
    ballots: [],
    words: [],
  };
}

/** "p2a, S2, slot 3". */
export function formatBreakpoint(
  { kind, peer, position }: Breakpoint,
  { position: word }: Pick<ProtocolLabels, 'position'>,
): PhraseOrString {
  const where = [
    ...(peer === undefined ? [] : [formatAddress(peer)]),
    ...(position === undefined ? [] : [`${word} ${position}`]),
  ].join(', ');
  if (kind === undefined) return where;
  return phrase`${toPhrase(kind)}${where && `, ${where}`}`;
}

export function findMatchingBreakpoint(
  breakpoints: readonly Breakpoint[],
  candidate: SearchableEvent,
): Breakpoint | undefined {
  return breakpoints.find((breakpoint) => matchesEventQuery(queryOf(breakpoint), candidate));
}

export function isSameBreakpoint(a: Breakpoint, b: Breakpoint): boolean {
  return a.kind === b.kind && a.peer === b.peer && a.position === b.position;
}
