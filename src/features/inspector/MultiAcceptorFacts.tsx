import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import { formatBallot } from '../../paxos/ballot';
import { formatCourseVote } from '../../paxos/courseNotation';
import type { LeaderView, SlotView } from '../../paxos/leaderViewModels';
import { FactRow } from './FactRow';

/** The ballot that the acceptor promised for all slots, and its vote in the focused slot. */
export function MultiAcceptorFacts({
  view: { adopted, cleared },
  slot: { slot, vote, status },
}: {
  view: LeaderView;
  slot: SlotView;
}) {
  const { promised } = useProtocolTerms();
  return (
    <dl className="facts">
      <FactRow name={promised}>{formatBallot(adopted)}</FactRow>
      <FactRow name="cleared">{cleared === 0 ? 'nothing' : `up to ${cleared}`}</FactRow>
      <FactRow name={`vote in slot ${slot}`}>
        {status === 'cleared' ? 'cleared' : vote ? formatCourseVote(vote) : 'none'}
      </FactRow>
    </dl>
  );
}
