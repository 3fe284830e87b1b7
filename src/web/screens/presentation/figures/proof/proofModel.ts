import { range } from 'd3-array';
import {
  PROOF_SIZE,
  type ProofAttempt,
  type ProofBallot,
  WANTED_VALUE,
} from '#coursework/practice/proofTables';
import { type Phrase, phrase } from '#protocols/shared/phrase';
import { majoritySize } from '#protocols/shared/quorum';
import { formatList } from '#protocols/shared/ruleText';
import { formatAddress } from '#simulator/address';
import type { VoteCell, VoteRow, VotesModel, VoteValue } from '../../../../diagrams/votes/types.ts';

export const MAJORITY = majoritySize(PROOF_SIZE);

export const nameAcceptor = (acceptor: number): string => formatAddress(acceptor + 1);

export const toValue = (text: string): VoteValue => ({
  text,
  styleIndex: text === WANTED_VALUE ? 1 : 0,
});

export const EMPTY_CELL: VoteCell = {
  state: 'empty',
  value: null,
  label: '',
  hasPromised: false,
  isChosen: false,
  isLit: false,
  pick: null,
};

export function toVoteRow({ ballot, value, voters, isChosen }: ProofBallot): VoteRow {
  const vote: VoteCell = { ...EMPTY_CELL, state: 'accepted', value: toValue(value), isChosen };
  const cells = range(PROOF_SIZE).map((i) => (voters.includes(i) ? vote : EMPTY_CELL));
  return { ballot, label: String(ballot), isActive: false, cells };
}

/** Returns the highest ballot of any vote that the promises report, or 0 if they report none. */
export const getHighestReported = ({ promises }: ProofAttempt): number =>
  Math.max(0, ...promises.map(({ vote }) => vote?.ballot ?? 0));

/**
 * Builds the table of votes for the interactive proof: the earlier ballots, and below them a row
 * for the new ballot. If `canAsk` is true, that row has a button for asking each acceptor.
 */
export function buildAttemptModel(
  ballots: readonly ProofBallot[],
  attempt: ProofAttempt,
  format: (text: Phrase) => string,
  canAsk: boolean,
): VotesModel {
  const asked = attempt.promises.map(({ from }) => from);
  const highest = attempt.proposal === null ? null : getHighestReported(attempt);
  const rows = ballots.map(toVoteRow).map((row) => ({
    ...row,
    cells: row.cells.map((cell, i) => ({
      ...cell,
      isLit: row.ballot === highest && cell.value !== null && asked.includes(i),
    })),
  }));
  const ballot = ballots.length + 1;
  const cells = range(PROOF_SIZE).map((i): VoteCell => {
    const isSelected = asked.includes(i);
    if (!canAsk && !isSelected) return EMPTY_CELL;
    const label = isSelected ? format(phrase`promised`) : 'ask';
    return { ...EMPTY_CELL, label, pick: { name: `Ask ${nameAcceptor(i)}`, isSelected } };
  });
  const chosen = ballots.filter(({ isChosen }) => isChosen);
  return {
    acceptors: range(PROOF_SIZE).map(nameAcceptor),
    tinted: asked,
    rows: [...rows, { ballot, label: String(ballot), isActive: true, cells }],
    chosen: chosen.map((one) => format(phrase`${one.value} is chosen in ballot ${one.ballot}`)),
    note: chosen.length > 0 ? '' : format(phrase`Nothing is chosen`),
    promisedLabel: '',
  };
}

/**
 * Returns a sentence that explains why the selected majority leads to the value proposed, or says
 * how many acceptors the student still has to ask.
 */
export function explainAttempt(
  ballots: readonly ProofBallot[],
  attempt: ProofAttempt,
  canAsk: boolean,
): Phrase {
  const { promises, proposal } = attempt;
  if (promises.length === 0)
    return canAsk
      ? phrase`Ask any three acceptors, or press Next to watch.`
      : phrase`The next ballot needs promises from any three acceptors.`;
  if (proposal === null)
    return phrase`A majority is three: ask ${MAJORITY - promises.length} more.`;
  const highest = getHighestReported(attempt);
  const chosen = ballots.find(({ isChosen }) => isChosen);
  if (!chosen)
    return proposal === WANTED_VALUE
      ? phrase`That is safe: ballot ${highest + 1} chose nothing, and now it never can.`
      : phrase`${proposal} is not chosen, but for all these three know, it could be.`;
  if (highest > chosen.ballot)
    return phrase`The highest vote is from ballot ${highest}, which had to adopt ${proposal} too.`;
  const shared = promises.filter(({ from }) => chosen.voters.includes(from));
  const names = formatList(shared.map(({ from }) => nameAcceptor(from)));
  return shared.length === 1
    ? phrase`${names} is in both majorities, and voted before it promised.`
    : phrase`${names} are in both majorities, and voted before they promised.`;
}
