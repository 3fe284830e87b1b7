import type { ProtocolName } from '../../cluster/settings';
import { formatBallot } from '../../paxos/ballot';
import type { Snapshot } from '../../scenario/run';
import { type BasicServerReport, inspectBasicServer } from '../../session/selectors/inspector';
import type { ProtocolLabels } from '../../session/selectors/protocolLabels';
import { formatValueLabel } from '../../session/selectors/valueBadges';
import type { Address } from '../../sim/address';
import { findServer } from '../../sim/world';
import { type CommonCardLabels, EMPTY_PLACEHOLDER, getCommonCardLabels } from './commonCardLabels';
import { describeLeaderCard, getLeaderCardLabels, type LeaderCardLabels } from './leaderCardLabels';

/** A server card's content as flat values, so that a shallow comparison can skip rendering. */
export type CardLabels = BasicCardLabels | LeaderCardLabels;

/** A basic Paxos server in the focused instance. */
export interface BasicCardLabels extends CommonCardLabels {
  readonly of: 'library';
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
  return LABELS_BY_PROTOCOL[snapshot.protocol](snapshot, server, seq);
}

function getBasicCardLabels(snapshot: Snapshot, server: Address, seq: number): BasicCardLabels {
  const report = inspectBasicServer(snapshot, { server, seq });
  const { status, deaf, acceptor, learner, proposer } = report;
  const phase = phaseOf(proposer?.state);
  const answers = phase === 'accepting' ? proposer?.acceptances : proposer?.promises;
  const lost = status === 'crashed' && findServer(snapshot.world, server)?.disk === null;
  return {
    of: 'library',
    ...getCommonCardLabels(server, status, deaf),
    state: lost ? 'lost' : stateOf(report),
    promised: formatBallot(acceptor.promised),
    voted: formatBallot(acceptor.vote?.ballot ?? null),
    value: acceptor.vote ? formatValueLabel(acceptor.vote.value) : null,
    decided: learner.value === null ? null : formatValueLabel(learner.value),
    phase,
    ballot: formatBallot(proposer?.ballot ?? null),
    tally:
      phase === 'preparing' || phase === 'accepting' ? `${answers} of ${proposer?.majority}` : '',
  };
}

function phaseOf(state: string | undefined): BasicCardLabels['phase'] {
  return state === 'preparing' || state === 'accepting' || state === 'outvoted' ? state : null;
}

function stateOf({ forgotten, learner, acceptor }: BasicServerReport): CommonCardLabels['state'] {
  if (forgotten) return 'forgotten';
  if (learner.value !== null) return 'decided';
  if (acceptor.vote) return 'accepted';
  return acceptor.promised ? 'promised' : 'untouched';
}

export const TALLY_LABEL_BY_PHASE = {
  preparing: 'promises',
  accepting: 'votes',
  outvoted: '',
} as const;

const LABELS_BY_PROTOCOL: Readonly<Record<ProtocolName, typeof getCardLabels>> = {
  basic: getBasicCardLabels,
  multi: getLeaderCardLabels,
  pmmc: getLeaderCardLabels,
};

/** The whole card as one sentence, for its tooltip and for screen readers. */
export function describeCard(card: CardLabels, seq: number, terms: ProtocolLabels): string {
  return card.of === 'library'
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
