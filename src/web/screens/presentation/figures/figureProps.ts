export interface FigureProps {
  /** From 0 to the slide's `steps`. */
  readonly step: number;
  /** Absent in a thumbnail. */
  readonly onStep?: (step: number) => void;
}
