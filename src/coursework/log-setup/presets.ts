import type { TypedCell, TypedLog } from '#engine/scenario/format/types';

/**
 * A ready-made example for the grid of the *Set up a log* dialog. Each is about a new leader, and
 * so uses Multi-Paxos.
 */
export interface Preset {
  readonly title: string;
  readonly summary: string;
  readonly log: TypedLog;
}

const HOLE: TypedCell = { text: '' };
const accepted = (text: string): TypedCell => ({ text });
const decided = (text: string): TypedCell => ({ text, decided: true });

/** The examples that *Set up a log* offers. The first two come from the CS 505 lecture slides. */
export const PRESETS: readonly Preset[] = [
  {
    title: 'Two holes',
    summary: 'An Append is decided, but waits behind two empty slots',
    log: {
      rows: [
        [decided('put(a,1)'), HOLE, HOLE, decided('append(a,2)')],
        [decided('put(a,1)'), HOLE, HOLE, decided('append(a,2)')],
        [decided('put(a,1)'), HOLE, HOLE, decided('append(a,2)')],
      ],
      crashed: [],
      successor: 1,
    },
  },
  {
    title: 'A takeover',
    summary: 'The new leader hears of B, but not of A',
    log: {
      rows: [[accepted('A 1.S2'), accepted('B 1.S2')], [HOLE, accepted('B 1.S2')], []],
      crashed: [1],
      successor: 3,
    },
  },
  {
    title: 'Rival values',
    summary: 'Two servers have accepted different values in one slot',
    log: { rows: [[accepted('A 1.S1')], [], [accepted('B 1.S3')]], crashed: [], successor: 2 },
  },
];
