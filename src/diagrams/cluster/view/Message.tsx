import type { ButtonHTMLAttributes, DOMAttributes, ReactNode } from 'react';
import type { Point } from '../../../lib/geometry';
import { MessageIcon } from '../../../ui/MessageIcon';
import {
  type CenteredBox,
  centeredBoxesOverlap,
  distance,
  getDirection,
  getPointOnPath,
  toSvgPath,
} from '../layout/geometry';
import type { PlacedMessage } from '../layout/placeMessages';
import { ARROWHEAD_LENGTH } from '../layout/routeArrow';
import type { MessageModel } from '../types';
import { getPointStyle, Line } from './Line';

interface MessageProps {
  readonly placed: PlacedMessage;
  readonly isHighlighted: boolean;
  /** A dot travels along the arrow. */
  readonly hasDot: boolean;
  /** Makes the label a button, and the arrow clickable. */
  readonly buttonProps: ButtonHTMLAttributes<HTMLElement> | undefined;
  /** What pointing at it says. */
  readonly reason: string | undefined;
}

/** A message that names one value has that value's colour. The stylesheet keeps phase 1 grey. */
function getValueLook({ lines, votedStyleIndex }: MessageModel): number | 'none' | undefined {
  if (votedStyleIndex !== undefined) return votedStyleIndex ?? 'none';
  const [value, ...others] = lines.flat().filter(({ kind }) => kind === 'value');
  return value && others.length === 0 ? (value.styleIndex ?? 'none') : undefined;
}

/** The arrow from sender to receiver. That of a dropped message ends in a cross instead. */
export function MessageArrow({
  placed: { message, path, visibleLines },
  isHighlighted,
  hasDot,
  buttonProps,
  reason,
}: MessageProps) {
  const { onClick, onPointerEnter, onPointerLeave } = buttonProps ?? {};
  const pointerProps = { onClick, onPointerEnter, onPointerLeave } as DOMAttributes<Element>;
  const tip = path.at(-1) as Point;
  const length = ARROWHEAD_LENGTH * (message.isMinor ? 0.6 : 1);
  const shaft = path.slice(
    0,
    Math.max(1, path.findLastIndex((p) => distance(p, tip) > length) + 1),
  );
  const { x: dx, y: dy } = getDirection(shaft.at(-1) as Point, tip);
  const offset = (back: number, aside: number) => ({
    x: tip.x - (dx * back + dy * aside) * length,
    y: tip.y - (dy * back - dx * aside) * length,
  });
  const isDropped = message.state === 'dropped';
  return (
    <g
      className="cluster-arrow"
      data-category={message.category}
      data-look={getValueLook(message)}
      data-state={message.state}
      data-faint={message.isFaint || undefined}
      data-minor={message.isMinor || undefined}
      data-highlighted={isHighlighted || undefined}
      data-unlabelled={visibleLines === 0 || undefined}
    >
      <path d={toSvgPath([...shaft, offset(0.9, 0)])} />
      {isDropped ? (
        <path
          className="cluster-cross"
          d={
            toSvgPath([offset(0.2, 0.4), offset(1, -0.4)]) +
            toSvgPath([offset(0.2, -0.4), offset(1, 0.4)])
          }
        />
      ) : (
        <path
          className="cluster-head"
          d={`${toSvgPath([tip, offset(1, 0.42), offset(1, -0.42)])}Z`}
        />
      )}
      {hasDot && !isDropped && <circle r={message.isMinor ? 0.2 : 0.36} data-dot={message.id} />}
      {onClick && !message.isMinor && (
        <path
          className="cluster-arrow-target"
          data-menu={`message:${message.id}`}
          data-reason={reason}
          d={toSvgPath(path)}
          {...pointerProps}
        />
      )}
    </g>
  );
}

interface MessageLabelProps extends MessageProps {
  /** Shows every line, whatever that covers. */
  readonly isOpen: boolean;
  readonly children: ReactNode;
}

/** Without room, or if it would repeat a neighbour, the label shows only on hover or focus. */
export function MessageLabel(props: MessageLabelProps) {
  const { placed, isHighlighted, isOpen, hasDot, buttonProps, children } = props;
  const { message, label, visibleLines, isRepeat } = placed;
  const Element = buttonProps ? 'button' : 'div';
  return (
    <div
      className="cluster-label"
      data-label={message.id}
      data-menu={`message:${message.id}`}
      data-reason={props.reason}
      data-collapsed={visibleLines === 0 || undefined}
      data-shortened={visibleLines < message.lines.length || undefined}
      data-open={(isOpen && visibleLines < message.lines.length) || undefined}
      style={getPointStyle(label)}
    >
      <Element
        {...(buttonProps ? { type: 'button', ...buttonProps } : { role: 'img' })}
        className="cluster-message"
        aria-label={message.accessibleName}
        aria-description={message.lines.flatMap((line) => line.map(({ text }) => text)).join(' ')}
        data-category={message.category}
        data-look={getValueLook(message)}
        data-state={message.state}
        data-faint={message.isFaint || undefined}
        data-light={isHighlighted ? 'lit' : undefined}
      >
        {visibleLines === 0 && (isRepeat ? !hasDot : !message.isFaint) && (
          <svg viewBox="-8 -8 16 16" aria-hidden="true">
            {isRepeat ? <circle r={4} /> : <MessageIcon sign={message.category} />}
          </svg>
        )}
        {message.lines.map((parts, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: lines are never reordered
          <Line key={i} parts={parts} />
        ))}
      </Element>
      {children}
    </div>
  );
}

/** The share of its way, at either end, over which a label fades. */
const FADE = 0.3;
const TRAVEL_STEP = 0.02;

/** The label's box when it has moved along its arrow to `t`. */
function getLabelAt({ path, label, rest }: PlacedMessage, t: number): CenteredBox {
  const [from, to] = [getPointOnPath(path, rest), getPointOnPath(path, t)];
  return { ...label, x: label.x + to.x - from.x, y: label.y + to.y - from.y };
}

/** How far along its arrow, towards the end 0 or 1, a label gets before it touches a card. */
function getTravelLimit(placed: PlacedMessage, end: number): number {
  const step = (end === 1 ? 1 : -1) * TRAVEL_STEP;
  const isFree = (t: number) =>
    t > 0 && t < 1 && !placed.ends.some((box) => centeredBoxesOverlap(getLabelAt(placed, t), box));
  let limit = placed.rest;
  while (isFree(limit + step)) limit += step;
  return limit;
}

/** Moves a message's dot or label along its arrow, without rendering. A label stays off the cards. */
export function moveMessage(element: Element, placed: PlacedMessage, to: number) {
  const { path, label, rest } = placed;
  if (!(element instanceof HTMLElement)) {
    const { x, y } = getPointOnPath(path, to);
    element.setAttribute('transform', `translate(${x.toFixed(2)} ${y.toFixed(2)})`);
  } else if (to === rest) {
    Object.assign(element.style, { translate: '', opacity: '' });
  } else {
    const end = to > rest ? 1 : 0;
    const share = (to - rest) / (end - rest);
    const { x, y } = getLabelAt(placed, rest + share * (getTravelLimit(placed, end) - rest));
    element.style.translate = `${x - label.x}em ${y - label.y}em`;
    element.style.opacity = String(Math.min(1, (1 - share) / FADE));
  }
}
