import { sum } from 'd3-array';
import type { CSSProperties, ReactNode } from 'react';
import type { SlideDiagram } from '#engine/session/lesson/slideOptions';
import { useElementSize } from '../design-system/useElementSize.ts';
import { useDiagramSwitch } from './useDiagramSwitch.tsx';

/** In px, like the heights below. */
const DIAGRAM_GAP = 7;

export interface StackedDiagram {
  readonly name: SlideDiagram;
  readonly element: ReactNode;
  getMinHeight(width: number): number;
}

interface DiagramStackProps {
  readonly diagrams: readonly StackedDiagram[];
  /** The one to show first if they take turns. */
  readonly preferred: SlideDiagram;
}

/**
 * Diagrams one above the other, each with its least height and a part of the rest. If the
 * slide is too low for that, they take turns.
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
        // A diagram that is mounted anew is measured before it is painted.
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
