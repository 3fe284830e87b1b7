import type { Effect } from '#simulator/actor';

export function getSentMessages<M>(effects: readonly Effect<M>[]) {
  return effects.flatMap((effect) =>
    effect.type === 'send' ? [{ to: effect.to, message: effect.message }] : [],
  );
}

export function getFiredRules(effects: readonly Effect<unknown>[]): string[] {
  return effects.flatMap((effect) => (effect.type === 'explain' ? [effect.rule] : []));
}

/**
 * Formats the timer effects as text: "+name min..max" for a timer that is set, and "-name" for one
 * that is cancelled.
 */
export function formatTimerEffects(effects: readonly Effect<unknown>[]): string[] {
  return effects.flatMap((effect) => {
    if (effect.type === 'setTimer') return [`+${effect.name} ${effect.after.join('..')}`];
    return effect.type === 'cancelTimer' ? [`-${effect.name}`] : [];
  });
}
