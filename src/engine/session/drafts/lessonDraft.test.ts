import { describe, expect, test } from 'vitest';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import type { DraftSlide } from '../../history/captionedBranch.ts';
import {
  getDraftNarration,
  getDraftQuestions,
  getDraftSlides,
  hasDraftEdits,
  type LessonDraft,
} from '../../history/lessonDraft.ts';
import {
  createEmptySlide,
  deleteDraftSlide,
  moveDraftSlide,
  removeDraftSlide,
} from './editDraft.ts';
import { setDraftQuestion, setDraftSlide } from './setDraftStop.ts';

const ask = { question: 'Q', options: ['a', 'b'], answer: 0, because: 'So.' };

/** S1 proposes, with a slide before and after. */
function written() {
  const script = [
    { say: 'One' },
    { ask },
    { start: { peer: 'S1', seq: 0, value: 'x' } },
    { say: 'Two' },
  ];
  const { session } = createTestSession(scenario(script, { delivery: 'manual', edition: 2 }));
  session.playback.step();
  session.actions.perform({ type: 'crash', node: 3 }, 'S3 crashes');
  let draft: LessonDraft | null = null;
  const captioned = () => session.record.getCaptionedBranch();
  return {
    session,
    told: captioned,
    draft: () => draft,
    lesson: () => getDraftSlides(draft, captioned()),
    texts: () =>
      getDraftSlides(draft, captioned()).map(({ eventIndex, text }) => `${eventIndex} ${text}`),
    write: (slide: DraftSlide) => {
      draft = setDraftSlide(draft, captioned(), slide);
    },
    say: (eventIndex: number, text: string) => {
      draft = setDraftSlide(draft, captioned(), {
        ...createEmptySlide(getDraftSlides(draft, captioned()), eventIndex),
        text,
      });
    },
    erase: (slide: DraftSlide) => {
      draft = removeDraftSlide(draft, captioned(), slide);
    },
    move: (text: string, direction: -1 | 1) => {
      const slide = getDraftSlides(draft, captioned()).find(
        (one) => one.text === text,
      ) as DraftSlide;
      draft = moveDraftSlide(draft, captioned(), slide, direction)?.draft ?? draft;
    },
  };
}

describe('a lesson draft', () => {
  test('starts with the script’s slides and is stored separately', () => {
    const page = written();
    expect(page.texts()).toEqual(['0 One', '1 Two']);
    expect(hasDraftEdits(page.draft(), page.told())).toBe(false);
    page.say(2, 'S3 is gone');
    page.say(0, 'Before');
    expect(page.texts()).toEqual(['0 One', '0 Before', '1 Two', '2 S3 is gone']);
    expect(hasDraftEdits(page.draft(), page.told())).toBe(true);
  });

  test('can replace or remove a slide', () => {
    const page = written();
    const [one, two] = page.lesson() as [DraftSlide, DraftSlide];
    page.write({ ...one, text: 'Other words' });
    page.erase(two);
    expect(page.texts()).toEqual(['0 Other words']);
    page.write(two);
    expect(page.texts()).toEqual(['0 Other words', '1 Two']);
  });

  test('reorders a slide within its event, then moves it to the next event', () => {
    const page = written();
    page.say(1, 'New');
    page.move('New', -1);
    expect(page.texts()).toEqual(['0 One', '1 New', '1 Two']);
    page.move('New', -1);
    expect(page.texts()).toEqual(['0 One', '0 New', '1 Two']);
    page.move('New', -1);
    page.move('New', -1);
    expect(page.texts()).toEqual(['0 New', '0 One', '1 Two']);
    for (let i = 0; i < 9; i++) page.move('Two', 1);
    expect(page.texts()).toEqual(['0 New', '0 One', '2 Two']);
    page.say(2, 'Last');
    page.move('One', 1);
    page.move('One', 1);
    expect(page.texts()).toEqual(['0 New', '2 One', '2 Two', '2 Last']);
  });

  test('is tied to events: slides disappear and return with them', () => {
    const page = written();
    page.say(1, 'Shared');
    page.say(2, 'S3 is gone');
    page.session.playback.seek(1);
    page.session.actions.perform({ type: 'crash', node: 2 }, 'S2 crashes');
    expect(page.texts()).toEqual(['0 One', '1 Two', '1 Shared']);
    page.session.actions.undo();
    expect(page.texts()).toContain('2 S3 is gone');
  });

  test('does not apply to another run', () => {
    const page = written();
    page.say(1, 'Mine');
    const other = written();
    expect(getDraftSlides(page.draft(), other.told())).toEqual(other.lesson());
    expect(hasDraftEdits(page.draft(), other.told())).toBe(false);
  });
});

test('a deleted slide takes its question along', () => {
  const { told, lesson } = written();
  const [one, two] = lesson();
  expect(getDraftQuestions(deleteDraftSlide(null, told(), one), told())).toEqual([]);
  expect(getDraftQuestions(deleteDraftSlide(null, told(), two), told())).toHaveLength(1);
});

test('a question is asked without its blank options, and not with only one', () => {
  const { told } = written();
  const [question] = getDraftQuestions(null, told());
  const listAsked = (options, answer) =>
    getDraftNarration(
      setDraftQuestion(null, told(), { ...question, options, answer }),
      told(),
    ).filter((stop) => 'options' in stop);
  expect(listAsked(['a', '', 'c', ''], 2)).toMatchObject([{ options: ['a', 'c'], answer: 1 }]);
  expect(listAsked(['a', ''], 0)).toEqual([]);
});
