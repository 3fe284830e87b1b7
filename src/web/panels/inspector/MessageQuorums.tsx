import type { MessageEvidence, QuorumMember, QuorumReport } from '#protocols/api/protocolInspector';
import { getInspector } from '#protocols/registry/inspectors';
import { formatBallot } from '#protocols/shared/ballot';
import { capitalize, type ProtocolLabels } from '#protocols/shared/protocolLabels';
import { pluralize } from '#protocols/shared/ruleText';
import { formatAddress } from '#simulator/address';
import { useSession } from '../../hooks/useSession';
import { useProtocolTerms } from '../../hooks/useVocabulary';
import { SelectionLink } from './links/SelectionLink';

const MAX_SLOTS_SHOWN = 3;

/** The quorums that allowed a message to be sent. */
export function MessageQuorums({ evidence }: { evidence: MessageEvidence }) {
  const terms = useProtocolTerms();
  const servers = useSession((state) => state.snapshot.world.nodes.length);
  const { quorums, appliedSlots } = evidence;
  const more = quorums.length - MAX_SLOTS_SHOWN;
  return (
    <>
      {quorums.slice(0, MAX_SLOTS_SHOWN).map((quorum) => (
        <Quorum key={quorum.slot} quorum={quorum} servers={servers} terms={terms} />
      ))}
      {more > 0 && <p className="muted">… and {more} more slots.</p>}
      {appliedSlots && (
        <>
          <h4>{capitalize(terms.applied)} everywhere, so it may be garbage-collected</h4>
          <p className="muted">
            {appliedSlots.map((slot, i) => `${formatAddress(i + 1)} up to ${slot}`).join(', ')}
          </p>
        </>
      )}
    </>
  );
}

function Quorum({
  quorum,
  servers,
  terms,
}: {
  quorum: QuorumReport;
  servers: number;
  terms: ProtocolLabels;
}) {
  const hasBug = useSession(({ snapshot }) => Boolean(snapshot.world.broken?.length));
  const { formatValue } = useSession(({ snapshot }) => getInspector(snapshot.protocol));
  return (
    <>
      <h4>{describeQuorum(quorum, servers, terms, hasBug)}</h4>
      <ul className="quorum">
        {quorum.members.map((member) => (
          <li key={member.server} data-refused={member.isRejection || undefined}>
            <Name member={member} /> {describeMember(member, formatValue, terms)}
          </li>
        ))}
      </ul>
    </>
  );
}

/**
 * The heading of a quorum. Under a bug it says only what the sender counted, which may be too few
 * replies, or repeated ones. It gives the number of real votes if rejections were counted too.
 */
function describeQuorum(
  { kind, ballot, slot, members }: QuorumReport,
  servers: number,
  { promised, accepted }: ProtocolLabels,
  hasBug: boolean,
): string {
  const counted = `${members.length} of ${servers}`;
  const at = formatBallot(ballot);
  const validCount = members.filter(({ isRejection }) => !isRejection).length;
  if (validCount < members.length)
    return `It counted ${counted} for slot ${slot}, and ${validCount} ${accepted}`;
  const did = kind === 'promise' ? promised : accepted;
  const what = kind === 'accepted' && slot !== null ? `slot ${slot} at ${at}` : at;
  if (hasBug)
    return `It counted ${pluralize(members.length, kind === 'promise' ? 'promise' : 'vote')} for ${what}`;
  return `The majority behind it: ${counted} ${did} ${what}`;
}

function Name({ member: { server, message } }: { member: QuorumMember }) {
  return message ? (
    <SelectionLink target={{ kind: 'message', id: message.id }}>
      {formatAddress(server)}
    </SelectionLink>
  ) : (
    <b>{formatAddress(server)}</b>
  );
}

type ValueFormatter = (value: string) => string;

function describeMember(
  member: QuorumMember,
  formatValue: ValueFormatter,
  terms: ProtocolLabels,
): string {
  if (member.isRejection) return '✕ rejected, but was counted anyway';
  if (!member.message)
    return member.report ? `itself, ${describeReport(member, formatValue, terms)}` : 'itself';
  return describeReport(member, formatValue, terms);
}

function describeReport(
  { report }: QuorumMember,
  formatValue: ValueFormatter,
  terms: ProtocolLabels,
): string {
  if (!report) return terms.accepted;
  const { vote, decided } = report;
  if (decided !== null) return `reported ${formatValue(decided)} as ${terms.decided}`;
  return vote
    ? `reported ${formatValue(vote.value)} at ${formatBallot(vote.ballot)}`
    : 'reported nothing accepted';
}
