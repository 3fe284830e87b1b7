import { useSession } from './useSession.ts';

/** Whether pointing may give reasons. While a question is open, one could give its answer away. */
export const useMayExplain = (): boolean => useSession(({ lesson }) => !lesson.question);
