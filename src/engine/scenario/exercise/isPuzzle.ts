import type { Scenario } from '../format/types';

/** A puzzle is played by changing the past of its finished run. An exercise has a `goal` instead, and begins where its script ends. */
export const isPuzzle = ({ challenge }: Scenario): boolean => challenge?.checklist !== undefined;
