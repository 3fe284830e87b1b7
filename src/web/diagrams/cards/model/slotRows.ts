/* Chooses the slots that the cards show, and writes a server's line for each. */

import { range } from 'd3-array';
import { getValueBadge } from '#engine/narration/facts/valueBadges';
import { getHighestSlot, getLogCell } from '#engine/snapshot/logCells';
import { getMessageSlot } from '#engine/snapshot/messageTitles';
import { clamp } from '#lib/geometry';
import { getSlotFacts } from '#protocols/api/historyVariables';
import { compareBallots, formatBallot, isSameBallot } from '#protocols/shared/ballot';
import type { LeaderView } from '#protocols/shared/leaderViewModels';
import { type Address, formatAddress } from '#simulator/address';
import { SLOT_LINES } from '../sizes.ts';
import type { Line, Part, SlotRow } from '../types.ts';
import { type Election, getProposal } from './election.ts';
import { atEnd, nameSlot, note, optional, readLine, strong, term, toVote } from './parts.ts';
import type { CardsSource } from './source.ts';

/**
 * Returns the slots that every card shows, and the number of the others. They are the latest ones,
 * unless the latest message, or else a leader's first open slot, is further back.
 */
export function selectSlots(
  { snapshot, records, eventIndex }: CardsSource,
  views: readonly LeaderView[],
): { readonly slots: readonly number[]; readonly foldedCount: number } {
  const leaders = views.filter(({ leadership }) => leadership?.active);
  const proposed = leaders.map(({ leadership }) => (leadership?.nextSlot ?? 0) - 1);
  const highest = Math.max(1, getHighestSlot(snapshot), ...proposed);
  const usual = Math.min(highest - SLOT_LINES + 1, ...leaders.map(({ executed }) => executed + 1));
  const message = records.recordAt(eventIndex)?.ended?.wire.message;
  const subject = Math.min(highest, (message && getMessageSlot(message)) ?? usual);
  const first = Math.max(1, clamp(usual, subject - SLOT_LINES + 1, subject));
  const slots = range(first, Math.min(highest + 1, first + SLOT_LINES));
  return { slots, foldedCount: highest - slots.length };
}

export function getSlotRow(
  { scenario, snapshot, terms, observer }: CardsSource,
  { server, executed, leadership }: LeaderView,
  election: Election | null,
  slot: number,
): SlotRow {
  const cell = getLogCell(snapshot, server, slot);
  const proposal = leadership?.active ? getProposal(snapshot, server, slot) : null;
  const own = leadership?.own ?? null;
  const isSettled = cell.state === 'decided' || cell.state === 'forgotten';
  // A leader that sends messages to itself can count votes for a value before it has accepted it.
  const isProposed = proposal && !isSettled && !(cell.value && isSameBallot(cell.ballot, own));
  const { value, ballot } = isProposed ? { value: proposal.value, ballot: own } : cell;

  function describe(): readonly [SlotRow['state'], ...Part[]] {
    if (cell.state === 'forgotten') return ['forgotten', term(terms.forgotten)];
    if (value === null) return ['empty', term('empty')];
    const at = strong(formatBallot(ballot));
    if (isProposed) return ['proposed', term('proposed', ''), at];
    if (cell.state !== 'decided')
      return ['accepted', term(terms.accepted, ''), at, ...noteUnheard()];
    if (slot <= executed) return ['decided', term(terms.applied, '✓')];
    const gap = executed + 1;
    return [
      'decided',
      term(`${terms.decided},`, ''),
      note(`waits for slot ${gap}`, `waits for #${gap}`),
    ];
  }

  /** Marks a vote that the leader has not heard of, and so is replacing with another value. */
  function noteUnheard(): Line {
    if (!election || election.heard.includes(server)) return [];
    const { leader } = election;
    const replacement = getProposal(snapshot, leader, slot)?.value ?? value;
    if (compareBallots(ballot, election.ballot) >= 0 || replacement === value) return [];
    return atEnd([optional(note(`unknown to ${formatAddress(leader)}`, 'unheard'))]);
  }

  const [state, ...words] = describe();
  const chip: Line =
    value === null ? [] : [optional({ ...getValueBadge(scenario, value), kind: 'value' })];
  const { votes = [], invalidVotes = [] } = proposal?.value === value ? proposal : {};
  // A decided slot is filled, and needs no star.
  const isChosen =
    observer &&
    !isSettled &&
    getSlotFacts(snapshot.facts, slot).chosen.some((one) => one.value === value);
  const voters = votes.map((one) => toVote(one, invalidVotes.includes(one)));
  const nameVoter = (one: Address): string =>
    `${formatAddress(one)}${invalidVotes.includes(one) ? ', which never accepted it' : ''}`;
  const name = [
    readLine([nameSlot(slot), ...chip, ...words]),
    ...(isChosen ? [terms.chosen] : []),
    ...(votes.length > 0 ? [`votes counted: ${votes.map(nameVoter).join('; ')}`] : []),
  ].join(', ');
  const line = [
    nameSlot(slot),
    ...chip,
    ...(isChosen ? [term('★')] : []),
    ...words,
    ...atEnd(voters),
  ];
  return { slot, state, line, isChosen, name };
}
