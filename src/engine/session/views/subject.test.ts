import { expect, test } from 'vitest';
import { says } from '#testing/captions.testkit';
import { openTestSandbox } from '#testing/engine/session/sandbox.testkit';
import {
  createExperimentScenario,
  getExperiments,
  playExperiment,
} from '../experiments/experiments.ts';
import { getRoleStep } from './roleStep.ts';
import { getSubject } from './subject.ts';

test.each(['basic', 'multi', 'pmmc'])(
  '%s: at each stop of a race, the subject is a server that the caption names',
  (protocol) => {
    const { session, state, put, caption } = openTestSandbox({ protocol, clerks: 2 });
    put(0);
    put(1, [3, 2, 1]);
    let named = 0;
    for (let stop = 0; stop < 15; stop++) {
      session.lessonPlayer.nextPhase();
      const { server } = getSubject(state());
      if (!/^S\d (sends|rejects|adopts|decides|replies|proposes)/.test(caption())) continue;
      expect(caption()).toContain(`S${server}`);
      named++;
    }
    expect(named).toBeGreaterThan(0);
  },
);

test('a selection that a fork has removed pins nothing', () => {
  const { session, state } = openTestSandbox({});
  for (const selection of [
    { kind: 'message', id: 99 },
    { kind: 'event', depth: 99 },
  ]) {
    session.select(selection);
    expect(getSubject(state()).isPinned).toBe(false);
  }
});

test('the polls after an answer do not become the subject while the caption keeps the answer', () => {
  const { session, state, put, caption } = openTestSandbox({});
  put();
  const servers = [];
  for (let step = 0; step < 30; step++) {
    session.playback.step();
    if (says.answered().test(caption())) servers.push(getSubject(state()).server);
  }
  expect(new Set(servers)).toEqual(new Set([1]));
});

for (const protocol of ['basic', 'multi', 'pmmc'])
  test.each(getExperiments(protocol))(
    `${protocol}: each stop of $title shows code that ran, at a server that the caption names`,
    { tags: ['slow'] },
    (experiment) => {
      const { session, state, caption } = openTestSandbox({ protocol });
      const scenario = createExperimentScenario(experiment, { protocol, peers: 3 });
      playExperiment(session, scenario);
      session.playback.pause();
      let named = 0;
      for (let before = -1; before !== state().eventIndex; session.lessonPlayer.nextPhase()) {
        before = state().eventIndex;
        const subject = getSubject(state());
        // A caption on Min is shown with the server that it points at, for which no rule may have run.
        const min = state().lesson.point?.find(({ part }) => part === 'min');
        if (min) {
          expect(`S${subject.server}`).toBe(min.server);
          named++;
          continue;
        }
        if (subject.role !== null) {
          const step = getRoleStep(subject, subject.role, session.record, scenario.cluster);
          expect(step.eventIndex, caption()).not.toBeNull();
        }
        if (/is a \*\*hole/.test(caption())) expect(subject.role).toMatch(/replica|learner/);
        if (!/^(The \w+ )?S\d /.test(caption())) continue;
        expect(caption()).toContain(`S${subject.server}`);
        named++;
      }
      expect(named).toBeGreaterThan(0);
    },
  );
