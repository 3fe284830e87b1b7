import type { Address } from '#simulator/address';
import { type Ballot, isSameBallot } from '../shared/ballot.ts';
import type { Value } from '../shared/value.ts';
import type { HistoryVariables, SlotFacts } from './historyVariables.ts';
import type { Protocol } from './protocol.ts';
import type { ObservedStep } from './world.ts';

/**
 * Records the history variables that depend on how a protocol works. Votes, decisions and client
 * calls are recorded in the same way for all protocols. In the methods, `node` is the server that
 * took the step.
 */
export interface FactRecorder {
  /** Records facts that do not belong to one slot. */
  recordServer(
    facts: HistoryVariables,
    step: ObservedStep,
    node: Address,
    protocol: Protocol,
  ): HistoryVariables;
  /** Records proposals and promises in a slot that the step touched. */
  recordSlot(
    known: SlotFacts,
    step: ObservedStep,
    node: Address,
    slot: number,
    protocol: Protocol,
  ): SlotFacts;
}

/** Records that a value was issued in phase 2, unless that is known already. */
export function withAcceptRequest(
  known: SlotFacts,
  ballot: Ballot | null,
  value: Value | null,
): SlotFacts {
  if (ballot === null || value === null) return known;
  for (const vote of known.asked)
    if (vote.value === value && isSameBallot(vote.ballot, ballot)) return known;
  return { ...known, asked: [...known.asked, { ballot, value }] };
}

export function withProposedValue(known: SlotFacts, value: Value): SlotFacts {
  return known.proposed.includes(value)
    ? known
    : { ...known, proposed: [...known.proposed, value] };
}
