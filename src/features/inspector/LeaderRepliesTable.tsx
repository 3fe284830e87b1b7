import { useSession } from '../../page/hooks/useSession';
import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import { formatBallot } from '../../paxos/ballot';
import { formatCourseValue } from '../../paxos/courseNotation';
import { getKnownExecutedSlots } from '../../paxos/leaderPresenter';
import type { LeaderView, SlotReport, SlotView } from '../../paxos/leaderViewModels';
import type { ProtocolLabels } from '../../paxos/protocolLabels';
import { getSlotReports } from '../../session/selectors/leaderView';
import type { Address } from '../../sim/address';
import { formatAddress } from '../../sim/address';

/**
 * Each server's replies to a leader: its promise and vote for the focused slot, and how far it has
 * applied the log.
 */
export function LeaderRepliesTable({ view, slot }: { view: LeaderView; slot: SlotView }) {
  const snapshot = useSession((state) => state.snapshot);
  const servers = snapshot.world.nodes.map(({ address }) => address);
  const reports = getSlotReports(snapshot, view.server, slot.slot);
  const terms = useProtocolTerms();
  const executed = getKnownExecutedSlots(view);
  const minExecuted = executed && Math.min(...executed);
  const hasBallot = view.leadership !== null && view.leadership.own !== null;
  return (
    <>
      <table className="answers answers-of-leader">
        <thead>
          <tr>
            <th scope="col" title="A majority of all servers">
              needs {view.leadership?.majority ?? '–'}
            </th>
            <th scope="col" title={`What a P1B reported of slot ${slot.slot}`}>
              P1B <b>{reports.length}</b>
            </th>
            <th scope="col" title={`The P2Bs for slot ${slot.slot}`}>
              P2B <b>{slot.proposal?.votes.length ?? 0}</b>
            </th>
            <th scope="col" title={`The latest slot that it told to have ${terms.applied}`}>
              {terms.applied}
            </th>
          </tr>
        </thead>
        <tbody>
          {servers.map((server, i) => (
            <tr key={server}>
              <th scope="row">{formatAddress(server)}</th>
              <PhaseOneCell
                report={reports.find(({ from }) => from === server)}
                asked={hasBallot}
                terms={terms}
              />
              <PhaseTwoCell server={server} slot={slot} />
              <td data-answer={executed && executed[i] === minExecuted ? 'least' : undefined}>
                {executed ? executed[i] || 'none' : '–'}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <p className="retry">
        {minExecuted === null
          ? 'Only a leader says what may be cleared.'
          : describeGarbageCollection(minExecuted)}
      </p>
    </>
  );
}

function describeGarbageCollection(minExecuted: number): string {
  return minExecuted === 0
    ? 'Nothing may be cleared: the least is none.'
    : `May be cleared: up to slot ${minExecuted}, the least.`;
}

function PhaseOneCell({
  report,
  asked,
  terms,
}: {
  report: SlotReport | undefined;
  asked: boolean;
  terms: ProtocolLabels;
}) {
  if (!report) return <td data-answer="none">{asked ? '…' : '–'}</td>;
  const summary = describeReport(report, terms);
  return (
    <td data-answer="promised" title={`${terms.promised}, and reported of this slot: ${summary}`}>
      {summary}
    </td>
  );
}

function describeReport({ vote, decided, cleared }: SlotReport, terms: ProtocolLabels): string {
  if (cleared) return 'cleared';
  if (decided !== null) return `${terms.decided}: ${formatCourseValue(decided)}`;
  return vote ? `${formatBallot(vote.ballot)}: ${formatCourseValue(vote.value)}` : 'no vote';
}

function PhaseTwoCell({ server, slot: { proposal } }: { server: Address; slot: SlotView }) {
  if (!proposal?.votes.includes(server)) return <td data-answer="none">{proposal ? '…' : '–'}</td>;
  return proposal.invalidVotes.includes(server) ? (
    <td data-answer="unfounded" title="It said no, and is counted all the same">
      ✕ no
    </td>
  ) : (
    <td data-answer="accepted" title="It accepted">
      yes
    </td>
  );
}
