import type { CoursePart } from './types';

export const REPLICATED_STORE: CoursePart = {
  title: 'A replicated store',
  lab: 'MIT 6.824',
  lessons: [],
};
