/**
 * Cluster settings with the small-quorum bug. Under `TWO_DECISIONS_SCRIPT`, two servers each decide
 * their own value, which violates agreement.
 */
export const SMALL_QUORUM_CLUSTER = {
  protocol: 'basic',
  delivery: 'manual',
  broken: ['small-quorum'],
};

export const TWO_DECISIONS_SCRIPT = [
  { start: { peer: 'S1', seq: 0, value: 'A' } },
  { start: { peer: 'S2', seq: 0, value: 'B' } },
];

/**
 * Cluster settings with a bug in which a server answers reads from its own store. Under
 * `STALE_READ_SCRIPT`, it returns a stale value.
 */
export const LOCAL_READ_CLUSTER = {
  protocol: 'basic',
  clerks: 2,
  seed: 3,
  delivery: 'auto',
  broken: ['local-read'],
};

export const STALE_READ_SCRIPT = [
  {
    partition: [
      ['S1', 'S2', 'C1'],
      ['S3', 'C2'],
    ],
  },
  { call: { clerk: 'C1', op: 'put', key: 'x', value: '1', to: ['S1'], wait: 5000 } },
  { at: 400, call: { clerk: 'C2', op: 'get', key: 'x', to: ['S3'], wait: 5000 } },
];
