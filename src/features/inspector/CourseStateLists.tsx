import type { ReactNode } from 'react';
import { useSession } from '../../page/hooks/useSession';
import { formatBallot } from '../../paxos/ballot';
import {
  formatCourseProposal,
  formatCourseValue,
  formatCourseVote,
  formatCourseVoters,
} from '../../paxos/courseNotation';
import type { LeaderView } from '../../paxos/leaderViewModels';
import { getServerSlotLists } from '../../session/selectors/leaderView';
import { SlotEntries } from './SlotEntries';

/** A server's state in the notation of the CS 505 lecture slides. */
export function CourseStateLists({ view, focus }: { view: LeaderView; focus: number }) {
  const snapshot = useSession((state) => state.snapshot);
  const { server, cleared, leadership } = view;
  const { proposals, votes, accepted, log } = getServerSlotLists(snapshot, server, focus);
  const at = { server, focus };
  return (
    <div className="slides">
      <dl className="slides-pair">
        <Line name="Ballot">
          <b className="mono">{formatBallot(leadership?.own ?? view.adopted)}</b>
        </Line>
        <Line name="Active">
          <b className="mono">{leadership ? String(leadership.active) : '–'}</b>{' '}
          <span className="slides-word">{leadership?.leaderStatus ?? 'not on the disk'}</span>
        </Line>
      </dl>
      <dl className="slides-lists">
        <Line name="Proposals">
          <SlotEntries {...at} list={proposals} format={formatCourseProposal} />
        </Line>
        <Line name="Received P2B from">
          <SlotEntries {...at} list={votes} format={formatCourseVoters} />
        </Line>
        <Line name="Accepted">
          <SlotEntries
            {...at}
            list={accepted}
            format={formatCourseVote}
            state="accepted"
            cleared={cleared}
          />
        </Line>
        <Line name="Log">
          <SlotEntries
            {...at}
            list={log}
            format={formatCourseValue}
            state="decided"
            cleared={cleared}
          />
        </Line>
      </dl>
    </div>
  );
}

function Line({ name, children }: { name: string; children: ReactNode }) {
  return (
    <div className="slides-line">
      <dt>{name}:</dt> <dd>{children}</dd>
    </div>
  );
}
