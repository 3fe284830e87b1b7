import { Plug, Unplug } from 'lucide-react';
import { type CSSProperties, type KeyboardEvent, type MouseEvent, memo } from 'react';
import type { Point } from '../../lib/geometry';
import { SERVER_COMMANDS } from '../../page/commands/clusterCommands';
import { handleKeyOnTarget } from '../../page/commands/keyDispatch';
import { usePageSession, useSession } from '../../page/hooks/useSession';
import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import type { Address } from '../../sim/address';
import { formatAddress } from '../../sim/address';
import { areCardLabelsEqual, type CardLabels, describeCard } from './cardLabels';
import type { CardShape } from './geometry/clusterLayout';
import { subtractVectors } from './geometry/vectors';
import { ServerCardActions } from './ServerCardActions';
import { ServerCardBody } from './ServerCardBody';
import { useCardDrag } from './useCardDrag';

interface ServerCardProps {
  readonly server: Address;
  readonly labels: CardLabels;
  readonly seq: number;
  readonly shape: CardShape;
  /** The card's centre when there is no partition. `center` is its current centre. */
  readonly home: Point;
  readonly center: Point;
  /** The card's centre while it is being dragged, otherwise null. */
  readonly dragPosition: Point | null;
  readonly highlightClass: string;
  readonly movable: boolean;
  onDrag(server: Address, at: Point | null): void;
  onDrop(server: Address, at: Point): void;
}

/** Shows a server's state on a button that kills or restarts it. */
export const ServerCard = memo(function ServerCard(props: ServerCardProps) {
  const { server, labels, seq, shape, home, center, dragPosition, highlightClass } = props;
  const session = usePageSession();
  const vocabulary = useProtocolTerms();
  const protocol = useSession(({ snapshot }) => snapshot.protocol);
  const down = labels.status === 'crashed';
  const action = down ? 'restart' : 'kill';
  const target = { kind: 'server', server } as const;
  const drag = useCardDrag({
    home: center,
    enabled: props.movable,
    drag: (at) => props.onDrag(server, at),
    drop: (at) => props.onDrop(server, at),
  });

  function onClick(event: MouseEvent) {
    if (event.shiftKey) return session.select(target);
    SERVER_COMMANDS.find(({ id }) => id === action)?.perform(session, server);
  }

  function onKeyDown(event: KeyboardEvent) {
    if (handleKeyOnTarget(session, target, event)) event.preventDefault();
  }

  const hover = (on: boolean) => session.hover(on ? target : null);
  return (
    // The wrapper is not interactive; the buttons inside it are.
    <div
      className={`card card-${shape.kind} ${labels.status === 'up' ? '' : `is-${labels.status}`} ${highlightClass}`}
      style={getCardStyle(server, shape, home, dragPosition ?? center)}
      data-tools={shape.hasActionRow}
      data-held={dragPosition !== null}
      data-server={server}
      data-menu={`server:${server}`}
    >
      <button
        type="button"
        className="card-button"
        aria-label={labels.name}
        title={describeCard(labels, seq, vocabulary)}
        onClick={onClick}
        onKeyDown={onKeyDown}
        onPointerEnter={() => hover(true)}
        onPointerLeave={() => hover(false)}
        onFocus={(event) => event.currentTarget.matches(':focus-visible') && hover(true)}
        onBlur={() => hover(false)}
        {...drag}
      >
        <ServerCardBody label={formatAddress(server)} labels={labels} seq={seq} kind={shape.kind} />
        <span className="card-act" data-act={action} aria-hidden>
          {down ? <Plug /> : <Unplug />} {down ? 'Restart' : 'Kill'}
        </span>
      </button>
      <ServerCardActions server={server} protocol={protocol} />
    </div>
  );
}, arePropsEqual);

function getCardStyle(
  server: Address,
  { width, height, zoom }: CardShape,
  home: Point,
  place: Point,
): CSSProperties {
  const offset = subtractVectors(place, home);
  return {
    left: home.x - width / 2,
    top: home.y - height / 2,
    width,
    height,
    transform: `translate(${offset.x}px, ${offset.y}px)`,
    '--zoom': zoom,
    '--edge': `var(--server-${server})`,
  } as CSSProperties;
}

function arePropsEqual(a: ServerCardProps, b: ServerCardProps): boolean {
  const keys = Object.keys(a) as (keyof ServerCardProps)[];
  return keys.every(
    (key) => a[key] === b[key] || (key === 'labels' && areCardLabelsEqual(a.labels, b.labels)),
  );
}
