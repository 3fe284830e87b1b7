import { describe, expect, test } from 'vitest';
import { textOf } from '../../protocol/saying';
import { playOn, scenario } from '../../scenarios/cluster.testkit';
import { describeWorkload } from '../../scenarios/explore/scope';
import { createRun } from '../../scenarios/run';
import { finding } from './explorer.testkit';
import { nameOfFound, proofWords, verdictOf } from './exploreWords';
import type { Question } from './exploring';

const ASKED: Question = {
  kind: 'explore',
  isKnown: false,
  from: 'event 12',
  goal: null,
  property: null,
  priorViolation: null,
  scope: { start: '', bounds: '', assumptions: [] },
  isPruned: false,
  bounds: { timeouts: 2, rounds: 2, losses: 1 },
  size: null,
  protocol: 'basic',
  covers: '3 servers and 2 proposals',
  broken: [],
};

describe('what a finding comes to', () => {
  test('all was seen: a proof, and of what', () => {
    const { tone, headline, detail } = verdictOf(finding({ verdict: 'exhausted' }), ASKED);
    expect(tone).toBe('proof');
    expect(headline).toBe(
      'All 12\u00a0345 states that 3 servers and 2 proposals can reach from event 12, without crashes and within the bounds and assumptions below, are safe.',
    );
    expect(detail).toBe(
      'Nothing was left out: a proof for this starting point, these bounds and these assumptions only.',
    );
  });

  test('a search for one property does not call the states safe', () => {
    const { headline } = verdictOf(finding({}), { ...ASKED, property: 'SD-agreement' });
    expect(headline).toMatch(/^SD-agreement holds in all /);
    expect(headline).not.toContain('safe');
  });

  test('a run that needs a wrong clock says so', () => {
    const earlyExpiry = { acceptor: 'S2', holder: 'S1' };
    const found = finding({ verdict: 'violation', violated: 'PM-one-lease', run: [], earlyExpiry });
    expect(verdictOf(found, ASKED)).toMatchObject({
      headline: expect.stringContaining('with a wrong clock'),
      detail: expect.stringContaining('S2 lets its grant expire before the lease of S1'),
    });
  });

  test('what was not gone on from is left out, and said to be', () => {
    const verdict = verdictOf(finding({ verdict: 'exhausted' }), { ...ASKED, isPruned: true });
    expect(verdict.detail).toContain('Nothing was left out but what lies beyond');
  });

  test('with a wrong rule, safe means that the limits do not show it', () => {
    const broken = ['no-promise-check'];
    const verdict = verdictOf(finding({ verdict: 'exhausted' }), { ...ASKED, broken });
    expect(verdict.detail).toContain(
      'This although this rule is wrong on purpose: “Accept without looking at the promise”.',
    );
  });

  test('a wrong rule that only makes slow is not said to break anything elsewhere', () => {
    const verdict = verdictOf(finding({}), { ...ASKED, broken: ['no-back-off'] });
    expect(verdict.detail).toContain('breaks no safety property');
    expect(verdict.detail).not.toContain('What breaks then');
  });

  test('where nothing can happen nothing is proved', () => {
    for (const goal of [null, '{ "leader": null }']) {
      const verdict = verdictOf(finding({ states: 1, transitions: 0 }), { ...ASKED, goal });
      expect(verdict.tone).toBe('open');
      expect(verdict.headline).toBe('Nothing can happen from event 12: nothing was tried.');
    }
  });

  test('a wrong rule that made no difference is not proved to be safe', () => {
    const question = { ...ASKED, broken: ['no-promise-check'] };
    const verdict = verdictOf(finding({ asIfRight: true }), question);
    expect(verdict.tone).toBe('open');
    expect(verdict.headline).toBe(
      '“Accept without looking at the promise” made no difference from event 12 on.',
    );
    const stopped = finding({ asIfRight: true, verdict: 'bounded', boundedBy: 'the time' });
    expect(verdictOf(stopped, question).detail).toMatch(/made no difference\.$/);
  });

  test('a proof names the size of its cluster', () => {
    const size = { protocol: 'basic', acceptors: 3, proposers: 3, rounds: 1 } as const;
    const question: Question = { ...ASKED, kind: 'prove', size };
    const verdict = verdictOf(finding({ verdict: 'exhausted', states: 69_568 }), question);
    expect(verdict.headline).toBe(
      'All 69\u00a0568 states that can be reached with 3 acceptors and 3 proposers, without crashes and within the bounds and assumptions below, are safe.',
    );
  });

  test('stopped early: no proof, and by what', () => {
    const found = finding({ verdict: 'bounded', boundedBy: 'the number of states', depth: 14 });
    expect(verdictOf(found, ASKED)).toMatchObject({
      tone: 'open',
      headline: 'No violation in 12\u00a0345 states, up to 14 steps deep.',
      detail: expect.stringMatching(/^Stopped by the number of states: no proof\./),
    });
    expect(verdictOf(found, { ...ASKED, isKnown: true }).headline).toMatch(/^No shorter way in/);
  });

  test('broken: in how many steps, and what', () => {
    const run = [
      { type: 'drop', wire: 1, at: 0 },
      { type: 'drop', wire: 2, at: 0 },
    ] as const;
    const found = finding({ verdict: 'violation', violated: 'SD-agreement', run });
    expect(verdictOf(found, ASKED)).toEqual({
      tone: 'bad',
      headline: 'Broken in 2 steps.',
      detail:
        'No longer true: “At most one value is ever chosen in an instance, and all who learn learn the same.” (SD-agreement) No run within these bounds is shorter.',
    });
    expect(verdictOf({ ...found, phase: 'walks' }, ASKED).detail).toContain('may be a shorter');
    expect(textOf(nameOfFound(found, ASKED))).toMatch(/^Counterexample: At most one value/);
  });

  test('a goal: met, or never', () => {
    const question = { ...ASKED, goal: '{ "leader": null }' };
    const run = [{ type: 'drop', wire: 1, at: 0 }] as const;
    const met = finding({ verdict: 'goal', run });
    expect(verdictOf(met, question)).toMatchObject({ tone: 'met', headline: 'Found, in 1 step.' });
    expect(textOf(nameOfFound(met, question))).toBe('Found: { "leader": null }');
    expect(verdictOf(finding({ verdict: 'exhausted' }), question)).toMatchObject({
      tone: 'proof',
      headline: expect.stringMatching(/^It never comes to that/),
    });
  });
});

test('what would be proved is told before', () => {
  const size = { protocol: 'basic', acceptors: 3, proposers: 2, rounds: 1 } as const;
  expect(proofWords(size)).toEqual({
    what: '2 of 3 servers propose a value each for one instance. No server uses more than 1 ballot. Messages come in any order, or never.',
    warning: '',
  });
  expect(proofWords({ ...size, acceptors: 5, rounds: 3 })).toEqual({
    what: expect.stringContaining('more than 3 ballots'),
    warning: expect.stringContaining('too many states'),
  });
});

describe('what a search covers', () => {
  const covered = (script: readonly unknown[], cluster: object = {}) => {
    const run = createRun(scenario(script, cluster), true);
    return describeWorkload(playOn(run, run.initial, 50));
  };

  test.each([
    ['3 servers and no proposal', [], {}],
    ['3 servers and 1 proposal', [{ start: { peer: 'S1', seq: 0, value: 'x' } }], {}],
    [
      '5 servers and 2 proposals',
      ['x', 'y'].map((value, seq) => ({ start: { peer: 'S1', seq, value } })),
      { peers: 5 },
    ],
    [
      '3 servers and 2 calls',
      ['x', 'y'].map((value) => ({ call: { clerk: 'C1', op: 'put', key: 'k', value } })),
      { clerks: 1 },
    ],
  ])('%s', (words, script, cluster) => expect(covered(script, cluster)).toBe(words));
});
