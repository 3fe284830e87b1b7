import { Crown } from 'lucide-react';
import { type CSSProperties, memo } from 'react';
import type { Point, Size } from '../../lib/geometry';
import { InlineValueBadge } from '../../page/components/InlineValueBadge';
import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import { formatBallot } from '../../paxos/ballot';
import type { Snapshot } from '../../scenario/run';
import {
  getPresentationServerView,
  type PresentationServerView as Report,
} from '../../session/selectors/presentationViews';
import { getProtocol } from '../../session/selectors/protocolLabels';
import type { Address } from '../../sim/address';
import { formatAddress } from '../../sim/address';
import { getBoxStyle, toSceneLength } from './sceneStyles';

interface ServerProps {
  readonly server: Address;
  readonly snapshot: Snapshot;
  readonly seq: number;
  readonly position: Point;
  readonly card: Size;
  readonly emphasis: 'lit' | 'pale' | '';
}

/** A server's name, current activity and labelled acceptor registers. */
export function PresentationServer({ snapshot, ...props }: ServerProps) {
  const slot = getProtocol(snapshot.protocol).hasLeader ? props.seq : null;
  return (
    <Card
      {...props}
      {...getPresentationServerView(snapshot, props.server, props.seq)}
      slot={slot}
    />
  );
}

type CardProps = Omit<ServerProps, 'snapshot'> & Report & { readonly slot: number | null };

/** Memoized, because most events change only one server. */
const Card = memo(function Card(props: CardProps) {
  const { server, status, activity, leads, position, card, emphasis } = props;
  return (
    // biome-ignore lint/a11y/useSemanticElements: a group of values, not a form fieldset
    <div
      className="st-server"
      data-status={status}
      data-upright={card.height > card.width || undefined}
      data-light={emphasis}
      data-small={card.width < 180 || undefined}
      role="group"
      aria-label={`${formatAddress(server)}, ${status}`}
      style={
        {
          ...getBoxStyle({ ...position, ...card }),
          fontSize: toSceneLength(getFontSize(card)),
          '--edge': `var(--server-${server})`,
        } as CSSProperties
      }
    >
      <div className="st-head">
        <span className="st-edge" />
        <b className="st-name">{formatAddress(server)}</b>
        {leads && <Crown className="st-crown" aria-label="leads" />}
        <span className="st-doing">{status === 'up' ? activity : status}</span>
      </div>
      <Registers {...props} />
    </div>
  );
});

/** As large as fits a ballot and a short value, but at least 1/45 of the screen height. */
const getFontSize = ({ width }: Size) => Math.min(20, Math.max(16.8, width / 13.2));

/** With multiple slots, the vote is labelled with its slot. */
function Registers({
  promised,
  vote,
  decided,
  gone,
  roles,
  slot,
}: Report & { slot: number | null }) {
  const terms = useProtocolTerms();
  if (gone)
    return <p className="st-gone">{gone === 'lost' ? 'has lost everything' : terms.forgotten}</p>;
  const votes = roles.includes('acceptor');
  // A server that is only a leader has no persistent state.
  if (!votes && !roles.includes('replica')) return <p className="st-gone">{roles[0]}</p>;
  return (
    <dl className="st-registers">
      {votes && (
        <>
          <dt>{terms.promised}</dt>
          <dd>{promised ? <span className="mono">{formatBallot(promised)}</span> : '–'}</dd>
        </>
      )}
      {decided === null && votes ? (
        <>
          <dt>
            {terms.accepted}
            {slot !== null && <small>slot {slot}</small>}
          </dt>
          <dd>
            {vote ? (
              <>
                <InlineValueBadge value={vote.value} />
                <span className="mono">{formatBallot(vote.ballot)}</span>
              </>
            ) : (
              '–'
            )}
          </dd>
        </>
      ) : (
        <>
          <dt className={decided === null ? undefined : 'st-decided'}>
            {decided !== null && '✓ '}
            {terms.decided}
            {slot !== null && <small>slot {slot}</small>}
          </dt>
          <dd>{decided === null ? '–' : <InlineValueBadge value={decided} />}</dd>
        </>
      )}
    </dl>
  );
}
