import { type MouseEvent, type ReactNode, useLayoutEffect, useMemo } from 'react';
import { type StoreApi, useStore } from 'zustand';
import { clamp } from '../../../lib/geometry';
import { isJsonEqual } from '../../../lib/json';
import { usePressOutside } from '../../usePressOutside';
import { getTextWidth } from '../textWidth';
import { getTargetKey, getTargetPoint, type Pointer, type TimelineTarget } from './findTarget';
import type { Aim, Plot, TimelinePointerProps } from './useTimelinePointer';
import '../../clickLabel.css';

/** In em. */
const LABEL_ROOM = { above: 2.6, beside: 1 };
const CARD = { maxWidth: 25, padding: 1.8, height: 7 };

interface PointerLabelProps {
  findTargetAt(at: Pointer): TimelineTarget | null;
  activate(target: TimelineTarget, event: MouseEvent): void;
  onCancel(): void;
  readonly aim: StoreApi<Aim>;
  readonly plot: Plot;
  resolve(aim: Aim): TimelineTarget | null;
  readonly getAction: TimelinePointerProps['getAction'];
  readonly getReason: TimelinePointerProps['getReason'];
}

/** The only part that renders while the pointer moves. */
export function PointerLabel(props: PointerLabelProps): ReactNode {
  const { aim, plot, resolve, findTargetAt, getAction } = props;
  const { layout, svg, fontSize, nameWidth, plotWidth } = plot;
  const shown = useStore(aim);
  const target = resolve(shown);
  const action = target && getAction?.(target);
  const key = target && getTargetKey(target);
  // biome-ignore lint/correctness/useExhaustiveDependencies: finding a reason replays an event, so it is not repeated while the pointer moves along one target
  const reason = useMemo(() => target && props.getReason?.(target), [key, props.getReason]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new layout gives the elements to other arrows
  useLayoutEffect(() => {
    const parts =
      key === null ? [] : [...(svg.current?.querySelectorAll(`[data-target="${key}"]`) ?? [])];
    for (const part of parts) part.toggleAttribute('data-pointed', true);
    return () => {
      for (const part of parts) part.removeAttribute('data-pointed');
    };
  }, [svg, key, layout]);
  usePressOutside('.timeline > svg, .timeline-pointer', shown?.by === 'tap', props.onCancel);
  if (!shown || !target || !(action || reason)) return null;
  // A tapped message takes its label along when the picture changes.
  const isUnderPointer =
    shown.by === 'mouse' || (shown.by === 'tap' && isJsonEqual(findTargetAt(shown.at), target));
  const at = isUnderPointer ? shown.at : getTargetPoint(layout, target);
  if (!at) return null;
  const isAnnounced = shown.by === 'keyboard' && target.kind === 'lane';
  const halfWidth = getTextWidth(action?.label ?? '') / 2 + LABEL_ROOM.beside;
  const y = target.kind === 'lane' ? layout.lanes.yOf(target.lane) : at.y;
  const label =
    action &&
    (shown.by === 'tap' ? (
      <button
        type="button"
        className="click-label"
        onClick={(event) => props.activate(target, event)}
      >
        {action.label}
      </button>
    ) : (
      <span className="click-label" role={isAnnounced ? 'alert' : undefined}>
        {action.label}
        {isAnnounced && <span className="visually-hidden">, after event {target.step}</span>}
      </span>
    ));
  const x = at.x + nameWidth;
  const wholeWidth = nameWidth + plotWidth;
  const cardWidth = Math.min(CARD.maxWidth, getTextWidth(reason ?? '') + CARD.padding, wholeWidth);
  const cardLeft = clamp(x - cardWidth / 2, 0, wholeWidth - cardWidth) - x;
  const neededAbove = reason ? Math.min(CARD.height, layout.lanes.bottom / 2) : LABEL_ROOM.above;
  return (
    <span
      className="timeline-pointer"
      data-kind={target.kind}
      data-below={y < neededAbove || undefined}
      data-at-start={x < halfWidth || undefined}
      data-at-end={at.x > plotWidth - halfWidth || undefined}
      style={{ fontSize, translate: `${x}em ${y}em` }}
    >
      {reason ? (
        <span
          key={key}
          className="reason-card"
          style={{ left: `${cardLeft}em`, width: `${cardWidth}em` }}
        >
          <span className="timeline-reason">{reason}</span>
          {label}
        </span>
      ) : (
        label
      )}
    </span>
  );
}
