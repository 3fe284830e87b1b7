import { ONE_VALUE } from './oneValue';
import { REPLICATED_STORE } from './replicatedStore';
import { STABLE_LEADER } from './stableLeader';
import type { CoursePart } from './types';

export const COURSE_PARTS: readonly CoursePart[] = [ONE_VALUE, REPLICATED_STORE, STABLE_LEADER];
