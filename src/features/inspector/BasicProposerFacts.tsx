import { useSession } from '../../page/hooks/useSession';
import { usePhraseFormatter } from '../../page/hooks/useVocabulary';
import { formatBallot } from '../../paxos/ballot';
import type { PhraseOrString } from '../../paxos/phrase';
import { say } from '../../paxos/phrase';
import { formatThousands } from '../../paxos/ruleText';
import { formatShortEntry } from '../../paxos/valueLabels';
import type { AcceptorReply, ProposerReport } from '../../session/selectors/inspector';
import { formatAddress } from '../../sim/address';
import { microsToMs } from '../../sim/time';
import { FactRow } from './FactRow';

/** A proposer's own value, ballot and replies. */
export function BasicProposerFacts({ report }: { report: ProposerReport | null }) {
  const now = useSession((state) => state.snapshot.world.now);
  const isManual = useSession((state) => state.snapshot.world.delivery === 'manual');
  const servers = useSession((state) => state.snapshot.world.nodes.length);
  const text = usePhraseFormatter();
  const {
    ballot = null,
    own = null,
    value = null,
    rounds = 0,
    majority = 0,
    retryAt = null,
  } = report ?? {};
  const answers = report?.answers ?? Array.from({ length: servers }, (_, i) => noAnswer(i + 1));
  const asked = ballot !== null;
  return (
    <>
      <dl className="facts">
        <FactRow name="wants">{own === null ? '–' : formatShortEntry(own)}</FactRow>
        <FactRow name="ballot">{formatBallot(ballot)}</FactRow>
        <FactRow name="asks for">{value === null ? '–' : formatShortEntry(value)}</FactRow>
        <FactRow name="round">{rounds === 0 ? '–' : rounds}</FactRow>
      </dl>
      <table className="answers">
        <thead>
          <tr>
            <th scope="col">needs {majority || '–'}</th>
            <th scope="col">
              promises <b>{report?.promises ?? 0}</b>
            </th>
            <th scope="col">
              acceptances <b>{report?.acceptances ?? 0}</b>
            </th>
          </tr>
        </thead>
        <tbody>
          {answers.map((answer) => (
            <tr key={answer.server}>
              <th scope="row">{formatAddress(answer.server)}</th>
              <PhaseOneCell answer={answer} asked={asked} />
              <PhaseTwoCell answer={answer} asked={value !== null} />
            </tr>
          ))}
        </tbody>
      </table>
      <p className="retry">
        {retryAt === null
          ? 'No retry timer is running.'
          : text(describeRetry(report?.state === 'decided', isManual ? null : retryAt - now))}
      </p>
    </>
  );
}

/** @param delay microseconds until the timer fires; null with manual delivery */
function describeRetry(isDecided: boolean, delay: number | null): PhraseOrString {
  const what = isDecided ? say`Tells the decision again` : 'Tries again';
  if (delay === null) return say`${what} when you let it: here no timer fires by itself.`;
  const when = `${formatThousands(Math.max(0, Math.ceil(microsToMs(delay))))}\u00a0ms`;
  return say`${what} in ${when} unless ${isDecided ? 'everyone has answered' : say`it is decided`}.`;
}

function PhaseOneCell({
  answer: { promised, rejected },
  asked,
}: {
  answer: AcceptorReply;
  asked: boolean;
}) {
  if (promised) {
    const { vote } = promised;
    const report = vote
      ? `${formatBallot(vote.ballot)}: ${formatShortEntry(vote.value)}`
      : 'no vote';
    return (
      <td
        data-answer="promised"
        title={vote ? `promised, and reported its vote ${report}` : 'promised; it had no vote'}
      >
        {report}
      </td>
    );
  }
  return rejected?.phase === 1 ? (
    <RejectedCell promised={formatBallot(rejected.promised)} />
  ) : (
    <NoReplyCell asked={asked} />
  );
}

function PhaseTwoCell({
  answer: { accepted, rejected },
  asked,
}: {
  answer: AcceptorReply;
  asked: boolean;
}) {
  if (accepted) return <td data-answer="accepted">accepted</td>;
  return rejected?.phase === 2 ? (
    <RejectedCell promised={formatBallot(rejected.promised)} />
  ) : (
    <NoReplyCell asked={asked} />
  );
}

function RejectedCell({ promised }: { promised: string }) {
  return (
    <td data-answer="rejected" title={`rejected: it had promised ${promised}`}>
      ✕ has {promised}
    </td>
  );
}

function NoReplyCell({ asked }: { asked: boolean }) {
  return (
    <td data-answer="none" title={asked ? 'no answer yet' : undefined}>
      {asked ? '…' : '–'}
    </td>
  );
}

const noAnswer = (server: number): AcceptorReply => ({
  server,
  promised: null,
  accepted: false,
  rejected: null,
});
