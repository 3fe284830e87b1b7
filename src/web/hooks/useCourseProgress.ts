import { useSyncExternalStore } from 'react';
import {
  type CourseProgress,
  parseProgress,
  readProgressText,
  subscribeToProgress,
} from '../services/course/courseProgress.ts';

/** Follows this tab and the others. Outside a browser there is no progress. */
export const useCourseProgress = (): CourseProgress =>
  parseProgress(useSyncExternalStore(subscribeToProgress, readProgressText, () => ''));
