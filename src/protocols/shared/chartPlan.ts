/*
 * Types for the positions and labels that a protocol supplies for drawing a state machine's full
 * chart. The states and transitions themselves come from the machine. Lengths are in em, and the
 * rounded box of a state is 6.8 wide and 2 high.
 */

export type Position = readonly [x: number, y: number];
export type Side = 'above' | 'below' | 'left' | 'right';

/** The direction in which a state chart's main sequence of states runs. */
export type ChartDirection = 'across' | 'down';

interface StatePlace {
  readonly at: Position;
  /**
   * The side of the state on which the badges of the servers in that state are drawn. By default
   * they are below the state in a chart that runs across, and left of it in one that runs down.
   */
  readonly discs?: Side;
  /** How far a full row of server badges is moved to the right, in em, to let an arrow pass. */
  readonly discShift?: number;
}

export interface Route {
  /**
   * The corners of a transition's arrow, written as the `points` of an SVG polyline. They start
   * inside the source state, or on the frame around several states, and end inside the target. By
   * default, the arrow runs from centre to centre.
   */
  readonly points?: string;
  /**
   * The side of the arrow on which its label is drawn. By default, a label straddles a horizontal
   * arrow, and is left of any other.
   */
  readonly label?: Side;
  /**
   * The point of the arrow at which its label is placed. By default, this is the middle of the
   * arrow's longest segment.
   */
  readonly labelAt?: Position;
  /** Whether the label keeps its line breaks. It always keeps them when it straddles the arrow. */
  readonly wraps?: boolean;
}

export interface ChartPlaces {
  readonly states: Readonly<Record<string, StatePlace>>;
  /**
   * Two opposite corners of a frame that is drawn around several states. A transition that all
   * states in the frame share is drawn once, starting at the frame, if `routes` has a route from
   * there.
   */
  readonly frame?: string;
  /**
   * The routes of the chart's arrows, keyed by "source > target". The source is a state or "frame".
   */
  readonly routes?: Readonly<Record<string, Route>>;
}

export interface ChartPlan {
  /** The file that defines the role's state machine. */
  readonly source: string;
  /**
   * The labels of the transitions. Each is keyed by the name of its transition's guard, or else of
   * its action, or else of its event.
   */
  readonly words: Readonly<Record<string, string>>;
  /** For each state, the actions of the self-transitions that are always drawn. */
  readonly loops?: Readonly<Record<string, readonly string[]>>;
  readonly down: ChartPlaces;
  /**
   * The layout in which the chart runs from left to right. The plan for a small state machine may
   * omit it, and the chart is then always drawn downwards.
   */
  readonly across?: ChartPlaces;
}

/** The layouts of a protocol's state charts, keyed by role. */
export type ChartPlans = Readonly<Record<string, ChartPlan>>;
