import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { getAnsweredQuestionsAtSlide } from '#engine/history/questions';
import { isRunSlide } from '#engine/session/lesson/playlistSlides';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { toSharedPlaylist } from '../../../services/url/privateParts.ts';
import { getSpeakerNotes } from '../lecture/slideExtras.ts';
import { getDeck, getDeckPages } from './deck.ts';
import { FIRST_RANGE } from './slideRange.ts';

const createLesson = (steps, name) => ({
  format: 'paxoscope/1',
  title: name,
  cluster: { protocol: 'basic', edition: 3, peers: 3 },
  playback: { speed: 0.1, step: 'beats' },
  script: [{ start: { peer: 'S1', seq: 0, value: 'fig' } }].concat(
    steps.map((verb, i) =>
      verb === 'say'
        ? { say: `${name} ${i}` }
        : {
            ask: {
              question: `${name} ${i}?`,
              options: ['a', 'b'],
              answer: 0,
              because: 'So.',
              starred: true,
            },
          },
    ),
  ),
});

const steps = fc
  .array(fc.constantFrom('say', 'ask'), { minLength: 1, maxLength: 5 })
  .filter((all) => all.includes('say'));

async function open(file) {
  const page = await openTestPage('view=stage');
  await page.session.scenarios.openText(JSON.stringify(file));
  return page;
}

/** The slide, its open question and the questions that it newly answers, after each press of Next. */
function pressThrough({ session, state }) {
  const { lessonPlayer, order } = session;
  const [shown, told] = [[], new Set()];
  for (;;) {
    const { lesson, scenario } = state();
    const deck = order.getState();
    const isRun = !deck || isRunSlide(deck.slides[deck.at]);
    const question = isRun ? lesson.question : null;
    const passed = getAnsweredQuestionsAtSlide(
      scenario,
      lessonPlayer.answers.getState(),
      lesson.slide,
    );
    const answered = isRun && !question ? passed.filter((one) => !told.has(one)) : [];
    for (const one of answered) told.add(one);
    if (question || lesson.slide >= 0 || !isRun)
      shown.push(describe(question ? null : (deck?.at ?? lesson.slide), question, answered));
    if (lessonPlayer.isOver()) return shown;
    lessonPlayer.next();
    expect(shown.length).toBeLessThan(40);
  }
}

const describe = (at, question, answered) =>
  question?.question ?? [at, ...answered.map((one) => one.question)].join(' ');

test('a deck has its title, and then what each press of Next shows', async () => {
  const entries = fc.array(fc.option(steps), { minLength: 1, maxLength: 3 });
  await fc.assert(
    fc.property(entries, fc.boolean(), async (all, isAlone) => {
      const beats = all.map((one, i) =>
        one ? { scenario: createLesson(one, `Run ${i}`) } : { heading: 'Text', text: 'Words.' },
      );
      const file = (isAlone && beats[0].scenario) || {
        format: 'paxoscope-order/1',
        title: 'Mine',
        beats,
      };
      const page = await open(file);
      const [title, ...pages] = getDeckPages(getDeck(page.session), 'starred', FIRST_RANGE);
      expect(title.slide).toEqual({ kind: 'title', heading: file.title, text: '' });
      expect(pages.map(({ at, question, answered }) => describe(at, question, answered))).toEqual(
        pressThrough(page),
      );
    }),
    { numRuns: 40 },
  );
});

test('a lesson’s own title slide is not repeated, and a range is named on the title', async () => {
  const { session } = await openTestPage('view=stage&scenario=course/04-backoff');
  const deck = getDeck(session);
  expect(getDeckPages(deck, 'none', FIRST_RANGE)[0].at).toBe(0);
  const [title, ...pages] = getDeckPages({ ...deck, title: 'Mine' }, 'none', { from: 3, to: 4 });
  expect([title.slide.text, ...pages.map(({ at }) => at + 1)]).toEqual(['Slides 3 to 4', 3, 4]);
});

test('in the user’s playlist, the course’s notes are public and their own are not', async () => {
  const beats = [{ lesson: 'course/04-backoff' }, { text: 'Mine.', notes: 'Exam question 3.' }];
  const { session } = await open({ format: 'paxoscope-order/1', title: 'Mine', beats });
  const listNotes = (playlist) => playlist.slides.map((_, at) => getSpeakerNotes(playlist, at));
  const { playlist } = getDeck(session);
  expect(
    playlist.slides.filter((slide) => !isRunSlide(slide) && slide.notes).length,
  ).toBeGreaterThan(1);
  expect(listNotes(toSharedPlaylist(session, playlist))).toEqual(listNotes(playlist).with(-1, ''));
});
