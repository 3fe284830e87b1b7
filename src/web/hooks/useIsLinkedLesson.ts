import { useStore } from 'zustand';
import type { Scenario } from '#engine/scenario/format/index';
import { linkedRunId } from '../services/course/linkedLesson';
import { getRunId } from '../services/saving/runIds';

/** Whether this tab opened the lesson from a link, as a student does. */
export const useIsLinkedLesson = (scenario: Scenario): boolean =>
  useStore(linkedRunId, (id) => id === getRunId(scenario));
