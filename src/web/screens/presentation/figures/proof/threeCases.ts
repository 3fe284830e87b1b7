import { WANTED_VALUE } from '#coursework/practice/proofTables';
import { type Phrase, phrase } from '#protocols/shared/phrase';
import { majoritySize } from '#protocols/shared/quorum';
import type { VoteCell, VotesModel, VoteValue } from '../../../../diagrams/votes/types.ts';
import { EMPTY_CELL, nameAcceptor, toValue } from './proofModel.ts';

const EARLIER_VALUE = 'Ann';
const ACCEPTORS = [0, 1, 2];
/** The indexes of the acceptors that promise ballot 2 in the figure. They form a majority. */
const ASKED = [1, 2];

/**
 * The figure's three cases. Each lists the acceptors that voted for the earlier value in ballot 1,
 * and explains why the resulting proposal is right.
 */
const CASES: readonly { readonly voters: readonly number[]; readonly reason: Phrase }[] = [
  { voters: [0, 1], reason: phrase`Every majority includes a voter.` },
  { voters: [1], reason: phrase`For all it knows, S1 voted too.` },
  { voters: [0], reason: phrase`Ballot 1 can no longer get a majority.` },
];

export interface ProposerCase {
  readonly title: string;
  readonly votes: VotesModel;
  /** The words shown before the proposed value: "It must propose" or "It may propose". */
  readonly outcome: string;
  readonly proposal: VoteValue;
  readonly reason: string;
}

/**
 * Builds the three cases that the proposer of ballot 2 can face: an earlier value is chosen, is
 * reported but not chosen, or is neither.
 */
export function buildThreeCases(format: (text: Phrase) => string): readonly ProposerCase[] {
  return CASES.map(({ voters, reason }) => {
    const isChosen = voters.length >= majoritySize(ACCEPTORS.length);
    const reporter = ASKED.find((one) => voters.includes(one));
    const isReported = reporter !== undefined;
    const vote = (i: number): VoteCell => ({
      ...EMPTY_CELL,
      state: 'accepted',
      value: toValue(EARLIER_VALUE),
      label: i === reporter ? 'reported' : format(phrase`accepted`),
      isChosen,
      isLit: i === reporter,
    });
    const promise = (): VoteCell => ({
      ...EMPTY_CELL,
      state: 'promised',
      label: format(phrase`promised`),
    });
    const toRow = (
      ballot: number,
      members: readonly number[],
      toCell: (i: number) => VoteCell,
    ) => ({
      ballot,
      label: String(ballot),
      isActive: ballot === 2,
      cells: ACCEPTORS.map((i) => (members.includes(i) ? toCell(i) : EMPTY_CELL)),
    });
    return {
      title: format(
        isChosen
          ? phrase`${EARLIER_VALUE} is chosen`
          : isReported
            ? phrase`Not chosen, but reported`
            : phrase`Not chosen, not reported`,
      ),
      votes: {
        acceptors: ACCEPTORS.map(nameAcceptor),
        tinted: ASKED,
        rows: [toRow(1, voters, vote), toRow(2, ASKED, promise)],
        chosen: [],
        note: '',
        promisedLabel: '',
      },
      outcome: isReported ? 'It must propose' : 'It may propose',
      proposal: toValue(isReported ? EARLIER_VALUE : WANTED_VALUE),
      reason: format(reason),
    };
  });
}
