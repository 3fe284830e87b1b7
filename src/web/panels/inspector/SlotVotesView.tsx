import { type ReactElement, useMemo, useState } from 'react';
import { getSlotVotes } from '#engine/narration/facts/ballots/slotVotes';
import { getValueBadge } from '#engine/narration/facts/valueBadges';
import type { SessionState } from '#engine/session/state/state';
import { formatBallot } from '#protocols/shared/ballot';
import { ValueChip } from '../../design-system/ValueChip.tsx';
import { buildSlotVotesModel } from '../../diagrams/votes/model/slotVotesModel.ts';
import { VotesDiagram } from '../../diagrams/votes/view/VotesDiagram.tsx';
import { useSession, useSessionPart } from '../../hooks/useSession.ts';
import { describeBallot } from './describeBallot.ts';
import './slotVotesView.css';

const FIRST_BALLOTS_SHOWN = 5;

/**
 * Returns the point in the run from which to read a slot's votes. If the user has jumped back to
 * watch the slot being decided, this is the point that they jumped from. That replay ends at the
 * slot's first decision, so it would miss later ballots that had to adopt the value.
 */
const getLastKnown = (state: SessionState): Pick<SessionState, 'snapshot' | 'eventIndex'> =>
  (state.lookBack.round && state.visitOrigin) ?? state;

/** Shows the diagram of all votes in one slot, with a sentence that explains each ballot. */
export function SlotVotesView({ slot }: { readonly slot: number }): ReactElement {
  const snapshot = useSession((state) => getLastKnown(state).snapshot);
  const trace = useSession((state) => state.trace);
  const eventIndex = useSession((state) => getLastKnown(state).eventIndex);
  const scenario = useSession((state) => state.scenario);
  const { words, observer } = useSession((state) => state.preferences);
  const { snapshotAt } = useSessionPart('record');
  const [maxRows, setMaxRows] = useState(FIRST_BALLOTS_SHOWN);
  const votes = useMemo(
    () => getSlotVotes({ snapshot, trace, eventIndex, snapshotAt }, slot),
    [snapshot, trace, eventIndex, snapshotAt, slot],
  );
  if (votes.ballots.length === 0) return <p className="muted">No ballot has begun here.</p>;
  const model = buildSlotVotesModel(votes, { scenario, words, showsChosen: observer, maxRows });
  const shown = votes.ballots.filter((_, i) => model.rows.some(({ ballot }) => ballot === i));
  return (
    <div className="slot-votes">
      <VotesDiagram model={model} />
      <ul aria-label="Ballots">
        {shown.map((one) => (
          <li key={formatBallot(one.ballot)}>
            <b>{formatBallot(one.ballot)}:</b>{' '}
            {describeBallot(one, votes.majority).map((part, i) =>
              typeof part === 'string' ? (
                part
              ) : (
                // biome-ignore lint/suspicious/noArrayIndexKey: the parts are identified by position
                <ValueChip key={i} {...getValueBadge(scenario, part.value)} />
              ),
            )}
          </li>
        ))}
      </ul>
      {shown.length < votes.ballots.length && (
        <button type="button" className="button" onClick={() => setMaxRows(maxRows * 4)}>
          Show more ballots
        </button>
      )}
    </div>
  );
}
