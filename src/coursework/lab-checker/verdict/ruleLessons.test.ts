import { expect, test } from 'vitest';
import { linearizableProperty } from '#engine/safety/properties/linearizable';
import { IMPORTED_PROPERTIES } from '../properties/properties.ts';
import { USUAL_CAUSES } from './advice.ts';
import { findRuleLesson } from './ruleLessons.ts';

test.each(['basic', 'multi'])(
  'every property of a %s trace has a lesson and a cause',
  (protocol) => {
    const ids = [...IMPORTED_PROPERTIES, linearizableProperty].map(({ id }) => id);
    expect(ids.filter((id) => !findRuleLesson(protocol, id) || !USUAL_CAUSES[id])).toEqual([]);
  },
);
