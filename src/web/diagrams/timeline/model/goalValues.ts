/*
 * Makes a puzzle's timeline name each value in the puzzle's goal at least once, however little
 * space there is.
 */

import { flattenCondition } from '#engine/scenario/evaluateCondition';
import type { Condition } from '#engine/scenario/format/index';
import { NO_OP, type Value } from '#protocols/shared/value';
import { getParts, type TimelineArrow, type TimelineNote } from '../types/marks.ts';
import type { ArrowTimeline } from '../types/timelineModel.ts';
import { getValuePart } from './arrows/labelParts.ts';
import type { TimelineSource } from './selection/timelineSource.ts';

/**
 * Lists the values that a puzzle's condition requires to be, or not to be, chosen, proposed or
 * learned.
 */
export function listGoalValues(condition: Condition): readonly Value[] {
  return flattenCondition(condition)
    .flatMap(({ chosen, issued, learned }) => [chosen, issued, learned])
    .flatMap((one) => one?.allowed ?? [])
    .map((value) => value ?? NO_OP);
}

/**
 * Ensures that the timeline names each value that a puzzle's goal mentions but that is never
 * decided. It gives top priority to the label of the value's first accept, or else to the first
 * label on a lane that names the value. Decided values need no such label, because the log shows
 * them.
 */
export function keepGoalValues(model: ArrowTimeline, source: TimelineSource): ArrowTimeline {
  const { scenario, trace, futureTrace } = source;
  const { slotEvents } = futureTrace ?? trace;
  const isDecided = (value: Value): boolean =>
    slotEvents.some((event) => event.kind === 'decision' && event.value === value);
  const named = scenario.challenge ? listGoalValues(scenario.challenge.goal) : [];
  const values = named.filter((value) => !isDecided(value));
  const bearers = values.map((value) => {
    const { text } = getValuePart(value, { scenario });
    const namesValue = ({ lines }: TimelineArrow | TimelineNote): boolean =>
      getParts(lines).some((part) => part.kind === 'value' && part.text === text);
    const accepts = model.arrows.filter(
      (one) => one.category === 'accept' && one.focus !== 'past' && namesValue(one),
    );
    const copies = accepts.filter(({ sent }) => sent.step === accepts[0]?.sent.step);
    return copies.length > 0 ? copies : model.notes.filter(namesValue).slice(0, 1);
  });
  const kept = new Set<TimelineArrow | TimelineNote>(bearers.flat());
  return {
    ...model,
    arrows: model.arrows.map((one) => (kept.has(one) ? { ...one, isCited: true } : one)),
    notes: model.notes.map((one) => (kept.has(one) ? { ...one, importance: 'evidence' } : one)),
  };
}
