import { formatBallot } from '../../paxos/ballot';
import type { ProtocolLabels } from '../../paxos/protocolLabels';
import type { ServerView } from '../../paxos/viewModels';
import { getProtocol } from '../../protocols/registry';
import type { Snapshot } from '../../scenario/run';
import { getServerView } from '../../session/selectors/serverView';
import { formatValueLabel } from '../../session/selectors/valueBadges';
import type { Address } from '../../sim/address';
import { type CommonCardLabels, EMPTY_PLACEHOLDER, getCommonCardLabels } from './commonCardLabels';
import { describeLeaderCard, getLeaderCardLabels, type LeaderCardLabels } from './leaderCardLabels';

/** A server card's content as flat values, so that a shallow comparison can skip rendering. */
export type CardLabels = BasicCardLabels | LeaderCardLabels;

/** A basic Paxos server in the focused instance. */
export interface BasicCardLabels extends CommonCardLabels {
  readonly of: 'proposer';
  readonly promised: string;
  readonly voted: string;
  readonly value: string | null;
  readonly decided: string | null;
  readonly phase: 'preparing' | 'accepting' | 'outvoted' | null;
  readonly ballot: string;
  /** Replies received and needed for a majority, such as "2 of 3". */
  readonly tally: string;
}

export function getCardLabels(snapshot: Snapshot, server: Address, seq: number): CardLabels {
  return getProtocol(snapshot.protocol).hasLeader
    ? getLeaderCardLabels(snapshot, server, seq)
    : getBasicCardLabels(getServerView(snapshot, server, seq));
}

function getBasicCardLabels(view: ServerView): BasicCardLabels {
  const { address, status, deaf, promised, accepted, decided, round } = view;
  return {
    of: 'proposer',
    ...getCommonCardLabels(address, status, deaf),
    state: stateOf(view),
    promised: formatBallot(promised),
    voted: formatBallot(accepted?.ballot ?? null),
    value: accepted ? formatValueLabel(accepted.value) : null,
    decided: decided === null ? null : formatValueLabel(decided),
    phase: round?.phase ?? null,
    ballot: formatBallot(round?.ballot ?? null),
    tally:
      round && round.phase !== 'outvoted' ? `${round.replies.length} of ${round.majority}` : '',
  };
}

function stateOf({ gone, decided, accepted, promised }: ServerView): CommonCardLabels['state'] {
  if (gone) return gone;
  if (decided !== null) return 'decided';
  if (accepted) return 'accepted';
  return promised ? 'promised' : 'untouched';
}

export const TALLY_LABEL_BY_PHASE = {
  preparing: 'promises',
  accepting: 'votes',
  outvoted: '',
} as const;

/** The whole card as one sentence, for its tooltip and for screen readers. */
export function describeCard(card: CardLabels, seq: number, terms: ProtocolLabels): string {
  return card.of === 'proposer'
    ? describeBasicCard(card, seq, terms)
    : describeLeaderCard(card, seq, terms);
}

function describeBasicCard(card: BasicCardLabels, seq: number, terms: ProtocolLabels): string {
  const { status, state, promised, voted, value, decided } = card;
  const disk = status === 'crashed' ? ', on its disk' : '';
  const parts = [
    `Instance ${seq}${disk}: ${describeRegisters(state, `n_p ${promised}, n_a ${voted}, v_a ${value ?? EMPTY_PLACEHOLDER}`)}`,
    ...(decided === null ? [] : [`${terms.decided} ${decided}`]),
    ...(card.phase ? [describePhase(card)] : []),
  ];
  return `${parts.join('; ')}.`;
}

function describeRegisters(state: CommonCardLabels['state'], registers: string): string {
  if (state === 'lost') return 'nothing, its disk is empty';
  return state === 'forgotten' ? 'forgotten' : registers;
}

function describePhase({ phase, ballot, tally }: BasicCardLabels): string {
  if (phase === 'outvoted') return `${ballot} was outvoted, waits to try again`;
  return `${phase} ${ballot}, ${phase && TALLY_LABEL_BY_PHASE[phase]} ${tally}`;
}

export function areCardLabelsEqual(a: CardLabels, b: CardLabels): boolean {
  const entries = Object.entries(a);
  return entries.every(([key, value]) => value === b[key as keyof CardLabels]);
}
