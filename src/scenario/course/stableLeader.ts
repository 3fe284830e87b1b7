import type { CoursePart } from './types';

export const STABLE_LEADER: CoursePart = {
  title: 'A stable leader',
  lab: 'CS 505, DSLabs',
  lessons: [],
};
