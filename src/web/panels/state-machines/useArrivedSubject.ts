import type { StripSubject } from '#engine/session/views/subject';
import { useTransitionFrame } from '../../hooks/useTransition.ts';

/**
 * Returns `subject` with its `lastEvent` held back to match the current animation. A state machine
 * then does not change state before the message that triggers the change has arrived.
 */
export function useArrivedSubject(subject: StripSubject): StripSubject {
  const { phase } = useTransitionFrame();
  if (!phase) return subject;
  return { ...subject, lastEvent: phase.kind === 'arriving' ? phase.from : phase.to };
}
