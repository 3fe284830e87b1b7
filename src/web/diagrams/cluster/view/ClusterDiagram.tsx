import { type ButtonHTMLAttributes, type ReactNode, useLayoutEffect, useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { clamp } from '#lib/geometry';
import { formatList, formatThousands } from '#protocols/shared/ruleText';
import { formatAddress } from '#simulator/address';
import { useElementSize } from '../../../design-system/useElementSize.ts';
import { formatClusterKey } from '../layout/clusterKey.ts';
import { findFreeCorner } from '../layout/findFreeCorner.ts';
import { layoutNodes } from '../layout/layoutNodes.ts';
import { layoutScene } from '../layout/layoutScene.ts';
import type { PlacedMessage } from '../layout/placeMessages.ts';
import { CLUSTER_OPTIONS } from '../options.ts';
import type {
  ClusterHighlight,
  ClusterModel,
  ClusterTarget,
  Density,
  MessageMotion,
} from '../types.ts';
import { ClientPill } from './ClientPill.tsx';
import { ClusterTitle } from './ClusterTitle.tsx';
import { Ground } from './Ground.tsx';
import { getBoxStyle, getLook, getPointStyle, Line } from './Line.tsx';
import { MessageArrow, MessageLabel } from './Message.tsx';
import { createMover } from './moveMessage.ts';
import { ServerCard } from './ServerCard.tsx';
import { ServerDisc } from './ServerDisc.tsx';
import { usePointedReason } from './usePointedReason.ts';
import './clusterDiagram.css';

interface ClusterDiagramProps {
  readonly model: ClusterModel;
  readonly density: Density;
  readonly highlight?: ClusterHighlight | null;
  readonly motion?: MessageMotion;
  /**
   * Returns the button props for a server or message. If this is given, servers and messages are
   * rendered as buttons.
   */
  getButtonProps?(target: ClusterTarget): ButtonHTMLAttributes<HTMLElement>;
  /**
   * Returns the tooltip for a server or message: one sentence on what the server holds or what
   * happened to the message, and why.
   */
  readonly getReason?: ((target: ClusterTarget) => string | null) | undefined;
  /** Renders the controls that are overlaid on a server or message. */
  renderControls?(target: ClusterTarget): ReactNode;
  /**
   * A button to show in a free corner of the diagram. If no corner is free, its CSS class
   * determines its position.
   */
  readonly cornerButton?: CornerButton | undefined;
}

interface CornerButton {
  readonly text: string;
  readonly className: string;
  onClick(): void;
}

/** The width of `.cluster-ruler` in em. */
const RULER_WIDTH = 10;
/**
 * The number of servers above which the diagram counts as crowded. Only the arrows that the caption
 * refers to are then thick.
 */
const MAX_SPARSE_SERVERS = 5;
/**
 * The diagram size, in em, to lay out for while the element has no measured size, such as in a
 * hidden tab.
 */
const DEFAULT_SIZE = { width: 44, height: 28 };

const listHomes = ({ clients }: ClusterModel): readonly number[] =>
  clients.map(({ home = 0 }) => home);

/**
 * Draws the servers, the clients and the messages between them. The diagram fills its positioned
 * parent.
 */
export function ClusterDiagram(props: ClusterDiagramProps) {
  const { model, density, highlight, motion, getButtonProps, renderControls, cornerButton } = props;
  const [root, size] = useElementSize<HTMLDivElement>();
  const [ruler, rulerSize] = useElementSize<HTMLSpanElement>();
  const em = clamp(rulerSize.width / RULER_WIDTH, 1, 100);
  const [servers, clients] = [model.servers.length, model.clients.length];
  const { cardLines, groups } = model;
  const options = CLUSTER_OPTIONS[density];
  const hasTitle = options.slotLabelPlace === 'title' && model.slotLabel !== null;
  const homes = useShallow(listHomes)(model);
  const layout = useMemo(() => {
    const measured = { width: size.width / em, height: size.height / em };
    const isMeasured = measured.width > 0 && measured.height > 0;
    const area = isMeasured ? measured : DEFAULT_SIZE;
    return layoutNodes(area, { servers, clients, homes, cardLines, groups, hasTitle }, density);
  }, [size, em, servers, clients, homes, cardLines, groups, density, hasTitle]);
  const scene = useMemo(() => layoutScene(model, layout, density), [model, layout, density]);

  const pointed = usePointedReason(props.getReason);

  useLayoutEffect(() => {
    const diagram = root.current;
    if (!motion || !diagram) return;
    const movers = scene.messages.map((placed) => createMover(diagram, placed, motion));
    function draw(): void {
      for (const move of movers) move();
    }
    draw();
    return motion.subscribe(draw);
  }, [motion, scene, root]);

  function getMessageProps(placed: PlacedMessage) {
    const { id, state } = placed.message;
    const hasEnded = state === 'dropped' || state === 'delivered';
    return {
      placed,
      isHighlighted: highlight?.messages.has(id) ?? false,
      hasDot: motion?.moves === 'dot',
      reason: pointed.getReason(`message:${id}`),
      buttonProps: hasEnded ? undefined : getButtonProps?.({ kind: 'message', id }),
    };
  }

  const { bounds, zoom } = layout;
  const omitted = model.omittedCount
    ? `${formatThousands(model.omittedCount)} more in flight`
    : null;
  const cornerText = cornerButton?.text ?? omitted;
  const corner = cornerText === null ? undefined : findFreeCorner(cornerText, layout, scene);
  const cornerProps = {
    'data-placed': corner !== undefined,
    style: corner && getPointStyle({ x: corner.x * zoom, y: corner.y * zoom }),
  };
  const pointsAtServers =
    options.mutesOtherServers && model.servers.some(({ id }) => highlight?.servers.has(id));
  return (
    <div
      ref={root}
      className="cluster-diagram"
      data-density={density}
      data-grouped={groups.length > 0 || undefined}
      data-crowded={servers > MAX_SPARSE_SERVERS || undefined}
      {...pointed.handlers}
    >
      <span ref={ruler} className="cluster-ruler" />
      {hasTitle && <ClusterTitle model={model} width={bounds.width * zoom} />}
      <div className="cluster-scene" translate="no" style={{ fontSize: `${zoom.toFixed(3)}em` }}>
        {layout.groups.map((group) => (
          <div key={group.title} className="cluster-group" style={getBoxStyle(group)} />
        ))}
        <svg viewBox={`0 0 ${bounds.width} ${bounds.height}`} aria-hidden="true">
          <Ground scene={scene} hasTargets={getButtonProps !== undefined} />
          {scene.messages.map((placed) => (
            <MessageArrow key={placed.message.id} {...getMessageProps(placed)} />
          ))}
        </svg>
        {layout.groups.map(({ title, titleBox }) => (
          <div
            key={title}
            className="cluster-note"
            data-kind="group"
            style={getPointStyle(titleBox)}
          >
            <Line parts={[{ text: title, kind: 'strong' }]} />
          </div>
        ))}
        {scene.notes.map(({ kind, lines, box, members, styleIndex, isCrossed }) => (
          <div
            key={`${box.x} ${box.y}`}
            className="cluster-note"
            data-kind={kind}
            {...(members && {
              role: 'note',
              'aria-label': `Of ${formatList(members.map(formatAddress))}`,
            })}
            data-crossed={isCrossed || undefined}
            data-look={getLook(styleIndex)}
            style={getPointStyle(box)}
          >
            {lines.map((parts, i) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: lines are never reordered
              <Line key={i} parts={parts} />
            ))}
          </div>
        ))}
        {scene.servers.map((box, i) => {
          const server = model.servers[i];
          if (!server) return null;
          const target = { kind: 'server', server: server.id } as const;
          const text = scene.discTexts[i];
          const serverProps = {
            server,
            isHighlighted: highlight?.servers.has(server.id) ?? false,
            buttonProps: getButtonProps?.(target),
            reason: pointed.getReason(`server:${server.id}`),
          };
          return text ? (
            <ServerDisc key={server.id} {...serverProps} box={box} text={text}>
              {renderControls?.(target)}
            </ServerDisc>
          ) : (
            <ServerCard
              key={server.id}
              {...serverProps}
              slotLabel={model.slotLabel}
              showsSlot={options.slotLabelPlace === 'cards'}
              isSubject={server.id === model.subject}
              isMuted={pointsAtServers && !serverProps.isHighlighted}
              groupTitle={groups.find(({ members }) => members.includes(i))?.title}
              box={box}
            >
              {renderControls?.(target)}
            </ServerCard>
          );
        })}
        {scene.clients.map((client) => (
          <ClientPill key={client.members[0]?.id} {...client} />
        ))}
        {scene.messages.map((placed) => {
          const { id, state } = placed.message;
          const target = { kind: 'message', id } as const;
          return (
            <MessageLabel key={id} {...getMessageProps(placed)} isOpen={id === highlight?.hovered}>
              {state !== 'dropped' && renderControls?.(target)}
            </MessageLabel>
          );
        })}
      </div>
      {cornerButton && (
        <button
          type="button"
          className={cornerButton.className}
          {...cornerProps}
          onClick={cornerButton.onClick}
        >
          {cornerButton.text}
        </button>
      )}
      {omitted && (
        <p className="cluster-omitted" {...cornerProps}>
          {omitted}
        </p>
      )}
      {options.hasKey && <p className="cluster-key">{formatClusterKey(model, scene)}</p>}
    </div>
  );
}
