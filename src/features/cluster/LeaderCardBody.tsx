import { Crown, HeartOff } from 'lucide-react';
import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import { MessageIcon } from '../../ui/MessageIcon';
import { AcceptorRegister } from './AcceptorRegister';
import { EMPTY_PLACEHOLDER } from './commonCardLabels';
import { DecidedValue } from './DecidedValue';
import type { CardShape } from './geometry/clusterLayout';
import type { LeaderCardLabels } from './leaderCardLabels';

interface LeaderCardBodyProps {
  readonly labels: LeaderCardLabels;
  readonly seq: number;
  readonly kind: CardShape['kind'];
}

/**
 * The role that the server believes it has. Every server that believes it leads gets a crown, so
 * that competing leaders stand out.
 */
export function LeaderCardHeadline({ labels, kind }: Omit<LeaderCardBodyProps, 'seq'>) {
  const { part, leader, ownBallot } = labels;
  const small = isSmall(kind);
  switch (part) {
    case 'leading':
      return (
        <span className="card-crown">
          <Crown /> {!small && 'leads'} {kind === 'full' && ballotIfShort(ownBallot)}
        </span>
      );
    case 'electing':
      return (
        <span className="card-candidate">
          {small ? <ShortTally labels={labels} /> : 'electing'}{' '}
          {kind === 'full' && ballotIfShort(ownBallot)}
        </span>
      );
    case 'backing off':
      return <span className="card-part">{small ? 'waits' : 'backs off'}</span>;
    case 'following':
      return (
        <span className="card-part">
          {small ? <FollowerIcon missed={labels.missed} /> : 'follows'} {leader}
        </span>
      );
    case 'alone':
      return <span className="card-part">{small ? '→ ?' : 'no leader'}</span>;
    default:
      return <span className="card-part">{labels.roles}</span>;
  }
}

/** Replaces "follows" on small cards. */
function FollowerIcon({ missed }: { missed: boolean }) {
  return missed ? <HeartOff className="card-missed" /> : <span>→</span>;
}

/** The acceptor's ballot, and the accepted and decided values of the focused slot. */
export function LeaderCardRows(props: LeaderCardBodyProps) {
  const { labels, seq, kind } = props;
  if (labels.state === 'lost') return <span className="card-gone">disk empty</span>;
  if (kind === 'chip') return <ChipSummary {...props} />;
  return (
    <span className="card-registers">
      <span className="card-row" data-long={labels.applied.length > 2 || undefined}>
        {labels.votes ? <AcceptorRegister name="bal" ballot={labels.promised} seq={0} /> : <span />}
        {!isSmall(kind) && labels.learns && <Applied upTo={labels.applied} />}
      </span>
      {labels.state === 'forgotten' ? (
        <span className="card-gone">cleared</span>
      ) : labels.votes ? (
        <AcceptorRegister
          name={getVoteLabel(labels, kind)}
          ballot={labels.votedAt}
          value={labels.value}
          seq={seq}
        />
      ) : (
        <span className="card-row" />
      )}
      <span className="card-row">
        <Decided labels={labels} kind={kind} />
        {!isSmall(kind) && <LeaderProgress labels={labels} />}
      </span>
    </span>
  );
}

function ChipSummary({ labels, seq }: LeaderCardBodyProps) {
  if (labels.state === 'forgotten') return <span className="card-gone">cleared</span>;
  if (!labels.votes && labels.decided === null) return null;
  if (labels.decided !== null) return <Decided labels={labels} kind="chip" />;
  if (labels.votedAt !== EMPTY_PLACEHOLDER)
    return <AcceptorRegister name="" ballot={labels.votedAt} value={labels.value} seq={seq} />;
  return <AcceptorRegister name="bal" ballot={labels.promised} seq={0} />;
}

/** Small cards omit the label to make room for the vote. */
const getVoteLabel = ({ votedAt }: LeaderCardLabels, kind: CardShape['kind']): string =>
  isSmall(kind) && votedAt !== EMPTY_PLACEHOLDER ? '' : 'acc';

/** The slot's decided value. Until there is one, a leader's small card shows the vote count. */
function Decided({ labels, kind }: Omit<LeaderCardBodyProps, 'seq'>) {
  const { decided, counted } = labels;
  if (decided !== null) return <DecidedValue value={decided} />;
  return (
    <span className="card-aside">
      {isSmall(kind) && counted === 'votes' && <ShortTally labels={labels} />}
    </span>
  );
}

function Applied({ upTo }: { upTo: string }) {
  const { applied } = useProtocolTerms();
  return (
    <span className="card-aside">
      <span className="register-name">{applied.slice(0, SHORT_NAME_LENGTH)}</span> <b>{upTo}</b>
    </span>
  );
}

/** Shortens "applied" to "appl", to fit like the register names. */
const SHORT_NAME_LENGTH = 4;

/** A leader's vote count, or a follower's missed heartbeat. */
function LeaderProgress({
  labels: { counted, tally, missed },
}: Pick<LeaderCardBodyProps, 'labels'>) {
  if (counted) {
    return (
      <span className="card-aside">
        {counted} <b>{tally}</b>
      </span>
    );
  }
  if (!missed) return null;
  return (
    <span className="card-aside">
      <HeartOff className="card-missed" /> missed 1
    </span>
  );
}

/** The count, with the icon of the message type being counted. */
function ShortTally({ labels: { counted, tally } }: Pick<LeaderCardBodyProps, 'labels'>) {
  return (
    <>
      <svg className="phase-mark" viewBox="-8 -8 16 16" aria-hidden>
        <MessageIcon sign={counted === 'votes' ? 'accepted' : 'promise'} />
      </svg>{' '}
      {tally.replace(' of ', '/')}
    </>
  );
}

/**
 * Longer ballots do not fit in the headline. They appear in the acceptor's row once it has seen
 * them.
 */
const ballotIfShort = (ballot: string) => ballot.length <= 4 && ballot;

const isSmall = (kind: CardShape['kind']) => kind === 'compact' || kind === 'chip';
