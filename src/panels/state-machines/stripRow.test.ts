import { expect, test } from 'vitest';
import { openTestSandbox } from '../../session/sandbox/sandbox.testkit';
import { getStripRoles } from '../../session/views/stripRoles';
import { getCaptionSubject } from '../../session/views/subject';
import { trimToUsualPath } from './stripRow';

test.each(['basic', 'multi', 'pmmc'] as const)(
  '%s: a row keeps its length, and has both ends of every transition',
  (protocol) => {
    const { session, state } = openTestSandbox({ protocol });
    for (const role of getStripRoles(getCaptionSubject(state(), session.record), session.record)) {
      const usual = trimToUsualPath(role).machine.states;
      for (const main of role.machine.used) {
        const { states } = trimToUsualPath({ ...role, state: main.to, main }).machine;
        expect(states).toHaveLength(usual.length);
        expect(states).toEqual(expect.arrayContaining([main.from, main.to]));
      }
    }
  },
);
