/*
 * Lists the puzzles of the series *Try to break it*. Each puzzle's run, goal and texts are defined
 * in its scenario file.
 */

import type { ProcessName } from '../format/index.ts';

export const PUZZLES_TITLE = 'Try to break it';

/**
 * Selects the message that a fault applies to: the first message of this kind from `from` to `to`
 * that is due after the previous fault.
 */
export interface FirstMessage {
  readonly kind: string;
  readonly from: ProcessName;
  readonly to: ProcessName;
}

/**
 * A fault in a puzzle's solution: either a message is dropped, or its receiver crashes just after
 * the message arrives.
 */
export type Fault = { readonly drop: FirstMessage } | { readonly crashAfter: FirstMessage };

export interface Puzzle {
  /** The id of the puzzle's scenario. */
  readonly id: string;
  /** The heading under which the puzzle appears in the list of puzzles. */
  readonly group: string;
  /**
   * The proposed values, such as "pear", that appear in the puzzle's title. They are marked so that
   * the browser does not translate them.
   */
  readonly titleValues?: readonly string[];
  /** The lesson and slide of the course that explain the puzzle. Both numbers count from 1. */
  readonly lesson: { readonly number: number; readonly slide: number };
  /**
   * The faults that solve the puzzle in par (the target number of moves). If the puzzle has no
   * solution, these faults show why.
   */
  readonly faults: readonly Fault[];
}

const drop = (kind: string, from: ProcessName, to: ProcessName): Fault => ({
  drop: { kind, from, to },
});

const crashAfter = (kind: string, from: ProcessName, to: ProcessName): Fault => ({
  crashAfter: { kind, from, to },
});

const ONE_VALUE = 'One value';
const LOG = 'A log';
const LEADER = 'A leader';
const HARDER = 'Harder';

export const PUZZLES: readonly Puzzle[] = [
  {
    id: 'puzzles/ask-twice',
    group: ONE_VALUE,
    lesson: { number: 7, slide: 2 },
    faults: [drop('reply', 'S1', 'C1')],
  },
  {
    id: 'puzzles/second-ballot',
    group: ONE_VALUE,
    lesson: { number: 4, slide: 2 },
    faults: [drop('prepare', 'S1', 'S2'), drop('promise', 'S3', 'S1')],
  },
  {
    id: 'puzzles/chosen-unknown',
    group: ONE_VALUE,
    lesson: { number: 3, slide: 11 },
    faults: [drop('accepted', 'S2', 'S1'), drop('accepted', 'S3', 'S1')],
  },
  {
    id: 'puzzles/adopt',
    group: ONE_VALUE,
    lesson: { number: 1, slide: 15 },
    faults: [drop('accept', 'S1', 'S2'), drop('accept', 'S1', 'S3')],
  },
  {
    id: 'puzzles/pear',
    group: ONE_VALUE,
    titleValues: ['pear'],
    lesson: { number: 3, slide: 2 },
    faults: [drop('accept', 'S1', 'S2'), drop('accept', 'S1', 'S3'), drop('prepare', 'S3', 'S1')],
  },
  {
    id: 'puzzles/two-values',
    group: ONE_VALUE,
    lesson: { number: 2, slide: 2 },
    faults: [drop('decided', 'S1', 'S3')],
  },
  {
    id: 'puzzles/break-paxos',
    group: ONE_VALUE,
    lesson: { number: 3, slide: 16 },
    faults: [drop('accept', 'S1', 'S3'), drop('decided', 'S1', 'S3'), drop('promise', 'S1', 'S3')],
  },
  {
    id: 'puzzles/no-op',
    group: LOG,
    lesson: { number: 6, slide: 2 },
    faults: [crashAfter('request', 'C1', 'S1')],
  },
  {
    id: 'puzzles/logged-twice',
    group: LOG,
    lesson: { number: 7, slide: 8 },
    faults: [crashAfter('promise', 'S3', 'S1')],
  },
  {
    id: 'puzzles/append-thrice',
    group: LOG,
    lesson: { number: 7, slide: 2 },
    faults: [drop('reply', 'S1', 'C1'), drop('reply', 'S2', 'C1')],
  },
  {
    id: 'puzzles/stale-read',
    group: LOG,
    lesson: { number: 7, slide: 10 },
    faults: [drop('decided', 'S1', 'S2'), drop('request', 'C1', 'S1')],
  },
  {
    id: 'puzzles/min',
    group: LOG,
    lesson: { number: 8, slide: 6 },
    faults: [crashAfter('decided', 'S1', 'S3')],
  },
  {
    id: 'puzzles/two-leaders',
    group: LEADER,
    lesson: { number: 9, slide: 12 },
    faults: [drop('p1a', 'S2', 'S1'), drop('p2a', 'S2', 'S1')],
  },
  {
    id: 'puzzles/finish-slot',
    group: LEADER,
    lesson: { number: 10, slide: 2 },
    faults: [drop('heartbeat', 'S1', 'S2'), drop('heartbeat', 'S1', 'S3')],
  },
  {
    id: 'puzzles/leader-no-op',
    group: HARDER,
    lesson: { number: 10, slide: 6 },
    faults: [drop('p2a', 'S1', 'S2'), drop('p2a', 'S1', 'S3'), crashAfter('p2b', 'S3', 'S1')],
  },
  {
    id: 'puzzles/lost-vote',
    group: HARDER,
    lesson: { number: 3, slide: 27 },
    faults: [drop('accept', 'S1', 'S3'), drop('accepted', 'S2', 'S1'), drop('prepare', 'S3', 'S1')],
  },
];

export const findPuzzle = (id: string | null): Puzzle | undefined =>
  PUZZLES.find((puzzle) => puzzle.id === id);
