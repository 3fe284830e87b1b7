export interface FigureProps {
  /** The step of the figure to show, from 0 to the slide's `steps`. */
  readonly step: number;
  /**
   * Called to move the figure to another step. It is absent in a thumbnail, which is not
   * interactive.
   */
  readonly onStep?: (step: number) => void;
}
