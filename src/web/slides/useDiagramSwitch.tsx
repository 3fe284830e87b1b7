import { type ReactNode, useState } from 'react';
import type { SlideDiagram, SlideOptions } from '#engine/session/lesson/slideOptions';

interface DiagramSwitch {
  /** The one diagram to show. */
  readonly current: SlideDiagram;
  /** A button that switches to the next diagram. */
  readonly button: ReactNode;
}

/**
 * Shows one diagram at a time, with a button to switch, for diagrams that do not fit on screen
 * together.
 * @param preferred the diagram to show until the user chooses another
 */
export function useDiagramSwitch(
  diagrams: SlideOptions['diagrams'],
  preferred: SlideDiagram,
): DiagramSwitch {
  const [chosen, setChosen] = useState<SlideDiagram | null>(null);
  const current = chosen && diagrams.includes(chosen) ? chosen : preferred;
  const next = diagrams[(diagrams.indexOf(current) + 1) % diagrams.length] ?? current;
  const button = (
    <button
      type="button"
      className="presentation-link diagram-switch"
      onClick={() => setChosen(next)}
    >
      Show {next}
    </button>
  );
  return { current, button };
}
