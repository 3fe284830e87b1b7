import { decodeScenario, type Scenario } from '#engine/scenario/format/index';

const deliver = (kind: string, from: string, to: string) => ({ deliver: { kind, from, to } });

/**
 * A sample exercise with manual message delivery. The goal is to get "apple" chosen, with S2's
 * help.
 */
export const MANUAL_EXERCISE = {
  format: 'paxoscope/1',
  title: 'Get apple chosen',
  cluster: { protocol: 'basic', edition: 3, peers: 3, delivery: 'manual' },
  playback: { speed: 0.1, step: 'beats' },
  script: [
    { say: { text: 'Three servers have not agreed on anything yet.', show: ['cluster'] } },
    { start: { peer: 'S1', seq: 0, value: 'apple' } },
    { say: { text: 'Get **apple** chosen.', show: ['cluster', 'timeline'] } },
  ],
  challenge: {
    goal: { chosen: { slot: 0, value: 'apple' } },
    allow: ['deliver', 'drop', 'kill'],
    par: 3,
    hints: ['S1 needs one more server.', 'Start with a prepare.', 'Deliver S2’s messages.'],
    solution: [
      deliver('prepare', 'S1', 'S2'),
      deliver('promise', 'S2', 'S1'),
      deliver('accept', 'S1', 'S2'),
    ],
    decoys: [[deliver('prepare', 'S1', 'S2'), deliver('prepare', 'S1', 'S3')]],
    after: 'A value is chosen once a majority accepts it.',
  },
};

/**
 * A sample exercise with automatic message delivery. The goal is to keep S3 from learning the
 * decision.
 */
export const AUTO_EXERCISE = {
  ...MANUAL_EXERCISE,
  title: 'Leave S3 behind',
  cluster: { protocol: 'basic', edition: 3, peers: 3 },
  challenge: {
    goal: {
      decided: { seq: 0, peers: 2 },
      not: { promised: { peer: 'S3', seq: 0, ballot: '1.S1' } },
    },
    allow: ['kill', 'restart'],
    par: 1,
    solution: [{ kill: 'S3' }],
    decoys: [[{ kill: 'S1' }]],
  },
};

export const withChallenge = <T extends { challenge: object }>(file: T, changes: object): T => ({
  ...file,
  challenge: { ...file.challenge, ...changes },
});

export function toScenario(file: object): Scenario {
  const decoded = decodeScenario(JSON.stringify(file));
  if (!decoded.ok) throw new Error(`${decoded.pointer}: ${decoded.reason}`);
  return decoded.scenario;
}
