import type {
  BallotProposal,
  SlotBallot,
  SlotVotes,
} from '#engine/narration/facts/ballots/slotVotes';
import { getValueBadge } from '#engine/narration/facts/valueBadges';
import type { Scenario } from '#engine/scenario/format/index';
import { type Ballot, formatBallot, isSameBallot } from '#protocols/shared/ballot';
import { type Phrase, phrase, renderPhrase } from '#protocols/shared/phrase';
import type { VocabularyName } from '#protocols/shared/vocabulary';
import { isSameVote } from '#protocols/shared/vote';
import { formatAddress } from '#simulator/address';
import type { VoteCell, VoteRow, VotesModel } from '../types.ts';

export interface SlotVotesOptions {
  /** The scenario, which determines the values' colours. */
  readonly scenario: Scenario;
  readonly words: VocabularyName;
  /** The ballot whose row is highlighted, together with the votes that its promises report. */
  readonly activeBallot?: Ballot | null;
  readonly showsChosen?: boolean;
  readonly showsReports?: boolean;
  /**
   * The maximum number of ballots to show. The least important ones are omitted, and a note counts
   * them.
   */
  readonly maxRows?: number;
}

/**
 * Builds the model of a slot's votes diagram, a table of ballots by acceptors. A row's `ballot` is
 * its index in `votes.ballots`.
 */
export function buildSlotVotesModel(votes: SlotVotes, options: SlotVotesOptions): VotesModel {
  const {
    scenario,
    words,
    activeBallot = null,
    showsChosen = true,
    showsReports = true,
    maxRows,
  } = options;
  const format = (text: Phrase): string => renderPhrase(text, words);
  const active = votes.ballots.find(({ ballot }) => isSameBallot(ballot, activeBallot));
  const reports = active?.promises.filter(
    ({ fate }) => fate === 'counted' || (fate === 'inFlight' && active.proposals.length === 0),
  );

  function toRow(one: SlotBallot, proposal: BallotProposal | null): VoteRow {
    const cells = votes.acceptors.map((acceptor): VoteCell => {
      const hasPromised = one.promises.some((promise) => promise.acceptor === acceptor);
      const cell = { hasPromised, value: null, isChosen: false, isLit: false, pick: null };
      if (!proposal?.voters.includes(acceptor))
        return hasPromised
          ? { ...cell, state: 'promised', label: format(phrase`promised`) }
          : { ...cell, state: 'empty', label: '' };
      const vote = { ballot: one.ballot, value: proposal.value };
      const isLit =
        showsReports &&
        Boolean(reports?.some((it) => it.acceptor === acceptor && isSameVote(it.vote, vote)));
      return {
        ...cell,
        state: 'accepted',
        value: getValueBadge(scenario, proposal.value),
        label: format(isLit ? phrase`reported` : phrase`accepted`),
        isChosen: showsChosen && proposal.isChosen,
        isLit,
      };
    });
    const ballot = votes.ballots.indexOf(one);
    return { ballot, label: formatBallot(one.ballot), isActive: one === active, cells };
  }

  const shown = selectBallots(votes.ballots, active, maxRows);
  const omitted = votes.ballots.length - shown.length;
  const chosen = votes.ballots
    .flatMap(({ ballot, proposals }) =>
      proposals.flatMap(({ value, isChosen }) => (isChosen ? { ballot, value } : [])),
    )
    .filter((vote, i, all) => all.findIndex(({ value }) => value === vote.value) === i)
    .map(({ ballot, value }) => {
      const { text } = getValueBadge(scenario, value);
      return format(phrase`${text} is chosen in ${formatBallot(ballot)}`);
    });
  return {
    acceptors: votes.acceptors.map(formatAddress),
    rows: shown.flatMap((one) =>
      one.proposals.length > 0 ? one.proposals.map((it) => toRow(one, it)) : toRow(one, null),
    ),
    chosen: showsChosen ? chosen : [],
    note: omitted > 0 ? `${omitted} more ${omitted === 1 ? 'ballot' : 'ballots'} not shown` : '',
    promisedLabel: format(phrase`promised`),
  };
}

/**
 * Selects `count` ballots to show, in their original order. The active ballot and the ballot whose
 * vote it adopts have the highest priority. Next comes the first ballot that chose a value, and
 * then the ballots that proposed one. Later ballots win ties.
 */
function selectBallots(
  ballots: readonly SlotBallot[],
  active: SlotBallot | undefined,
  count = ballots.length,
): readonly SlotBallot[] {
  const firstChosen = ballots.find(({ proposals }) => proposals.some(({ isChosen }) => isChosen));
  function rank(one: SlotBallot): number {
    if (one === active || isSameBallot(one.ballot, active?.highestReport?.ballot ?? null)) return 3;
    return one === firstChosen ? 2 : Math.min(1, one.proposals.length);
  }
  const kept = new Set(ballots.toSorted((a, b) => rank(a) - rank(b)).slice(-count));
  return ballots.filter((one) => kept.has(one));
}
