import type {
  FocusEvent,
  KeyboardEvent,
  MouseEvent,
  PointerEvent,
  ReactNode,
  RefObject,
} from 'react';
import { useLayoutEffect, useRef, useState } from 'react';
import type { StoreApi } from 'zustand';
import { createStore, useStore } from 'zustand';
import type { Point } from '../../../lib/geometry';
import { isTouch } from '../../isTouch';
import { useWindowKeys } from '../../useWindowKeys';
import type { Pointer, TimelineTarget } from './findTarget';
import { findTarget, getTargetPoint } from './findTarget';
import type { TimelineLayout } from './layout';
import { getMoments } from './window';
import '../../clickLabel.css';

/** What a click will do, and the label that says so beforehand. */
export interface TimelineAction {
  readonly label: string;
  perform(): void;
}

export interface TimelinePointerProps {
  getAction?(target: TimelineTarget): TimelineAction | null;
  /** A click on an arrow that has no action, or with Shift. */
  onArrowSelect?(id: number): void;
  /** Likewise on a note or marker, with Shift on a lane, or with null on the background. */
  onStepClick?(step: number | null): void;
  onStepDoubleClick?(step: number): void;
  /** The target under the pointer or the keyboard's focus. It is reported before a menu opens. */
  onPoint?(target: TimelineTarget | null): void;
  /** The arrow keys have reached the first or last arrow or moment in view. */
  onLeaveView?(direction: -1 | 1): void;
}

interface Plot {
  readonly layout: TimelineLayout;
  readonly svg: RefObject<SVGSVGElement | null>;
  /** The size of an em in px, and the widths of the names and of the plot in em. */
  readonly fontSize: number;
  readonly nameWidth: number;
  readonly plotWidth: number;
  /** In the order in which the keyboard reaches them. */
  readonly clickableIds: readonly number[];
}

/** The pointer is kept rather than its target, because the picture may change beneath it. */
type Aim = Pointer | TimelineTarget | null;

/** In em. */
const REACH = { mouse: 0.45, touch: 0.9 };
const LABEL_ROOM = { above: 2.6, beside: 4.5 };
/** A longer movement, in px, is a drag. */
const MAX_CLICK_DISTANCE = 5;

function findData(target: EventTarget | null, name: 'arrow' | 'step' | 'lane'): number | null {
  const element = target instanceof Element ? target.closest(`[data-${name}]`) : null;
  return element ? Number(element.getAttribute(`data-${name}`)) : null;
}

/** The arrow, the step of the note or marker, or the lane's name that an event happened on. */
export const findArrowId = (target: EventTarget | null): number | null => findData(target, 'arrow');
export const findStep = (target: EventTarget | null): number | null => findData(target, 'step');
export const findLane = (target: EventTarget | null): number | null => findData(target, 'lane');

/**
 * Pointing, clicking and the keyboard on a timeline. A click acts only on what has been pointed at,
 * so the first tap of a finger shows the label and the second acts.
 */
export function useTimelinePointer(props: TimelinePointerProps, plot: Plot) {
  const { layout, svg, fontSize, nameWidth, clickableIds } = plot;
  const [aim] = useState(() => createStore<Aim>(() => null));
  const press = useRef({ x: 0, y: 0, isTouch: false });

  const resolve = (one: Aim): TimelineTarget | null =>
    !one || 'kind' in one ? one : findTarget(layout, one, (id) => clickableIds.includes(id));

  function point(next: Aim): void {
    aim.setState(next, true);
    props.onPoint?.(resolve(next));
  }

  function toPointer({ clientX, clientY }: MouseEvent, isByTouch: boolean): Pointer {
    const { left = 0, top = 0 } = svg.current?.getBoundingClientRect() ?? {};
    const reach = REACH[isByTouch ? 'touch' : 'mouse'];
    return { x: (clientX - left) / fontSize - nameWidth, y: (clientY - top) / fontSize, reach };
  }

  const isDrag = ({ clientX, clientY }: MouseEvent): boolean =>
    Math.hypot(clientX - press.current.x, clientY - press.current.y) > MAX_CLICK_DISTANCE;

  function activate(target: TimelineTarget | null, event: MouseEvent | KeyboardEvent): void {
    const action = target && !event.shiftKey && props.getAction?.(target);
    if (action) {
      point(null);
      // A clicker's next key would draw a focus ring around what the mouse has focused.
      const focused = document.activeElement as HTMLElement | null;
      if (event.detail > 0) focused?.blur();
      action.perform();
    } else if (target?.kind === 'arrow') props.onArrowSelect?.(target.id);
    else
      props.onStepClick?.(
        findStep(event.target) ?? (event.shiftKey ? (target?.step ?? null) : null),
      );
  }

  function onClick(event: MouseEvent): void {
    // A screen reader's click has no position.
    const id = event.detail === 0 ? findArrowId(event.target) : null;
    if (id !== null) activate({ kind: 'arrow', id }, event);
    else if (press.current.isTouch || !isDrag(event)) clickAtPointer(event);
  }

  function clickAtPointer(event: MouseEvent): void {
    const pointer = toPointer(event, press.current.isTouch);
    const [shown, target] = [aim.getState(), resolve(pointer)];
    const isShown =
      shown &&
      'x' in shown &&
      Math.hypot(shown.x - pointer.x, shown.y - pointer.y) < 2 * pointer.reach;
    if (isShown) activate(resolve(shown), event);
    else if (target && !event.shiftKey && props.getAction?.(target)) point(pointer);
    else {
      point(null);
      activate(target, event);
    }
  }

  function onDoubleClick(event: MouseEvent): void {
    const pointer = toPointer(event, false);
    const target = resolve(pointer);
    const step = findStep(event.target) ?? layout.findStepAt(pointer.x);
    if (step !== null && target?.kind !== 'arrow') props.onStepDoubleClick?.(step);
  }

  /** Up and down go to the earlier and the later arrow or, from a lane's name, moment. */
  function move(from: EventTarget, direction: -1 | 1): boolean {
    const [id, lane, shown] = [findArrowId(from), findLane(from), aim.getState()];
    if (id !== null) {
      const next = clickableIds[clickableIds.indexOf(id) + direction];
      if (next === undefined) props.onLeaveView?.(direction);
      else svg.current?.querySelector<SVGElement>(`[data-arrow="${next}"][role]`)?.focus();
      return true;
    }
    const { model } = layout;
    if (lane === null || !props.getAction?.({ kind: 'lane', lane, step: model.currentStep }))
      return false;
    const steps = [model.firstStep - 1, ...getMoments(model).map(({ step }) => step)].filter(
      (step) => Number.isInteger(step) && step < model.currentStep,
    );
    const at = shown && 'step' in shown ? steps.indexOf(shown.step) : steps.length;
    const step = steps[Math.max(0, at + direction)];
    point(step === undefined ? null : { kind: 'lane', lane, step });
    return true;
  }

  function onKeyDown(event: KeyboardEvent): void {
    const { key, target, ctrlKey, metaKey } = event;
    const [id, shown] = [findArrowId(target), aim.getState()];
    const focused =
      id !== null ? { kind: 'arrow' as const, id } : shown && 'step' in shown && shown;
    // The key may open the menu.
    if (id !== null) props.onPoint?.({ kind: 'arrow', id });
    if (ctrlKey || metaKey) return;
    if (key === 'Enter' && focused) activate(focused, event);
    else if (!/^Arrow(Up|Down)$/.test(key) || !move(target, key === 'ArrowUp' ? -1 : 1)) return;
    event.preventDefault();
    event.stopPropagation();
  }

  // After a key has changed the picture, something else may be under a pointer that rests.
  useWindowKeys(() => 'x' in (aim.getState() ?? {}) && aim.setState(null, true), { capture: true });

  return {
    label: <PointerLabel {...{ aim, plot, resolve }} getAction={props.getAction} />,
    containerProps: {
      onKeyDown,
      onFocus({ target }: FocusEvent<Element>): void {
        const id = findArrowId(target);
        if (id !== null && target.matches(':focus-visible')) point({ kind: 'arrow', id });
      },
      onBlur: () => 'kind' in (aim.getState() ?? {}) && point(null),
    },
    svgProps: {
      onClick,
      onDoubleClick,
      onPointerDown(event: PointerEvent): void {
        press.current = { x: event.clientX, y: event.clientY, isTouch: isTouch(event) };
        props.onPoint?.(resolve(toPointer(event, isTouch(event))));
      },
      onPointerMove(event: PointerEvent): void {
        if (!isTouch(event)) point(event.buttons && isDrag(event) ? null : toPointer(event, false));
      },
      onPointerLeave: (event: PointerEvent) => isTouch(event) || point(null),
    },
  };
}

interface PointerLabelProps {
  readonly aim: StoreApi<Aim>;
  readonly plot: Plot;
  resolve(aim: Aim): TimelineTarget | null;
  readonly getAction: TimelinePointerProps['getAction'];
}

/** The only part that renders while the pointer moves. */
function PointerLabel({ aim, plot, resolve, getAction }: PointerLabelProps): ReactNode {
  const { layout, svg, fontSize, nameWidth, plotWidth } = plot;
  const shown = useStore(aim);
  const target = resolve(shown);
  const action = target && getAction?.(target);
  const id = target?.kind === 'arrow' ? target.id : null;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new layout gives the elements to other arrows
  useLayoutEffect(() => {
    const parts =
      id === null ? [] : [...(svg.current?.querySelectorAll(`[data-arrow="${id}"]`) ?? [])];
    for (const part of parts) part.toggleAttribute('data-pointed', true);
    return () => {
      for (const part of parts) part.removeAttribute('data-pointed');
    };
  }, [svg, id, layout]);
  const at: Point | null = shown && ('x' in shown ? shown : getTargetPoint(layout, shown));
  if (!target || !action || !at) return null;
  const y = target.kind === 'lane' ? layout.lanes.yOf(target.lane) : at.y;
  return (
    <span
      className="timeline-pointer"
      data-kind={target.kind}
      data-below={y < LABEL_ROOM.above || undefined}
      data-at-end={at.x > plotWidth - LABEL_ROOM.beside || undefined}
      style={{ fontSize, translate: `${at.x + nameWidth}em ${y}em` }}
    >
      <span className="click-label" role={shown && 'step' in shown ? 'alert' : undefined}>
        {action.label}
        {shown && 'step' in shown && (
          <span className="visually-hidden">, after event {shown.step}</span>
        )}
      </span>
    </span>
  );
}
