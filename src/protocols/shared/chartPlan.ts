/*
 * What a protocol adds to a machine for its full chart: places and wording. The states and the
 * transitions come from the machine. Lengths are in em, and a pill measures 6.8 by 2.
 */

export type Position = readonly [x: number, y: number];
export type Side = 'above' | 'below' | 'left' | 'right';

/** The direction of the usual path. */
export type ChartDirection = 'across' | 'down';

interface StatePlace {
  readonly at: Position;
  /** By default, the discs are below a path that runs across, and left of one that runs down. */
  readonly discs?: Side;
  /** A full row of discs moves this far to the right, to let an arrow pass. */
  readonly discShift?: number;
}

export interface Route {
  /**
   * The corners, written as the `points` of an SVG polyline. They start inside the source, or on the
   * frame, and end inside the target. By default, the edge runs from centre to centre.
   */
  readonly points?: string;
  /** By default, a label straddles a level edge, and stands left of any other. */
  readonly label?: Side;
  /** By default, this is the middle of the longest stretch. */
  readonly labelAt?: Position;
  /** The label keeps its line breaks, as it always does when it straddles the edge. */
  readonly wraps?: boolean;
}

export interface ChartPlaces {
  readonly states: Readonly<Record<string, StatePlace>>;
  /** Two opposite corners. A transition that all states inside it share leaves the frame, if it has a route from there. */
  readonly frame?: string;
  /** By "source > target", where the source may be "frame". */
  readonly routes?: Readonly<Record<string, Route>>;
}

export interface ChartPlan {
  /** The file that defines the machine. */
  readonly source: string;
  /** A transition's label, under the name of its guard, or else of its action, or else of its event. */
  readonly words: Readonly<Record<string, string>>;
  /** By state, the actions of the loops that are always drawn. */
  readonly loops?: Readonly<Record<string, readonly string[]>>;
  readonly down: ChartPlaces;
  /** A small machine may run downwards everywhere. */
  readonly across?: ChartPlaces;
}

/** By role. */
export type ChartPlans = Readonly<Record<string, ChartPlan>>;
