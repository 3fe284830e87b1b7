import type { ReactElement } from 'react';
import { ValueChip } from '../../design-system/ValueChip.tsx';
import { VotesDiagram } from '../../diagrams/votes/view/VotesDiagram.tsx';
import { usePhraseFormatter } from '../../hooks/useVocabulary.ts';
import type { FigureTitle } from './ProblemLayout.tsx';
import { buildVotesModel, toVoteValue, type VotesOptions } from './votesModel.ts';
import './practiceVotes.css';

export const VOTES_TITLE: FigureTitle = { name: 'Votes', detail: 'by ballot' };

/**
 * Draws a practice problem's table of votes, or a history that leads to it, as a grid of ballots
 * and acceptors.
 */
export function Votes(options: VotesOptions): ReactElement {
  const model = buildVotesModel(options, usePhraseFormatter());
  return <VotesDiagram model={model} onPick={options.onPick} />;
}

export function TableValue({ value }: { readonly value: string }): ReactElement {
  return <ValueChip {...toVoteValue(value)} />;
}
