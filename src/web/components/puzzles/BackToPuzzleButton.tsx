import { ArrowLeft } from 'lucide-react';
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useSessionPart } from '../../hooks/useSession.ts';

/**
 * The *Back to the puzzle* button, shown in a lesson that was opened from a puzzle. It reopens that
 * puzzle with the faults that the player had already made.
 */
export function BackToPuzzleButton(): ReactNode {
  const { wayBack, goTo } = useSessionPart('screens');
  const place = useStore(wayBack, ({ puzzle }) => puzzle);
  if (!place) return null;
  return (
    <button type="button" className="button" onClick={() => void goTo(place)}>
      <ArrowLeft size={16} aria-hidden="true" /> Back to the puzzle
    </button>
  );
}
