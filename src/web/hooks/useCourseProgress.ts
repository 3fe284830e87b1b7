import { useSyncExternalStore } from 'react';
import {
  type CourseProgress,
  parseProgress,
  readProgressText,
  subscribeToProgress,
} from '../services/course/courseProgress.ts';

/**
 * Returns the user's saved progress in the course, and re-renders when any browser tab changes it.
 * Outside a browser, the progress is empty.
 */
export const useCourseProgress = (): CourseProgress =>
  parseProgress(useSyncExternalStore(subscribeToProgress, readProgressText, () => ''));
