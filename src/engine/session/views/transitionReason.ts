import type { RoleSummary } from '#protocols/shared/roleStatecharts';
import type { StatechartTransition } from './statecharts.ts';

export interface TransitionReason {
  readonly text: string;
  readonly verb: string | undefined;
  readonly isRoutine: boolean;
}

export function findTransitionReason(
  { reasons, routineReasons, verbs }: RoleSummary,
  { guard, actions, event }: StatechartTransition,
): TransitionReason | null {
  const names = [guard, ...actions, event].filter((name) => name !== null);
  const verb = verbs?.[actions[0] ?? ''];
  for (const name of names) {
    const text = reasons[name] ?? routineReasons[name];
    if (text) return { text, verb, isRoutine: name in routineReasons };
  }
  return null;
}
