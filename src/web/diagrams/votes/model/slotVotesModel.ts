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
  /** Gives the values their colours. */
  readonly scenario: Scenario;
  readonly words: VocabularyName;
  /** Its row is marked, and the votes that its promises report are lit. */
  readonly activeBallot?: Ballot | null;
  readonly showsChosen?: boolean;
  readonly showsReports?: boolean;
  /** Beyond this, ballots that matter least are left out, and the note counts them. */
  readonly maxRows?: number;
}

/** The votes diagram of a slot. A row's `ballot` is its index in `votes.ballots`. */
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

/** Prefers the active ballot and its source, then those that chose, those that proposed, and later ones. */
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
