import type { RoleSummary } from '../../protocols/roleStatecharts';
import type { StatechartTransition } from './statecharts';

export interface TransitionReason {
  readonly text: string;
  readonly isRoutine: boolean;
}

export function findTransitionReason(
  { reasons, routineReasons }: RoleSummary,
  { guard, actions, event }: StatechartTransition,
): TransitionReason | null {
  const names = [guard, ...actions, event].filter((name) => name !== null);
  for (const name of names) {
    const text = reasons[name] ?? routineReasons[name];
    if (text) return { text, isRoutine: name in routineReasons };
  }
  return null;
}
