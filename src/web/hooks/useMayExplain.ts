import { useSession } from './useSession.ts';

/**
 * Whether hovering may show explanations. They are off while a quiz question is open, because they
 * could give away its answer.
 */
export const useMayExplain = (): boolean => useSession(({ lesson }) => !lesson.question);
