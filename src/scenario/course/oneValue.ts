import type { CoursePart } from './types';

export const ONE_VALUE: CoursePart = {
  title: 'One value',
  lessons: [],
};
