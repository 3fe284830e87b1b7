import { sum } from 'd3-array';
import type { CSSProperties, ReactNode } from 'react';
import type { SlideDiagram } from '#engine/session/lesson/slideOptions';
import { useElementSize } from '../design-system/useElementSize.ts';
import { useDiagramSwitch } from './useDiagramSwitch.tsx';

/** The gap between stacked diagrams, in px. The heights in this file are in px too. */
const DIAGRAM_GAP = 7;

export interface StackedDiagram {
  readonly name: SlideDiagram;
  readonly element: ReactNode;
  getMinHeight(width: number): number;
}

interface DiagramStackProps {
  readonly diagrams: readonly StackedDiagram[];
  /** The diagram to show first if there is space for only one at a time. */
  readonly preferred: SlideDiagram;
}

/**
 * Stacks a slide's diagrams vertically. Each gets its minimum height plus a share of the remaining
 * space. If the slide is too short for that, only one is shown at a time, with a button to switch.
 */
export function DiagramStack({ diagrams, preferred }: DiagramStackProps): ReactNode {
  const [box, { width, height }] = useElementSize<HTMLDivElement>();
  const names = diagrams.map(({ name }) => name);
  const { current, button } = useDiagramSwitch(names, preferred);
  const needed = sum(diagrams, (one) => one.getMinHeight(width) + DIAGRAM_GAP);
  const isMeasured = height > 0;
  const takesTurns = diagrams.length > 1 && isMeasured && height + DIAGRAM_GAP < needed;
  const shown = takesTurns ? diagrams.filter(({ name }) => name === current) : diagrams;
  return (
    <div ref={box} className="diagram-stack" style={{ gap: DIAGRAM_GAP }}>
      {shown.map(({ name, element, getMinHeight }) => (
        // The key remounts the diagram when the layout changes, so that it is measured before it is
        // painted.
        <div
          className="stacked-diagram"
          key={`${name} ${isMeasured} ${needed} ${takesTurns}`}
          style={{ '--min-height': `${getMinHeight(width)}px` } as CSSProperties}
        >
          {element}
        </div>
      ))}
      {takesTurns && button}
    </div>
  );
}
