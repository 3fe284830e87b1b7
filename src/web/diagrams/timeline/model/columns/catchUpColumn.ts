/*
 * Builds the column of the *Instances* view for decisions that servers learn too late to be shown
 * in their instance's own column.
 */

import { groups, max, sort } from 'd3-array';
import type { DecisionEvent } from '#engine/history/slotTrace';
import { findLagOf } from '#engine/narration/facts/slots/catchUps';
import type { CatchUpEntry } from '#engine/narration/facts/slots/slotHistory';
import { findLostSlot } from '#engine/snapshot/missingSlots';
import { getMessageCategory } from '#protocols/registry/messages';
import { getProtocol } from '#protocols/registry/protocols';
import { formatList } from '#protocols/shared/ruleText';
import { formatAddress } from '#simulator/address';
import type { Column } from '../../types/columns.ts';
import type { Label } from '../../types/marks.ts';
import {
  type ColumnSource,
  formatSorted,
  getChip,
  getDecidedLabel,
  getSquare,
} from './columnParts.ts';

/**
 * The maximum number of slots that a catch-up column shows as numbered squares. A longer catch-up
 * shows only its first and last slots.
 */
const MAX_SQUARES = 6;

export function getCatchUpColumn(source: ColumnSource, entry: CatchUpEntry): Column {
  const { decisions, lostValue } = entry;
  const first = decisions[0] as DecisionEvent;
  const last = decisions.at(-1) as DecisionEvent;
  const learners = formatSorted([...new Set(decisions.map(({ server }) => server))]);
  const isShared = decisions.some(({ server }) => server !== first.server);
  const slots = describeSlots(source, decisions);
  const hasOneValue = decisions.every(
    ({ slot, value }) => slot === first.slot && value === first.value,
  );
  const origin = describeOrigin(source, decisions);
  const isCatchUp = decisions.every((one) => makesUpForLag(source, one));
  const heading = isCatchUp ? 'catches up' : 'learns';
  const verb = isCatchUp
    ? `${isShared ? 'catch' : 'catches'} up on`
    : isShared
      ? 'learn'
      : 'learns';
  const chip = getChip(source, first.value);
  const column: Column = {
    key: `catch-up ${first.server} ${first.eventIndex}`,
    name: [learners, verb, slots, ...origin].join(' '),
    firstStep: first.eventIndex,
    lastStep: max(decisions, ({ eventIndex }) => eventIndex) as number,
    heading: [[{ text: heading, narrowText: 'learns' }], ...origin.map((text) => [{ text }])],
    marks: groups(decisions, ({ server }) => server).map(([lane, own]) => ({
      lane,
      kind: 'decided',
      label: getSquares(source, own),
      fullLabel: hasOneValue ? [getDecidedLabel(source, first.value)] : undefined,
    })),
    line: {
      kind: 'dashed',
      tone: 'plain',
      ...(hasOneValue && { styleIndex: chip.styleIndex ?? null }),
    },
    remark: hasOneValue ? [{ text: slots }] : undefined,
    isRoutine: true,
    slot: last.slot,
  };
  if (isProposedAgain(source, entry)) {
    const leader = formatAddress(first.server);
    return {
      ...column,
      name: `${leader} runs phase 2 again on ${slots}`,
      heading: [[{ text: 'proposed again' }], [{ text: `by ${leader}` }]],
      brief: { heading: [[{ text: 'again' }], [{ text: `by ${leader}` }]] },
      proposer: first.server,
    };
  }
  if (lostValue === undefined) return column;
  // Naming the sender would suggest that the server has copied its log.
  const loss = [getChip(source, lostValue), { text: 'loses' }];
  return { ...column, heading: [loss, [{ text: heading }]], proposer: first.server };
}

/**
 * Whether a new leader learned these old decisions from the votes for its own proposals. The entry
 * may also contain its followers' decisions.
 */
export function isProposedAgain(
  { trace, snapshot }: ColumnSource,
  { decisions }: CatchUpEntry,
): boolean {
  if (!getProtocol(snapshot.protocol).hasLeader) return false;
  const own = decisions.filter(({ server }) => server === decisions[0]?.server);
  return own.every(({ causeId }) => {
    const cause = trace.messages[(causeId ?? 0) - 1];
    return cause !== undefined && getMessageCategory(cause.message) === 'accepted';
  });
}

/**
 * Whether this decision helps a lagging server to catch up. It is false if the server lacks a slot
 * that all others have forgotten, because it can then never catch up.
 */
const makesUpForLag = ({ trace, snapshot }: ColumnSource, decision: DecisionEvent): boolean =>
  findLagOf(trace, decision) !== null && findLostSlot(snapshot, decision.server) === null;

function getSquares(source: ColumnSource, decisions: readonly DecisionEvent[]): Label {
  const squares = sort(decisions, ({ slot }) => slot).map((one) => getSquare(source, one));
  if (squares.length <= MAX_SQUARES) return squares;
  return [...squares.slice(0, 2), { text: '…' }, ...squares.slice(-2)];
}

function describeSlots({ terms }: ColumnSource, decisions: readonly DecisionEvent[]): string {
  const slots = sort(new Set(decisions.map(({ slot }) => slot)));
  if (slots.length > MAX_SQUARES) return `${slots.length} ${terms.position}s`;
  return `${terms.position}${slots.length > 1 ? 's' : ''} ${formatList(slots.map(String))}`;
}

/**
 * Returns the heading text that says which other servers the decisions came from, such as "from
 * S1". It is empty if the learners found the decisions by themselves.
 */
function describeOrigin({ trace }: ColumnSource, decisions: readonly DecisionEvent[]): string[] {
  const senders = decisions.flatMap((decision) => {
    const { slot, causeId } = decision;
    const learned = findLagOf(trace, decision)?.learned.findLast((one) => one.slot === slot);
    const message = learned ? learned.report : trace.messages[(causeId ?? 0) - 1];
    return message?.from ?? [];
  });
  const others = [...new Set(senders)].filter((one) =>
    decisions.every(({ server }) => server !== one),
  );
  if (others.length === 0) return [];
  return [`from ${others.length > 2 ? `${others.length} servers` : formatSorted(others)}`];
}
