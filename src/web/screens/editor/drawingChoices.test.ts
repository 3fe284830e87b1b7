import { expect, test } from 'vitest';
import type { DraftStop } from '#engine/history/lessonDraft';
import type { DrawingKeys } from '#engine/scenario/format/index';
import { type EditedLesson, resolveDraftOptions } from '#engine/session/drafts/draftDrawing';
import { getRunOutline } from '#engine/session/lesson/runOutline';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import {
  ACTION_CHOICES,
  BUG_CHOICE,
  createMessageChoice,
  createPartChoice,
  type DrawingChoice,
  LABEL_CHOICES,
  MARK_CHOICES,
  toggleChoice,
} from './drawingChoices.ts';

/** A slide, a question and another slide, in a run with a client. */
function createLesson(first: DrawingKeys = {}): EditedLesson {
  const run = scenario([], { clerks: 1 });
  const stops: DraftStop[] = [
    { eventIndex: 0, order: 0, text: 'One', ...first },
    { eventIndex: 0, order: 1, question: 'Q?', options: ['a', 'b'], answer: 0, because: '' },
    { eventIndex: 0, order: 2, text: 'Two' },
  ];
  const put = { call: { clerk: 'C1', op: 'put', key: 'k', value: 'x' } };
  const outline = getRunOutline(scenario([put, { run: 1000 }, { say: 'End' }], { clerks: 1 }));
  return { scenario: run, stops, outline };
}

function toggle(lesson: EditedLesson, index: number, choice: DrawingChoice): EditedLesson {
  const stops = toggleChoice(lesson, index, choice);
  if (!stops) throw new Error(`${choice.label} is disabled`);
  return { ...lesson, stops };
}

const DECIDED = createMessageChoice({ kind: 'decided' });

test.each([...ACTION_CHOICES, ...LABEL_CHOICES, ...MARK_CHOICES, BUG_CHOICE, DECIDED])(
  '$label switches at every stop, and switching back leaves no key',
  (choice) => {
    const lesson = createLesson();
    for (const index of lesson.stops.keys()) {
      const isOn = (one: EditedLesson) => choice.isOn(resolveDraftOptions(one, index));
      const changed = toggle(lesson, index, choice);
      expect(isOn(changed)).toBe(!isOn(lesson));
      expect(toggle(changed, index, choice).stops).toEqual(lesson.stops);
    }
  },
);

test('a question keeps the other keys of its slide, and can clear the last one', () => {
  const lesson = createLesson({ hide: ['past', { kind: 'decided' }] });
  expect(toggle(lesson, 1, DECIDED).stops[1]?.hide).toEqual(['past']);
  const changed = toggle(createLesson({ hide: [{ kind: 'decided' }] }), 1, DECIDED);
  expect(changed.stops.map(({ hide }) => hide)).toEqual([[{ kind: 'decided' }], [], undefined]);
});

test('adding or removing a part of the log keeps the default ones', () => {
  const partsOf = (lesson: EditedLesson) =>
    [0, 2].map((index) => resolveDraftOptions(lesson, index).introducedParts.join(' '));
  const withMax = toggle(createLesson(), 2, createPartChoice('max', 'Max'));
  expect(partsOf(withMax)).toEqual(['store waiting', 'max store waiting']);
  expect(partsOf(toggle(withMax, 2, createPartChoice('store', 'Store')))).toEqual([
    'waiting',
    'max waiting',
  ]);
});

test('a part that a slide points at cannot be switched off', () => {
  const lesson = createLesson({ point: [{ server: 'S1', part: 'store' }] });
  expect(toggleChoice(lesson, 2, createPartChoice('store', 'Store'))).toBeNull();
});
