import { pairs, sum } from 'd3-array';
import { type CSSProperties, type RefCallback, useEffect, useRef } from 'react';
import { clamp } from '../../../lib/geometry';
import type { ToPixels } from './LabelText';
import type { LabelRequest } from './labelRequests';
import type { TimelineLayout } from './layout';
import { getText } from './model';
import type { PlacedArrow, PlacedLabel } from './placement';

export type RevealStop = readonly [progress: number, step: number];

/** Goes from 0 to 1. */
export interface RevealProgress {
  get(): number;
  subscribe(listener: () => void): () => void;
}

type Sweep = readonly (readonly [progress: number, position: number])[];

interface MarkProps {
  readonly style?: CSSProperties | undefined;
  /** The positions of the edge between which the mark changes. */
  readonly 'data-extent': string;
  /** The label was there before, so it slides with the arrows instead of waiting for them. */
  readonly 'data-kept'?: boolean | undefined;
}

/** The styles with which timeline.css animates the way from the previous layout to this one. */
export interface Reveal {
  readonly groupProps: {
    readonly 'data-revealing': 'moved' | 'still';
    readonly ref: RefCallback<SVGGElement>;
  };
  /** The messages that were in flight. They stay dotted until the sweep has filled them in. */
  readonly trails: readonly PlacedArrow[];
  getArrowProps(placed: PlacedArrow): MarkProps;
  getLabelProps(label: PlacedLabel): MarkProps;
  /** @param x where the column begins, in em */
  getColumnProps(firstStep: number, x: number): MarkProps;
}

/** An arrow that is nearer than this to its old place, in em, has not moved. */
const TOLERANCE = 0.3;
/** The share of the way in which arrows slide to their new places. */
const ENTER_SHARE = 1 / 6;
/** How far a tip or a cross may reach beyond its arrow's ends, in em. */
const TIP_ROOM = 1.5;
/** A label fades in while the edge moves this far, in px. timeline.css has the same number. */
const LABEL_FADE = 8;

/**
 * Uncovers the steps after `after` from left to right, as `progress` goes to 1.
 * @returns null at rest, when there is no such step
 */
export function useReveal(
  layout: TimelineLayout,
  width: number,
  px: ToPixels,
  after: number | undefined,
  progress: RevealProgress | undefined,
  stops: readonly RevealStop[] = [],
): Reveal | null {
  const settled = useRef(layout);
  useEffect(() => {
    if (after === undefined) settled.current = layout;
  }, [layout, after]);
  if (after === undefined || !progress) return null;

  const before = new Map(settled.current.arrows.map((placed) => [placed.arrow.id, placed]));
  const hasMoved =
    settled.current.model.firstStep !== layout.model.firstStep ||
    layout.arrows.some(
      ({ arrow, x1 }) => Math.abs((before.get(arrow.id)?.x1 ?? x1) - x1) > TOLERANCE,
    );
  const edge = layout.getEdgeAfter(after);
  const places: Sweep = [
    [0, px(edge)],
    ...stops.map(([at, step]) => [at, px(layout.getEdgeAfter(step))] as const),
    [1, px(width + 2)],
  ];
  // The edge does not stand still for steps of which nothing is drawn.
  const sweep = places.filter(([, position], i) => position !== places[i - 1]?.[1]);
  function fadeInAt(x: number): MarkProps {
    const at = px(Math.max(edge, x));
    return {
      'data-extent': `${at} ${at + LABEL_FADE}`,
      style: { '--reveal-at': at } as CSSProperties,
    };
  }
  return {
    groupProps: {
      'data-revealing': hasMoved ? 'moved' : 'still',
      // A new function, so that each render starts over with the marks that it has drawn.
      ref: (plot) => (plot ? animate(plot, sweep, hasMoved, progress) : undefined),
    },
    trails: layout.arrows.filter(({ arrow }) => before.get(arrow.id)?.arrow.status === 'pending'),
    // Both ends stay on their lanes, so a shear takes an arrow back to where it was.
    getArrowProps({ arrow, x1, y1, x2, y2 }) {
      const extent = { 'data-extent': `${px(x1 - TIP_ROOM)} ${px(x2 + TIP_ROOM)}` };
      const old = before.get(arrow.id);
      if (!old) return extent;
      const skew = y1 === y2 ? 0 : (old.x2 - x2 - (old.x1 - x1)) / (y2 - y1);
      const style = { '--skew': skew.toFixed(3), '--shift': px(old.x1 - x1 - skew * y1) };
      return { ...extent, style: style as CSSProperties };
    },
    getLabelProps({ request, box }) {
      const { kind, arrow, wait, step } = request;
      // A message is named while it travels, and a timer while it runs. All else waits for its event.
      const isRunning = wait?.status === 'running';
      const start = kind === 'arrow' && arrow ? arrow.sent.step : isRunning ? wait.from.step : step;
      if (start <= after) {
        const old = settled.current.labels.find((other) => isSameLabel(other.request, request));
        const style = old && { '--shift': px(old.box.x - box.x), '--drop': px(old.box.y - box.y) };
        return { 'data-extent': '0 0', 'data-kept': old && true, style: style as CSSProperties };
      }
      return fadeInAt(layout.xOf(start));
    },
    getColumnProps: (firstStep, x) => (firstStep <= after ? { 'data-extent': '0 0' } : fadeInAt(x)),
  };
}

/** The note of a span stands at the edge of the window, so its key changes as that moves. */
const isSameLabel = (a: LabelRequest, b: LabelRequest): boolean =>
  getText(a.rows) === getText(b.rows) &&
  (a.key === b.key || (a.note !== undefined && a.note.lane === b.note?.lane));

/** The position of the edge, which passes through the stops as `progress` goes from 0 to 1. */
function getEdge(stops: Sweep, progress: number): number {
  const distances = pairs(
    stops,
    ([start, from], [end, to]) =>
      (to - from) * (clamp((progress - start) / (end - start), 0, 1) || 0),
  );
  return (stops[0]?.[1] ?? 0) + sum(distances);
}

/**
 * Gives each mark of the plot its CSS variables on every frame. They change only while the edge is
 * within the mark's `data-extent`, so the browser restyles no other mark.
 * @returns a function that stops it
 */
function animate(
  plot: Element,
  sweep: Sweep,
  hasMoved: boolean,
  progress: RevealProgress,
): () => void {
  const marks = [...plot.children]
    .filter((child) => child instanceof SVGElement)
    .map((element) => {
      const [from = -Infinity, to = Infinity] =
        element.dataset.extent?.split(' ').map(Number) ?? [];
      return { style: element.style, from, to };
    });
  function draw(): void {
    const edge = getEdge(sweep, progress.get());
    // Arrows that were already drawn slide to their new places, and the rest fades in there.
    const entered = hasMoved ? Math.min(1, progress.get() / ENTER_SHARE) : 1;
    for (const { style, from, to } of marks) {
      style.setProperty('--revealed', clamp(edge, from, to).toFixed(2));
      style.setProperty('--entered', entered.toFixed(3));
    }
  }
  draw();
  const unsubscribe = progress.subscribe(draw);
  return () => {
    unsubscribe();
    for (const { style } of marks)
      for (const name of ['--revealed', '--entered']) style.removeProperty(name);
  };
}
