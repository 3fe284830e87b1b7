// @vitest-environment happy-dom

import { act as actAsync } from 'react';
import { expect, test, vi } from 'vitest';
import {
  createExperimentScenario,
  getExperiments,
  playExperiment,
} from '#engine/session/experiments/experiments';
import { createSandboxScenario } from '#engine/session/sandbox/newRun';
import { getCaption } from '#engine/session/views/caption';
import { asText, says } from '#testing/captions.testkit';
import { renderWithSession } from '../../../testing/web/services/renderPage.testkit.tsx';
import { submitClerkCall } from '../../panels/key-value/clerkCalls.ts';
import { Presentation } from './Presentation.tsx';

async function presentPut(open: (session) => void, crashed: readonly number[] = []) {
  const { session, page, act } = await renderWithSession(<Presentation />, {}, []);
  const call = { op: 'put', key: 'a', value: 'x', first: null, only: false, autoplay: false };
  await act(() => {
    open(session);
    session.playback.pause();
    for (const node of crashed) session.actions.perform({ type: 'crash', node }, '');
    submitClerkCall(session, { clerk: 101, ...call });
  });
  const state = () => session.store.getState();
  await actAsync(vi.dynamicImportSettled);
  const next = () => act(session.lessonPlayer.next);
  return { session, page, act, state, next };
}

const sandbox = createSandboxScenario();
const openEmpty = (session) => session.open(sandbox, null);
const openExperiment = (session) =>
  playExperiment(session, createExperimentScenario(getExperiments('basic')[0], sandbox.cluster));

test.each([
  ['an empty run', openEmpty],
  ['an experiment', openExperiment],
])('a Put in %s is presented in the sandbox’s words, and no key loses it', async (_, open) => {
  const { session, page, act, state, next } = await presentPut(open);
  const caption = () => page.querySelector('.presentation-caption').textContent;
  const put = state().eventIndex;
  expect(caption()).toBe(getCaption(state()));
  expect(page.textContent).not.toMatch(/What if|Back to the lesson/);

  await act(session.lessonPlayer.back);
  expect(state().eventIndex).toBeLessThan(put);
  for (let i = 0; i < 20; i++) await next();
  const { eventIndex } = state();
  await next();
  await act(session.lessonPlayer.returnToLesson);
  expect([state().eventIndex, state().branches.length]).toEqual([eventIndex, 1]);
  expect(state().snapshot.facts.calls.at(-1).result).not.toBeNull();
});

test('a stuck run is presented with its cause and its remedy', async () => {
  const { page, act } = await presentPut(openEmpty, [2, 3]);
  expect(page.textContent).toContain(
    asText(says.noMajority({ up: 1, total: 3, verb: 'is', needed: 2 }), '. Restart S2'),
  );
  await act(() => page.querySelector('.hold-up button').click());
  expect(page.textContent).not.toMatch(says.noMajority());
});
