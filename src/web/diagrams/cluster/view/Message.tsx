import type { ButtonHTMLAttributes, CSSProperties, DOMAttributes, ReactNode } from 'react';
import type { Point } from '#lib/geometry';
import { ARROWHEAD_LENGTH } from '../layout/drawing.ts';
import { getDirection, toSvgPath } from '../layout/geometry.ts';
import type { PlacedMessage } from '../layout/placeMessages.ts';
import type { MessageModel } from '../types.ts';
import { getPointStyle, Line } from './Line.tsx';
import { DOT_RADIUS, getShaft, getTranslation, isPillOnLine } from './moveMessage.ts';
import './message.css';

interface MessageProps {
  readonly placed: PlacedMessage;
  readonly isHighlighted: boolean;
  /** Whether a dot moves along the arrow even if the message's label is on the arrow. */
  readonly hasDot: boolean;
  /**
   * If given, the message's label is rendered as a button with these props, and its arrow is
   * clickable too.
   */
  readonly buttonProps: ButtonHTMLAttributes<HTMLElement> | undefined;
  /** The tooltip text, which says what happened to the message and why. */
  readonly reason: string | undefined;
}

/**
 * Returns the `data-look` attribute (the colour style) for a message that names or votes for
 * exactly one value. The stylesheet keeps phase 1 messages grey regardless.
 */
function getValueLook({ lines, votedStyleIndex }: MessageModel): number | 'none' | undefined {
  if (votedStyleIndex !== undefined) return votedStyleIndex ?? 'none';
  const [value, ...others] = lines.flat().filter(({ kind }) => kind === 'value');
  return value && others.length === 0 ? (value.styleIndex ?? 'none') : undefined;
}

const CROSS = 'M-.38 -.38L.38 .38M-.38 .38L.38 -.38';

function getHeadPath({ path }: PlacedMessage, length: number): string {
  const tip = path.at(-1) as Point;
  const { x: dx, y: dy } = getDirection(path.at(-2) as Point, tip);
  const getCorner = (aside: number): Point => ({
    x: tip.x - (dx + dy * aside) * length,
    y: tip.y - (dy - dx * aside) * length,
  });
  return `${toSvgPath([tip, getCorner(0.45), getCorner(-0.45)])}Z`;
}

/** The arrow from sender to receiver. It is solid as far as the message has got, and dotted ahead. */
export function MessageArrow({ placed, isHighlighted, hasDot, buttonProps, reason }: MessageProps) {
  const { message, path, visibleLines, isBlocked } = placed;
  const { id, state } = message;
  const { onClick, onPointerEnter, onPointerLeave } = buttonProps ?? {};
  const pointerProps = { onClick, onPointerEnter, onPointerLeave } as DOMAttributes<Element>;
  const isPale = message.isMinor || message.isFaint;
  const reach = state === 'delivered' || isBlocked ? 1 : placed.rest;
  const position = getTranslation(placed, reach);
  const needsMark = isBlocked || !isPillOnLine(placed);
  const isPending = state === 'in-flight' || state === 'held';
  return (
    <g
      className="cluster-arrow"
      data-category={message.category}
      data-look={getValueLook(message)}
      data-state={message.state}
      data-faint={message.isFaint || undefined}
      data-cited={message.isCited || undefined}
      data-minor={message.isMinor || undefined}
      data-highlighted={isHighlighted || undefined}
      data-unlabelled={visibleLines === 0 || undefined}
    >
      {reach < 1 && <path className="cluster-ahead" d={getShaft(placed, 1)} />}
      <path data-trail={id} d={getShaft(placed, reach)} />
      {!isBlocked && (
        <path
          className="cluster-head"
          d={getHeadPath(placed, ARROWHEAD_LENGTH * (isPale ? 0.75 : 1))}
        />
      )}
      {state === 'dropped' && needsMark && (
        <path className="cluster-cross" d={CROSS} transform={position} />
      )}
      {isPending && (hasDot || needsMark) && (
        <circle r={DOT_RADIUS * (isPale ? 0.6 : 1)} data-dot={id} transform={position} />
      )}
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
  /** Whether to show every line of the label, even if that covers other elements. */
  readonly isOpen: boolean;
  readonly children: ReactNode;
}

/**
 * Renders a message's label. If the label had no space or would repeat a nearby label, it appears
 * only on hover or focus.
 */
export function MessageLabel(props: MessageLabelProps) {
  const { placed, isHighlighted, isOpen, buttonProps, children } = props;
  const { message, label, lines, visibleLines } = placed;
  const Element = buttonProps ? 'button' : 'div';
  const words = message.lines.flatMap((line) => line.map(({ text }) => text)).join(' ');
  return (
    <div
      className="cluster-label"
      data-label={message.id}
      data-menu={`message:${message.id}`}
      data-reason={props.reason}
      data-collapsed={visibleLines === 0 || undefined}
      data-shortened={visibleLines < lines.length || undefined}
      data-open={(isOpen && visibleLines < lines.length) || undefined}
      style={{ ...getPointStyle(label), '--handle-size': `${label.width}em` } as CSSProperties}
    >
      <Element
        {...(buttonProps ? { type: 'button', ...buttonProps } : { role: 'img' })}
        className="cluster-message"
        aria-label={message.accessibleName}
        aria-description={message.state === 'in-flight' ? `${words}. in flight` : words}
        data-category={message.category}
        data-look={getValueLook(message)}
        data-state={message.state}
        data-faint={message.isFaint || undefined}
        data-cited={message.isCited || undefined}
        data-plain={placed.isPlain}
        data-light={isHighlighted ? 'lit' : undefined}
      >
        {lines.map((parts, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: lines are never reordered
          <Line key={i} parts={parts} />
        ))}
      </Element>
      {children}
    </div>
  );
}
