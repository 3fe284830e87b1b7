// @vitest-environment happy-dom

import { greatest, groups } from 'd3-array';
import { act as actAsync } from 'react';
import { expect, test, vi } from 'vitest';
import { getQuestions } from '#engine/history/questions';
import { getSlides } from '#engine/history/slides';
import type { Scenario, Step } from '#engine/scenario/format/index';
import { COURSE_IDS, loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { renderWithSession } from '../../../testing/web/services/renderPage.testkit.tsx';
import { Presentation } from './Presentation.tsx';

const rot13 = (text: string): string =>
  text.replace(/[a-z]/gi, (letter) =>
    String.fromCharCode(letter.charCodeAt(0) + (letter.toLowerCase() < 'n' ? 13 : -13)),
  );

/** Stands in for a translation. */
function scramble(step: Step): Step {
  if (step.verb === 'say') {
    const { text, notes = '' } = step.arg;
    return { ...step, arg: { ...step.arg, text: rot13(text), notes: rot13(notes) } };
  }
  if (step.verb !== 'ask') return step;
  const { question, options, because, reasons } = step.arg;
  const texts = {
    question: rot13(question),
    options: options.map(rot13),
    because: rot13(because),
    ...(reasons && { reasons: reasons.map(rot13) }),
  };
  return { ...step, arg: { ...step.arg, ...texts } };
}

/** One tag per line, without the ids that React numbers across renders. */
const toLines = (element: Element | null): string =>
  (element?.outerHTML ?? '').replace(/_r_\w+?_/g, 'id').replaceAll('><', '>\n<');

/** Presents each slide and question, and returns the markup of its diagrams, badge and banner. */
async function present(scenario: Scenario): Promise<Record<string, string>> {
  const { session, page, act } = await renderWithSession(<Presentation />, {}, [], PROJECTOR);
  await act(() => session.open(scenario, null));
  // An exercise's screen is downloaded when it is needed.
  await actAsync(vi.dynamicImportSettled);
  const drawn: Record<string, string> = {};
  function capture(name: string): void {
    drawn[name] = toLines(page.querySelector('.slide-figure'));
    expect(drawn[name], name).toMatch(/S1/);
  }
  for (const slide of getSlides(scenario).keys()) {
    await act(() => session.lesson.goToSlide(slide));
    capture(`slide ${slide + 1}`);
  }
  for (const [index, question] of getQuestions(scenario).entries()) {
    await act(() => session.lesson.goToQuestion(question));
    expect(session.store.getState().lesson.question).toBe(question);
    capture(`question ${index + 1}`);
  }
  return drawn;
}

/** A small box would leave out most labels. */
const PROJECTOR = [1200, 480] as const;

/** For each choice of diagrams, with a bug and without, the scenario with the most questions. */
const SAMPLE = groups(COURSE_IDS, (id) => {
  const scenario = loadBundled(id);
  return `${getSlides(scenario)[0].show} ${Boolean(scenario.cluster.broken?.length)}`;
}).map(([, ids]) => greatest(ids, (id) => getQuestions(loadBundled(id)).length));

test.each(sampleCases(SAMPLE))(
  'scrambling the texts of %s changes no diagram or badge',
  async (id) => {
    const scenario = loadBundled(id);
    const original = await present(scenario);
    expect(await present({ ...scenario, script: scenario.script.map(scramble) })).toEqual(original);
  },
);
