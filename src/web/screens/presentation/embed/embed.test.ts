import { describe, expect, test } from 'vitest';
import { COURSE_LESSONS } from '#engine/scenario/course/course';
import { isRunSlide } from '#engine/session/lesson/playlistSlides';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { createEmbedSnippet, getEmbedChoices } from '../../../dialogs/share/embedSnippet.ts';
import { getFullPageHash, getSlidesOption } from '../../../services/url/embedOptions.ts';
import { createDeckNavigation } from './deckNavigation.ts';
import { openEmbed } from './openEmbed.ts';

const HOLES = 'scenario=course/06-holes';
const EXERCISE = `${HOLES}-exercise`;

async function embed(options: string) {
  const hash = `#embed&${options}`;
  const { session } = await openTestPage(getFullPageHash(hash).slice(1), {
    prefersReducedMotion: () => true,
  });
  const problem = await openEmbed(session, getSlidesOption(hash));
  const replies: string[] = [];
  const { run } = createDeckNavigation(session, (reply) => replies.push(reply));
  /** Repeats a command until the embed hands over, and returns the slides that it showed. */
  function walk(command: 'next' | 'previous') {
    const seen = new Set<number>();
    for (let i = 0; i < 150 && replies.length === 0; i++) {
      seen.add(session.order.getState()?.at);
      run(command);
    }
    return { seen: [...seen], reply: replies.pop() };
  }
  return { session, problem, run, walk, replies, slides: session.order.getState()?.slides };
}

const describeSlide = (slide) => (isRunSlide(slide) ? `${slide.id} ${slide.index}` : slide.heading);

describe('the embedded slides', () => {
  test('a range counts the slides as the lesson does', async () => {
    const all = (await embed(HOLES)).slides.map(describeSlide);
    expect(all.at(-1)).toBe('Recap');
    expect((await embed(`${HOLES}&slides=3-7`)).slides.map(describeSlide)).toEqual(all.slice(2, 7));
    expect((await embed(`${HOLES}&slides=4`)).slides.map(describeSlide)).toEqual([all[3]]);
  });

  test('an exercise is shown without the rest of its lesson', async () => {
    const { slides } = await embed(EXERCISE);
    expect(new Set(slides.map(({ id }) => id))).toEqual(new Set(['course/06-holes-exercise']));
  });

  test.each([
    [`${HOLES}&slides=0-2`, /slides=0-2.*numbered 1 to \d+/],
    [`${HOLES}&slides=2-999`, /numbered 1 to \d+/],
    [`${HOLES}&slides=7-3`, /must not come after/],
    [`${HOLES}&slides=two`, /such as 3 or 3-7/],
    [`${HOLES}&slides=`, /such as 3 or 3-7/],
    ['view=sandbox&slides=2', /sandbox has no slides/],
    ['scenario=course/06-hols', /did you mean “course\/06-holes”/],
  ])('%s is refused', async (options, reason) => {
    expect((await embed(options)).problem?.reason).toMatch(reason);
  });
});

describe('in a slide deck', () => {
  for (const [i, { id }] of COURSE_LESSONS.entries())
    test(`${id} is passed in both directions`, { tags: i === 0 ? [] : ['slow'] }, async () => {
      const { run, walk, slides } = await embed(`scenario=${id}`);
      const all = [...slides.keys()];
      run('first');
      expect(walk('next')).toEqual({ seen: all, reply: 'after-last' });
      run('last');
      expect(walk('previous')).toEqual({ seen: all.toReversed(), reply: 'before-first' });
    });

  test('an exercise at the end is skipped with a second Next', async () => {
    const { session, run, walk, replies } = await embed(EXERCISE);
    run('last');
    run('next');
    expect([session.exercise.ui.getState().mode, replies]).toEqual(['leaving', []]);
    run('next');
    expect(replies.pop()).toBe('after-last');
    run('last');
    expect(session.exercise.ui.getState().mode).toBe('attempt');
    expect(walk('previous').reply).toBe('before-first');
  });

  test('its solution plays to the goal, and can be undone', async () => {
    const { session, run, walk } = await embed(EXERCISE);
    for (const command of ['last', 'next', 'previous']) run(command);
    expect(walk('next').reply).toBe('after-last');
    expect(session.exercise.getAttempt().hasReachedGoal).toBe(true);
    expect(walk('previous').reply).toBe('before-first');
    expect(session.exercise.getAttempt().hasBegun).toBe(false);
  });

  test.each([
    [`${HOLES}&slides=2-3`, 'next', 'after-last'],
    [`${HOLES}&slides=2-3`, 'previous', 'before-first'],
    ['scenario=course/10-takeover&slides=2-3', 'next', 'after-last'],
  ])('a what-if in %s does not trap %s', async (options, command, reply) => {
    const { session, run, walk } = await embed(options);
    run('first');
    session.lessonPlayer.perform({ type: 'crash', node: 2 }, 'Killed S2.');
    expect(session.store.getState().lesson.leftAtSlide).not.toBeNull();
    expect(walk(command).reply).toBe(reply);
  });

  test('the sandbox is one slide', async () => {
    const { run, replies } = await embed('view=sandbox');
    for (const command of ['first', 'next', 'previous']) run(command);
    expect(replies).toEqual(['after-last', 'before-first']);
  });
});

describe('the snippet', () => {
  test('escapes its title and address', () => {
    expect(createEmbedSnippet('https://a.test/#embed&x="', '"><b>A & B')).toContain(
      'src="https://a.test/#embed&amp;x=&quot;" title="&quot;&gt;&lt;b&gt;A &amp; B"',
    );
  });

  test.each([HOLES, `${HOLES}&seed=77`, `${EXERCISE}&seed=77`, 'scenario=multi/hole-takeover'])(
    'of %s opens the same slides',
    async (options) => {
      const { session } = await openTestPage(`view=stage&${options}`);
      const choices = await getEmbedChoices(session);
      const { scenario, lesson } = session.store.getState();
      const opened = await embed(choices[0].options);
      expect(opened.slides).toHaveLength(session.order.getState()?.slides.length ?? lesson.slides);
      expect(opened.session.store.getState().scenario.cluster).toEqual(scenario.cluster);
      for (const exercise of choices.slice(2, -2)) {
        const { slides } = await embed(exercise.options);
        expect(slides.every((slide) => slide.scenario.challenge)).toBe(true);
      }
    },
  );
});
