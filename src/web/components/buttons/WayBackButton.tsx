import { ArrowLeft } from 'lucide-react';
import type { ReactNode } from 'react';
import { useReturnToLesson } from '../../hooks/useReturnToLesson.ts';

/** Returns to the slide that was presented last, whatever the sandbox has run since. */
export function WayBackButton(): ReactNode {
  const wayBack = useReturnToLesson('slide');
  if (!wayBack) return null;
  return (
    <button type="button" className="button way-back" onClick={wayBack.go}>
      <ArrowLeft size={16} aria-hidden="true" /> {wayBack.label}
    </button>
  );
}
