import type { ReactElement } from 'react';
import { ValueChip } from '../../design-system/ValueChip';
import { VotesDiagram } from '../../diagrams/votes/view/VotesDiagram';
import { usePhraseFormatter } from '../../hooks/useVocabulary';
import type { FigureTitle } from './ProblemLayout';
import { buildVotesModel, toVoteValue, type VotesOptions } from './votesModel';
import './practiceVotes.css';

export const VOTES_TITLE: FigureTitle = { name: 'Votes', detail: 'by ballot' };

/** A table or a history on the votes diagram. */
export function Votes(options: VotesOptions): ReactElement {
  const model = buildVotesModel(options, usePhraseFormatter());
  return <VotesDiagram model={model} onPick={options.onPick} />;
}

export function TableValue({ value }: { readonly value: string }): ReactElement {
  return <ValueChip {...toVoteValue(value)} />;
}
