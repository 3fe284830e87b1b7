import { TriangleAlert } from 'lucide-react';
import { type ButtonHTMLAttributes, type ReactNode, useLayoutEffect, useMemo } from 'react';
import { clamp } from '../../../lib/geometry';
import { VIOLATION_TITLES } from '../../../protocol-api/properties/property';
import { useElementSize } from '../../../ui/useElementSize';
import { toSvgPath } from '../layout/geometry';
import { layoutDiscs } from '../layout/layoutDiscs';
import { layoutNodes } from '../layout/layoutNodes';
import { getVisibleClients, layoutScene } from '../layout/layoutScene';
import type { PlacedMessage } from '../layout/placeMessages';
import type {
  ClusterHighlight,
  ClusterModel,
  ClusterTarget,
  Density,
  MessageMotion,
} from '../types';
import { getBoxStyle, getPointStyle, Line } from './Line';
import { MessageArrow, MessageLabel, moveMessage } from './Message';
import { ServerCard, TimerMark } from './ServerCard';
import { ServerDisc } from './ServerDisc';
import { usePointedReason } from './usePointedReason';
import './clusterDiagram.css';

interface ClusterDiagramProps {
  readonly model: ClusterModel;
  readonly density: Density;
  /** Draws each server as a disc with one line instead of a card. Groups of roles keep their cards. */
  readonly prefersDiscs?: boolean;
  readonly highlight?: ClusterHighlight | null;
  readonly motion?: MessageMotion;
  /** If given, servers and messages are buttons with these props. */
  getButtonProps?(target: ClusterTarget): ButtonHTMLAttributes<HTMLElement>;
  /** One sentence on what happened to a message or what a server holds, and why. */
  readonly getReason?: ((target: ClusterTarget) => string | null) | undefined;
  /** Controls that are laid over a server or message. */
  renderControls?(target: ClusterTarget): ReactNode;
}

/** The width of `.cluster-ruler` in em. */
const RULER_WIDTH = 10;
/** Used while the diagram has no size, such as in a hidden tab. */
const DEFAULT_SIZE = { width: 44, height: 28 };

const getLook = (styleIndex: number | null | undefined) =>
  styleIndex === null ? 'none' : styleIndex;

/** Servers, clients and the messages between them. Fills its positioned parent. */
export function ClusterDiagram(props: ClusterDiagramProps) {
  const { model, density, highlight, motion, getButtonProps, renderControls } = props;
  const [root, size] = useElementSize<HTMLDivElement>();
  const [ruler, rulerSize] = useElementSize<HTMLSpanElement>();
  const em = clamp(rulerSize.width / RULER_WIDTH, 1, 100);
  const [servers, clients] = [model.servers.length, model.clients.length];
  const { cardLines, groups } = model;
  const hasDiscs = props.prefersDiscs === true && groups.length === 0;
  const layout = useMemo(() => {
    const measured = { width: size.width / em, height: size.height / em };
    const isMeasured = measured.width > 0 && measured.height > 0;
    const area = isMeasured ? measured : DEFAULT_SIZE;
    const counts = { servers, clients, cardLines, groups };
    return hasDiscs ? layoutDiscs(area, counts) : layoutNodes(area, counts, density);
  }, [size, em, servers, clients, cardLines, groups, density, hasDiscs]);
  const scene = useMemo(
    () => layoutScene(model, layout, density === 'presentation'),
    [model, layout, density],
  );

  const pointed = usePointedReason(props.getReason);

  useLayoutEffect(() => {
    if (!motion) return;
    const moving = scene.messages.flatMap((placed) => {
      const element = root.current?.querySelector(`[data-${motion.moves}="${placed.message.id}"]`);
      return element ? [{ element, placed }] : [];
    });
    const draw = () => {
      for (const { element, placed } of moving)
        moveMessage(element, placed, motion.getProgress(placed.message.id, placed.rest));
    };
    draw();
    return motion.subscribe(draw);
  }, [motion, scene, root]);

  function getMessageProps(placed: PlacedMessage) {
    const { id, state } = placed.message;
    return {
      placed,
      isHighlighted: highlight?.messages.has(id) ?? false,
      hasDot: motion?.moves === 'dot',
      reason: pointed.getReason(`message:${id}`),
      buttonProps: state === 'dropped' ? undefined : getButtonProps?.({ kind: 'message', id }),
    };
  }

  const { bounds, zoom } = layout;
  return (
    <div
      ref={root}
      className="cluster-diagram"
      data-density={density}
      data-discs={hasDiscs || undefined}
      translate="no"
      {...pointed.handlers}
    >
      <span ref={ruler} className="cluster-ruler" />
      <div className="cluster-scene" style={{ fontSize: `${zoom.toFixed(3)}em` }}>
        {layout.groups.map((group) => (
          <div key={group.title} className="cluster-group" style={getBoxStyle(group)} />
        ))}
        <svg viewBox={`0 0 ${bounds.width} ${bounds.height}`} aria-hidden="true">
          {/* The tints come last and are translucent, so that they show where quorums overlap. */}
          {[['edge', 'fill'], ['tint']].flatMap((layers) =>
            scene.quorums.flatMap(({ path, styleIndex }, i) =>
              layers.map((layer) => (
                <path
                  key={layer + path}
                  className="cluster-quorum"
                  data-layer={layer}
                  data-alternate={i % 2 === 1 || undefined}
                  data-look={getLook(styleIndex)}
                  d={path}
                />
              )),
            ),
          )}
          {scene.partition && <path className="cluster-partition" d={toSvgPath(scene.partition)} />}
          {scene.links.map(({ ends, path, isCut }) => (
            <g key={ends.join()} className="cluster-link" data-menu={`link:${ends.join('-')}`}>
              <path d={toSvgPath(path)} data-cut={isCut} />
              {getButtonProps && <path d={toSvgPath(path)} className="cluster-link-target" />}
            </g>
          ))}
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
        {scene.notes.map(({ kind, lines, box, styleIndex }) => (
          <div
            key={`${box.x} ${box.y}`}
            className="cluster-note"
            data-kind={kind}
            data-look={getLook(styleIndex)}
            style={getPointStyle(box)}
          >
            {lines.map((parts, i) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: lines are never reordered
              <Line key={i} parts={parts} />
            ))}
          </div>
        ))}
        {layout.servers.map((box, i) => {
          const server = model.servers[i];
          if (!server) return null;
          const target = { kind: 'server', server: server.id } as const;
          const lineBox = layout.lines?.[i];
          const serverProps = {
            server,
            isHighlighted: highlight?.servers.has(server.id) ?? false,
            buttonProps: getButtonProps?.(target),
            reason: pointed.getReason(`server:${server.id}`),
          };
          return lineBox ? (
            <ServerDisc
              key={server.id}
              {...serverProps}
              box={box}
              lineBox={lineBox}
              isOnLeft={Math.round(box.x - bounds.width / 2) < 0}
            >
              {renderControls?.(target)}
            </ServerDisc>
          ) : (
            <ServerCard
              key={server.id}
              {...serverProps}
              slotLabel={model.slotLabel}
              showsSlot={density === 'presentation'}
              groupTitle={groups.find(({ members }) => members.includes(i))?.title}
              box={box}
            >
              {renderControls?.(target)}
            </ServerCard>
          );
        })}
        {getVisibleClients(model, layout).map(({ first, last, ...box }) => (
          <div key={first} className="cluster-client" style={getBoxStyle(box)}>
            {[...new Set([first, last])].map((i) => model.clients[i]?.name).join('–')}
            {model.clients.slice(first, last + 1).some((one) => one.hasTimedOut) && <TimerMark />}
          </div>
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
        {scene.violation && model.violation && (
          <div
            className="cluster-violation"
            data-kind={model.violation.kind}
            data-title-only={scene.violation.detail === null || undefined}
            style={getBoxStyle(scene.violation.box)}
          >
            <div style={{ fontSize: `${scene.violation.scale}em` }}>
              <b>
                <TriangleAlert aria-hidden /> {VIOLATION_TITLES[model.violation.kind]}
              </b>
              {scene.violation.detail}
            </div>
          </div>
        )}
      </div>
    </div>
  );
}
