import { describe, expect, test } from 'vitest';
import { getRoleStatecharts } from '#protocols/registry/statecharts';
import { getStatecharts } from './statecharts.ts';
import { findTransitionReason } from './transitionReason.ts';

const roles = (['basic', 'multi', 'pmmc'] as const).flatMap(getStatecharts).flatMap((chart) => {
  const summary = getRoleStatecharts(chart.protocol).summaries[chart.role];
  return summary ? { ...chart, summary } : [];
});

describe.each(roles)('the $role of $protocol', ({ transitions, summary }) => {
  test('has a short reason for every transition, and no change of state is routine', () => {
    for (const transition of transitions) {
      const reason = findTransitionReason(summary, transition);
      expect(reason?.text, JSON.stringify(transition)).toMatch(/^[a-z ]{1,27}$/);
      if (transition.from !== transition.to) expect(reason.isRoutine, reason.text).toBe(false);
    }
  });

  test('lists reasons only under names that its machine has', () => {
    const names = transitions.flatMap(({ guard, actions, event }) => [guard, ...actions, event]);
    const listed = Object.keys({ ...summary.verbs, ...summary.reasons, ...summary.routineReasons });
    expect(listed.filter((name) => !names.includes(name))).toEqual([]);
  });
});
