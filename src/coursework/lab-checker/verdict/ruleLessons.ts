import { linearizableProperty } from '#engine/safety/properties/linearizable';
import { findLesson, type NumberedLesson } from '#engine/scenario/course/course';
import { usesOneBallotForAllSlots } from '../lineKinds.ts';
import type { ImportedTrace } from '../trace.ts';

const CONSENSUS = 'course/01-why-consensus';
const TWO_PHASES = 'course/02-two-phases';
const HIGHEST_BALLOT = 'course/03-highest-ballot';
const TAKEOVER = 'course/10-takeover';

const LESSON_IDS: Readonly<Record<string, string>> = {
  'SD-promise-monotone': TWO_PHASES,
  'SD-accept-guard': TWO_PHASES,
  'SD-number-unique': TWO_PHASES,
  'SD-one-value-per-n': TWO_PHASES,
  'SD-quorum-distinct': TWO_PHASES,
  'SD-no-invention': HIGHEST_BALLOT,
  'SD-P2c': HIGHEST_BALLOT,
  'SD-future': HIGHEST_BALLOT,
  'SD-learned-chosen': CONSENSUS,
  'SD-agreement': CONSENSUS,
  'SD-validity': CONSENSUS,
  [linearizableProperty.id]: 'course/07-at-most-once',
};

export const findForgettingLesson = (): NumberedLesson | undefined =>
  findLesson('course/08-garbage-collection');

/** The course lesson that teaches the rule behind a property. */
export function findRuleLesson(
  protocol: ImportedTrace['protocol'],
  property: string,
): NumberedLesson | undefined {
  const id = LESSON_IDS[property];
  // With a stable leader, earlier votes are adopted when a new leader takes over.
  return findLesson(id === HIGHEST_BALLOT && usesOneBallotForAllSlots(protocol) ? TAKEOVER : id);
}
