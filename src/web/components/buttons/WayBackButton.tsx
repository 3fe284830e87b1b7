import { ArrowLeft } from 'lucide-react';
import type { ReactNode } from 'react';
import { useReturnToLesson } from '../../hooks/useReturnToLesson.ts';

/**
 * A button that returns to the lesson slide that was presented last, even if the sandbox has opened
 * other runs since.
 */
export function WayBackButton(): ReactNode {
  const wayBack = useReturnToLesson('slide');
  if (!wayBack) return null;
  return (
    <button type="button" className="button way-back" onClick={wayBack.go}>
      <ArrowLeft size={16} aria-hidden="true" /> {wayBack.label}
    </button>
  );
}
