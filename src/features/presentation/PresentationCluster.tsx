import { type CSSProperties, useContext, useMemo } from 'react';
import { useStore } from 'zustand';
import { useActions, useSession } from '../../page/hooks/useSession';
import type { SlideHighlight } from '../../session/selectors/slideHighlight';
import { formatAddress } from '../../sim/address';
import type { CutLink } from '../../sim/world';
import { ClickActionButton } from './ClickActionButton';
import { ClickActionsContext } from './clickActionsContext';
import { getPresentationFlights } from './messageFlights';
import { PresentationMessage } from './PresentationMessage';
import { PresentationServer } from './PresentationServer';
import { QuorumOutlines } from './QuorumOutlines';
import {
  getBoxEdgePoint,
  layoutPresentationScene,
  type PresentationScene,
  type SceneShape,
} from './sceneLayout';
import { getBoxStyle, toSceneLength } from './sceneStyles';

interface PresentationClusterProps {
  readonly shape: SceneShape;
  readonly spotlight: SlideHighlight | null;
  readonly seq: number;
}

/** The presentation's diagram of servers, clerks and messages. */
export function PresentationCluster({ shape, spotlight, seq }: PresentationClusterProps) {
  const { eventProgress } = useActions('lessonPlayer');
  const record = useActions('record');
  const { atServer, atCell } = useContext(ClickActionsContext);
  const snapshot = useSession((state) => state.snapshot);
  const eventIndex = useSession((state) => state.eventIndex);
  const isMoving = useStore(eventProgress, (progress) => progress < 1);
  // A server shows an event's effect only once the message has reached it.
  const hasArrived = useStore(eventProgress, (progress) => progress >= 0.5);
  const servers = snapshot.world.nodes.length;
  const clerks = snapshot.world.clerks.length;
  const scene = useMemo(
    () => layoutPresentationScene(shape, servers, clerks),
    [shape, servers, clerks],
  );
  const before = record.snapshotAt(eventIndex - 1) ?? null;
  const outcome = record.recordAt(eventIndex) ?? null;
  // In the editor (where cells are clickable), all messages are shown so that the author can pick
  // any of them.
  const highlightedMessages = atCell ? undefined : spotlight?.messages;
  const flights = useMemo(
    () =>
      getPresentationFlights(scene, { before, snapshot, outcome, isMoving }, highlightedMessages),
    [scene, before, snapshot, outcome, isMoving, highlightedMessages],
  );
  const { width, height } = scene.size;
  const unit = `min(100cqw / ${width}, 100cqh / ${height})`;
  return (
    <section
      className="st-room"
      aria-label="Cluster"
      aria-busy={isMoving || undefined}
      data-region="Cluster"
    >
      <div
        className="st-picture"
        style={
          {
            '--u': unit,
            width: toSceneLength(width),
            height: toSceneLength(height),
          } as CSSProperties
        }
      >
        <Links scene={scene} cuts={snapshot.world.cuts} />
        {spotlight && <QuorumOutlines scene={scene} quorums={spotlight.quorums} />}
        {scene.servers.map((position, i) => (
          <PresentationServer
            key={formatAddress(i + 1)}
            server={i + 1}
            snapshot={hasArrived || !isMoving || !before ? snapshot : before}
            seq={seq}
            position={position}
            card={scene.card}
            emphasis={getEmphasis(spotlight, spotlight?.servers.has(i + 1))}
          />
        ))}
        {scene.servers.map((position, i) => {
          const action = atServer(snapshot, i + 1);
          return (
            action && (
              <ClickActionButton
                key={formatAddress(i + 1)}
                target={{ kind: 'server', server: i + 1 }}
                name={formatAddress(i + 1)}
                action={action}
                style={getBoxStyle({ ...position, ...scene.card })}
              />
            )
          );
        })}
        {scene.clerks.map((position, i) => (
          <div
            key={formatAddress(100 + i + 1)}
            className="st-clerk"
            style={getBoxStyle({ ...position, ...scene.clerk })}
          >
            {formatAddress(100 + i + 1)}
          </div>
        ))}
        {flights.map((one) => (
          <PresentationMessage
            key={one.envelope.id}
            flight={one}
            emphasis={
              one.phase === 'lost'
                ? ''
                : getEmphasis(spotlight, spotlight?.messages.has(one.envelope.id))
            }
          />
        ))}
      </div>
    </section>
  );
}

/** Dims items that are not highlighted. */
function getEmphasis(
  spotlight: SlideHighlight | null,
  isHighlighted: boolean | undefined,
): 'lit' | 'pale' | '' {
  if (!spotlight) return '';
  return isHighlighted ? 'lit' : 'pale';
}

interface LinksProps {
  readonly scene: PresentationScene;
  readonly cuts: readonly CutLink[];
}

/** The network links between servers. */
function Links({ scene: { servers, card, size }, cuts }: LinksProps) {
  return (
    <svg className="st-links" viewBox={`0 0 ${size.width} ${size.height}`} aria-hidden="true">
      {servers.flatMap((a, i) =>
        servers.slice(i + 1).map((b, k) => {
          const [from, to] = [
            getBoxEdgePoint({ ...a, ...card }, b),
            getBoxEdgePoint({ ...b, ...card }, a),
          ];
          const name = `${formatAddress(i + 1)} ${formatAddress(i + k + 2)}`;
          const ends = [i + 1, i + k + 2];
          const isCut = cuts.some(({ from, to }) => ends.includes(from) && ends.includes(to));
          return <line key={name} x1={from.x} y1={from.y} x2={to.x} y2={to.y} data-cut={isCut} />;
        }),
      )}
    </svg>
  );
}
