import type { SlideText } from './types.ts';

const WRITES = ['a=x', 'a=y'];

/**
 * The slides of the first chapter of the introductory tour. Its servers do not run Paxos yet, so it
 * shows fixed figures instead of a simulation.
 */
export const THE_PROBLEM: readonly SlideText[] = [
  {
    heading: 'Three copies',
    figure: 'three-stores',
    text: 'Servers S1, S2 and S3 each keep a copy of a key/value **store** for clients C1 and C2, so that the data survives a crash.',
    notes:
      'The store maps keys to values, and starts empty. The servers share no memory or disk, so they can keep their copies the same only by sending messages.',
  },
  {
    heading: 'Two writes',
    figure: 'two-writes',
    values: WRITES,
    text: 'In this diagram, time runs to the right, and arrows are messages. C1 asks S1 to set **a=x**, and C2 asks S3 to set **a=y**.',
    notes:
      'A client may ask any server, so that it does not depend on one. Neither S1 nor S3 knows about the other’s request.',
  },
  {
    heading: 'The copies differ',
    figure: 'crossed-writes',
    values: WRITES,
    text: 'Suppose that servers pass writes on, and apply each as it arrives. The writes arrive in different orders, so the stores differ.',
    notes:
      'Nothing has failed: every message arrived, and every server applied both writes. Yet a client that reads key a gets y from S1 and x from S3.',
  },
  {
    heading: 'One log',
    figure: 'one-log',
    values: WRITES,
    text: 'The fix is to agree on one **log**, a list of the writes in order. Each server applies its copy of the log, so the stores match.',
    notes:
      'Either order would do, as long as every server uses the same one. Here a=y comes second, so every store ends with y.',
  },
  {
    heading: 'Instances',
    figure: 'instances',
    values: WRITES,
    text: 'Each column of the log is an **instance**. Paxos is how the servers agree on one value for it: the write that goes there.',
    notes:
      'Paxos runs separately for each instance, and does not care what the value means. We begin with instance 0 alone.',
  },
];
