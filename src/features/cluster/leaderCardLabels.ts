import { formatBallot } from '../../paxos/ballot';
import type { Leadership, LeaderView, SlotView } from '../../paxos/leaderViewModels';
import { formatServerRoles } from '../../paxos/presenterHelpers';
import type { ProtocolLabels } from '../../paxos/protocolLabels';
import type { Snapshot } from '../../scenario/run';
import { getLeaderView, getSlotView } from '../../session/selectors/leaderView';
import { getServerRolesIfUp } from '../../session/selectors/serverRoles';
import { formatValueLabel } from '../../session/selectors/valueBadges';
import type { Address } from '../../sim/address';
import { formatAddress } from '../../sim/address';
import { type CommonCardLabels, EMPTY_PLACEHOLDER, getCommonCardLabels } from './commonCardLabels';

/** A Multi-Paxos or PMMC server: its leadership status and the focused slot. */
export interface LeaderCardLabels extends CommonCardLabels {
  readonly of: 'leader';
  /**
   * The server's own view of its status. `alone` means that it knows no leader. Null while it is
   * crashed.
   */
  readonly part: 'leading' | 'electing' | 'backing off' | 'following' | 'alone' | null;
  /** Its roles, such as "acceptor", in clusters where servers differ. */
  readonly roles: string;
  readonly votes: boolean;
  readonly learns: boolean;
  /** The server it believes to be the leader, such as "S1". */
  readonly leader: string;
  /** Set while it leads or runs for leader. */
  readonly ownBallot: string;
  /** The ballot that its acceptor promised. */
  readonly promised: string;
  /** It has missed one heartbeat check; at the second in a row it stops following. */
  readonly missed: boolean;
  /** The last applied slot. */
  readonly applied: string;
  /** The ballot of its vote in the slot; `value` is the vote's value. */
  readonly votedAt: string;
  readonly value: string | null;
  /** The slot's decided value. */
  readonly decided: string | null;
  /**
   * The replies that `tally` counts: promises during an election, or votes for its proposal in the
   * slot.
   */
  readonly counted: 'promises' | 'votes' | null;
  readonly tally: string;
}

export function getLeaderCardLabels(
  snapshot: Snapshot,
  server: Address,
  slot: number,
): LeaderCardLabels {
  const view = getLeaderView(snapshot, server);
  const slotState = getSlotView(snapshot, server, slot);
  const roles = getServerRolesIfUp(snapshot, server);
  const { status, deaf, leadership, adopted, executed } = view;
  return {
    of: 'leader',
    ...getCommonCardLabels(server, status, deaf),
    state: stateOf(view, slotState),
    part: leadership && getLeaderStatus(leadership),
    roles: formatServerRoles(roles),
    votes: roles.includes('acceptor'),
    learns: roles.includes('replica'),
    leader: leadership?.believedLeader
      ? formatAddress(leadership.believedLeader)
      : EMPTY_PLACEHOLDER,
    ownBallot: formatBallot(leadership?.own ?? null),
    promised: formatBallot(adopted),
    missed: (leadership?.misses ?? 0) > 0,
    applied: executed > 0 ? String(executed) : EMPTY_PLACEHOLDER,
    votedAt: formatBallot(slotState.vote?.ballot ?? null),
    value: slotState.vote ? formatValueLabel(slotState.vote.value) : null,
    decided: slotState.decided === null ? null : formatValueLabel(slotState.decided),
    ...tallyOf(leadership, slotState),
  };
}

function getLeaderStatus({ leaderStatus, believedLeader }: Leadership): LeaderCardLabels['part'] {
  return leaderStatus === 'following' && believedLeader === null ? 'alone' : leaderStatus;
}

const STATES = {
  empty: 'untouched',
  accepted: 'accepted',
  chosen: 'decided',
  cleared: 'forgotten',
} as const;

function stateOf({ lost }: LeaderView, { status }: SlotView): CommonCardLabels['state'] {
  return lost ? 'lost' : STATES[status];
}

function tallyOf(
  leadership: Leadership | null,
  { proposal, decided }: SlotView,
): Pick<LeaderCardLabels, 'counted' | 'tally'> {
  if (leadership?.leaderStatus === 'electing')
    return {
      counted: 'promises',
      tally: `${leadership.promises.length} of ${leadership.majority}`,
    };
  // Once it knows the decision, more votes change nothing.
  if (leadership?.leaderStatus === 'leading' && proposal && decided === null)
    return { counted: 'votes', tally: `${proposal.votes.length} of ${proposal.majority}` };
  return { counted: null, tally: '' };
}

export function describeLeaderCard(
  card: LeaderCardLabels,
  slot: number,
  terms: ProtocolLabels,
): string {
  const parts = [
    ...(card.roles ? [card.roles] : []),
    ...(card.part ? [describeLeadership(card)] : []),
    ...(card.state === 'lost' ? ['its disk is empty'] : describeBallotAndLog(card, slot, terms)),
  ];
  const sentence = `${parts.join('; ')}.`;
  return sentence.charAt(0).toUpperCase() + sentence.slice(1);
}

function describeBallotAndLog(
  card: LeaderCardLabels,
  slot: number,
  terms: ProtocolLabels,
): string[] {
  const { status, promised, applied, votes, learns } = card;
  const disk = status === 'crashed' ? 'on its disk: ' : '';
  const ballot = promised === EMPTY_PLACEHOLDER ? 'no ballot' : promised;
  const upTo =
    applied === EMPTY_PLACEHOLDER
      ? `nothing ${terms.applied}`
      : `${terms.applied} up to slot ${applied}`;
  return [
    ...(votes ? [`${disk}its acceptor ${terms.promised} ${ballot}`] : []),
    ...(votes || learns ? [`slot ${slot}: ${describeSlot(card, terms)}`] : []),
    ...(learns ? [upTo] : []),
  ];
}

function describeLeadership({
  part,
  leader,
  ownBallot,
  missed,
  counted,
  tally,
}: LeaderCardLabels): string {
  switch (part) {
    case 'leading':
      return `believes it leads, with ${ownBallot}`;
    case 'electing':
      return `tries to lead with ${ownBallot}, ${counted} ${tally}`;
    case 'backing off':
      return 'backs off before it tries again';
    default:
      return `${part === 'alone' ? 'knows no leader' : `follows ${leader}`}${missed ? ', missed one heartbeat check' : ''}`;
  }
}

function describeSlot(
  { state, votes, votedAt, value, decided, counted, tally }: LeaderCardLabels,
  terms: ProtocolLabels,
): string {
  if (state === 'forgotten') return 'cleared';
  const vote =
    votedAt === EMPTY_PLACEHOLDER
      ? `${terms.accepted} nothing`
      : `${terms.accepted} ${value} at ${votedAt}`;
  const parts = [
    ...(votes ? [vote] : []),
    ...(counted === 'votes' ? [`votes ${tally}`] : []),
    ...(decided === null ? [] : [`${terms.decided} ${decided}`]),
  ];
  return parts.join(', ') || `nothing ${terms.decided}`;
}
