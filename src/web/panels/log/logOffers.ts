import { findSlotDecision } from '#engine/narration/facts/slots/firstDecisions';
import type { Snapshot } from '#engine/scenario/run';
import type { SessionState } from '#engine/session/state/state';
import { canVisitSlot } from '#engine/session/state/visit';
import { getHighestSlot, getLogCell } from '#engine/snapshot/logCells';
import { isUp } from '#engine/snapshot/obstacles';
import { getServerState } from '#protocols/api/world';
import { getProtocol } from '#protocols/registry/protocols';
import { isProposingInSlot } from '#protocols/registry/serverQueries';
import type { Address } from '#simulator/address';

export const LOG_OFFER_LABELS = {
  fill: 'fill it…',
  propose: 'propose…',
  rival: 'propose a rival…',
  visit: 'go there',
  draw: 'show its messages',
  inspect: 'inspect it',
} as const;

type LogOffer = keyof typeof LOG_OFFER_LABELS;

/**
 * Returns the action that a click on a slot in the log offers, such as proposing a value or going
 * to the part of the run that decided the slot. Null if there is none.
 * @param server the server of the clicked cell, or null if the slot's number was clicked
 * @param isInPuzzle whether a puzzle is open. Proposing is not a puzzle move, so it is not offered
 *   then.
 */
export function findLogOffer(
  state: SessionState,
  server: Address | null,
  slot: number,
  hasDetails: boolean,
  isInPuzzle = false,
): LogOffer | null {
  const { snapshot, trace, eventIndex } = state;
  const mayPropose = server !== null && !isInPuzzle;
  const proposal = mayPropose ? findProposalOffer(snapshot, server, slot) : null;
  if (proposal === 'fill') return proposal;
  if (hasDetails) return 'inspect';
  const isFilledLater = (findSlotDecision(trace, slot)?.eventIndex ?? 0) > eventIndex;
  const mayLeadAway = proposal === null || (proposal === 'propose' && isFilledLater);
  if (mayLeadAway && canVisitSlot(state, slot)) return 'visit';
  return server === null && slot <= getHighestSlot(snapshot) ? 'draw' : proposal;
}

/**
 * Returns the kind of proposal that a click on a log cell offers: a no-op to fill a hole, or a new
 * or rival value in an undecided slot. Null if nothing can be proposed there.
 */
function findProposalOffer(snapshot: Snapshot, server: Address, slot: number): LogOffer | null {
  const { hole, state } = getLogCell(snapshot, server, slot);
  if (hole) return 'fill';
  const { hasLeader, commandRole } = getProtocol(snapshot.protocol);
  // The proposal is made at the row's server, unless only the leader takes commands.
  if (commandRole !== 'leader' && !isUp(snapshot.world, server)) return null;
  // A leader fills its slots in order, so only a slot beyond the log can get a command.
  if (hasLeader) return slot > getHighestSlot(snapshot) ? 'propose' : null;
  if (state === 'untouched') return 'propose';
  // A server makes only one proposal at a time in an instance.
  const data = getServerState(snapshot.world, server);
  const isUndecided = state === 'promised' || state === 'accepted';
  return isUndecided && data && !isProposingInSlot(data, slot) ? 'rival' : null;
}
