/*
 * Marks both choices in a slide's timeline when two values are chosen in one slot, however long ago
 * the first was chosen.
 */

import { getSlotFacts } from '#engine/safety/recordFacts';
import type { Snapshot } from '#engine/scenario/run';
import { showsChosen } from '#engine/session/lesson/slideOptions';
import { getHighestSlot } from '#engine/snapshot/logCells';
import { binarySearchFirst } from '#lib/binarySearch';
import { createLabel, getValuePart } from '../../diagrams/timeline/model/arrows/labelParts.ts';
import type { TimelineSlide } from '../../diagrams/timeline/model/selection/slideMessages.ts';
import type { TimelineNote } from '../../diagrams/timeline/types/marks.ts';
import type { ArrowTimeline } from '../../diagrams/timeline/types/timelineModel.ts';

/**
 * Finds the latest slot in which more than one value was chosen, and returns a ★ note for the
 * timeline for each of those values.
 */
export function listRivalChoices(slide: TimelineSlide): readonly TimelineNote[] {
  const { snapshot, options } = slide;
  if (snapshot.violations.length === 0) return [];
  for (let slot = getHighestSlot(snapshot); slot >= 0; slot--) {
    const values = listChosenValues(snapshot, slot);
    if (values.length > 1 && showsChosen(options, slot))
      return values.map((value) => createStar(slide, slot, value));
  }
  return [];
}

const listChosenValues = ({ facts }: Snapshot, slot: number): string[] => [
  ...new Set(getSlotFacts(facts, slot).chosen.map(({ value }) => value)),
];

function createStar(slide: TimelineSlide, slot: number, value: string): TimelineNote {
  const { records, eventIndex } = slide;
  const getSnapshot = (at: number): Snapshot => records.snapshotAt(at) as Snapshot;
  const isChosenAt = (at: number): boolean =>
    listChosenValues(getSnapshot(at), slot).includes(value);
  const step = binarySearchFirst(eventIndex, isChosenAt);
  const words = ['★', getValuePart(value, slide)];
  return {
    lane: records.recordAt(step)?.node ?? 0,
    at: { step, time: getSnapshot(step).world.now, label: '' },
    lines: [createLabel(words, 'chosen')],
    edgeLines: [createLabel([...words, 'earlier'], 'chosen')],
    kinds: ['chosen'],
    importance: 'essential',
  };
}

/** Adds ★ notes to a timeline model. Each replaces any other note at the same event. */
export function withStars(model: ArrowTimeline, stars: readonly TimelineNote[]): ArrowTimeline {
  const others = model.notes.filter(({ at }) => stars.every((star) => star.at.step !== at.step));
  return { ...model, notes: [...others, ...stars].sort((a, b) => a.at.step - b.at.step) };
}
