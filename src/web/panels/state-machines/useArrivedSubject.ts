import type { StripSubject } from '#engine/session/views/subject';
import { useTransitionFrame } from '../../hooks/useTransition.ts';

/** During a transition, a machine must not move before the message that moves it has arrived. */
export function useArrivedSubject(subject: StripSubject): StripSubject {
  const { phase } = useTransitionFrame();
  if (!phase) return subject;
  return { ...subject, lastEvent: phase.kind === 'arriving' ? phase.from : phase.to };
}
