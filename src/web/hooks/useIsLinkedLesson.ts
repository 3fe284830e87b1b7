import { useStore } from 'zustand';
import type { Scenario } from '#engine/scenario/format/index';
import { digestScenario } from '#engine/scenario/sharing/digests';
import { linkedDigest } from '../services/course/linkedLesson.ts';

/** Whether this browser tab opened the lesson from a shared link, as a student would. */
export const useIsLinkedLesson = (scenario: Scenario): boolean =>
  useStore(linkedDigest, (digest) => digest !== null && digest === digestScenario(scenario));
