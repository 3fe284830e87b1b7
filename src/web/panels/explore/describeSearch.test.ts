import { describe, expect, test } from 'vitest';
import { describeWorkload } from '#engine/scenario/explore/scope';
import { createRun } from '#engine/scenario/run';
import { renderPhrase } from '#protocols/shared/phrase';
import { playUntil, scenario } from '#testing/engine/scenario/cluster.testkit';
import { createSearchResult } from '#testing/web/panels/fakeExplorer.testkit';
import { describeProofSize, getFoundBranchName, summarizeSearchResult } from './describeSearch';
import type { SearchQuery } from './exploreController';

const ASKED: SearchQuery = {
  kind: 'explore',
  isKnown: false,
  from: 'event 12',
  goal: null,
  property: null,
  isHarmOnly: false,
  priorViolation: null,
  scope: { start: '', bounds: '', assumptions: [] },
  isPruned: false,
  bounds: { timeouts: 2, rounds: 2, losses: 1 },
  size: null,
  protocol: 'basic',
  covers: '3 servers and 2 proposals',
  broken: [],
};

describe('summarizing a search result', () => {
  test('an exhaustive search is a proof, and states its scope', () => {
    const { tone, headline, detail } = summarizeSearchResult(
      createSearchResult({ verdict: 'exhausted' }),
      ASKED,
    );
    expect(tone).toBe('proof');
    expect(headline).toBe(
      'All 12\u00a0345 states that 3 servers and 2 proposals can reach from event 12, without crashes and within the bounds and assumptions below, are safe.',
    );
    expect(detail).toBe(
      'Nothing was left out: a proof for this starting point, these bounds and these assumptions only.',
    );
  });

  test('a search for one property does not call the states safe', () => {
    const { headline } = summarizeSearchResult(createSearchResult({}), {
      ...ASKED,
      property: 'SD-agreement',
    });
    expect(headline).toMatch(/^SD-agreement holds in all /);
    expect(headline).not.toContain('safe');
  });

  test('reports when a run needs a faulty clock', () => {
    const earlyExpiry = { acceptor: 'S2', holder: 'S1' };
    const found = createSearchResult({
      verdict: 'violation',
      violated: 'PM-one-lease',
      run: [],
      earlyExpiry,
    });
    expect(summarizeSearchResult(found, ASKED)).toMatchObject({
      headline: expect.stringContaining('with a wrong clock'),
      detail: expect.stringContaining('S2 lets its grant expire before the lease of S1'),
    });
  });

  test('pruned states are mentioned', () => {
    const verdict = summarizeSearchResult(createSearchResult({ verdict: 'exhausted' }), {
      ...ASKED,
      isPruned: true,
    });
    expect(verdict.detail).toContain('Nothing was left out except beyond');
  });

  test('with a bug enabled, safe only means that the bounds do not expose it', () => {
    const broken = ['no-promise-check'];
    const verdict = summarizeSearchResult(createSearchResult({ verdict: 'exhausted' }), {
      ...ASKED,
      broken,
    });
    expect(verdict.detail).toContain(
      'This holds although this bug is enabled: “The acceptor ignores its promise”.',
    );
  });

  test('a bug that only slows the cluster is not reported as a violation', () => {
    const verdict = summarizeSearchResult(createSearchResult({}), {
      ...ASKED,
      broken: ['no-back-off'],
    });
    expect(verdict.detail).toContain('breaks no safety rule');
    const needsMore = 'A violation needs another starting point';
    expect(verdict.detail).not.toContain(needsMore);
    const unsafe = { ...ASKED, broken: ['no-promise-check'] };
    expect(summarizeSearchResult(createSearchResult({}), unsafe).detail).toContain(needsMore);
  });

  test('nothing is proved if nothing can happen', () => {
    for (const goal of [null, '{ "leader": null }']) {
      const verdict = summarizeSearchResult(createSearchResult({ states: 1, transitions: 0 }), {
        ...ASKED,
        goal,
      });
      expect(verdict.tone).toBe('open');
      expect(verdict.headline).toBe('Nothing can happen from event 12: nothing was tried.');
    }
  });

  test('a bug that had no effect is not proved safe', () => {
    const question = { ...ASKED, broken: ['no-promise-check'] };
    const verdict = summarizeSearchResult(createSearchResult({ asIfRight: true }), question);
    expect(verdict.tone).toBe('open');
    expect(verdict.headline).toBe(
      '“The acceptor ignores its promise” made no difference from event 12 on.',
    );
    const stopped = createSearchResult({
      asIfRight: true,
      verdict: 'bounded',
      boundedBy: 'the time',
    });
    const { headline, detail } = summarizeSearchResult(stopped, question);
    expect(headline + detail).not.toContain('no difference');
    expect(detail).toMatch(/stopped before it triggered “The acceptor ignores its promise”\.$/);
  });

  test('a proof names the size of its cluster', () => {
    const size = { protocol: 'basic', acceptors: 3, proposers: 3, rounds: 1 } as const;
    const question: SearchQuery = { ...ASKED, kind: 'prove', size };
    const verdict = summarizeSearchResult(
      createSearchResult({ verdict: 'exhausted', states: 69_568 }),
      question,
    );
    expect(verdict.headline).toBe(
      'All 69\u00a0568 states that can be reached with 3 acceptors and 3 proposers, without crashes and within the bounds and assumptions below, are safe.',
    );
  });

  test('a search that stopped early is no proof, and names the limit', () => {
    const found = createSearchResult({
      verdict: 'bounded',
      boundedBy: 'the number of states',
      depth: 14,
    });
    expect(summarizeSearchResult(found, ASKED)).toMatchObject({
      tone: 'open',
      headline: 'No violation in 12\u00a0345 states, up to 14 steps deep.',
      detail: expect.stringMatching(/^Stopped by the number of states: no proof\./),
    });
    expect(summarizeSearchResult(found, { ...ASKED, isKnown: true }).headline).toMatch(
      /^No shorter way in/,
    );
  });

  test('a violation gives the number of steps and the property', () => {
    const run = [
      { type: 'drop', wire: 1, at: 0 },
      { type: 'drop', wire: 2, at: 0 },
    ] as const;
    const found = createSearchResult({ verdict: 'violation', violated: 'SD-agreement', run });
    expect(summarizeSearchResult(found, ASKED)).toEqual({
      tone: 'bad',
      headline: 'Safety violated in 2 steps.',
      detail:
        'What must hold: “At most one value is ever chosen in an instance, and all servers learn the same value.” (SD-agreement). No run within these bounds is shorter.',
    });
    expect(summarizeSearchResult({ ...found, phase: 'walks' }, ASKED).detail).toContain(
      'may be a shorter',
    );
    expect(renderPhrase(getFoundBranchName(found, ASKED))).toMatch(
      /^Counterexample: At most one value/,
    );
  });

  test('a goal is reached or unreachable', () => {
    const question = { ...ASKED, goal: '{ "leader": null }' };
    const run = [{ type: 'drop', wire: 1, at: 0 }] as const;
    const met = createSearchResult({ verdict: 'goal', run });
    expect(summarizeSearchResult(met, question)).toMatchObject({
      tone: 'met',
      headline: 'Found, in 1 step.',
    });
    expect(renderPhrase(getFoundBranchName(met, question))).toBe('Found: { "leader": null }');
    expect(
      summarizeSearchResult(createSearchResult({ verdict: 'exhausted' }), question),
    ).toMatchObject({
      tone: 'proof',
      headline: expect.stringMatching(/^The condition never holds/),
    });
  });
});

test('a proof is described in advance', () => {
  const size = { protocol: 'basic', acceptors: 3, proposers: 2, rounds: 1 } as const;
  expect(describeProofSize(size)).toEqual({
    what: '2 of 3 servers propose a value each for one instance. No server uses more than 1 ballot. Messages arrive in any order, or never.',
    warning: '',
  });
  expect(describeProofSize({ ...size, acceptors: 5, rounds: 3 })).toEqual({
    what: expect.stringContaining('more than 3 ballots'),
    warning: expect.stringContaining('too many states'),
  });
});

describe('search scope', () => {
  const covered = (script: readonly unknown[], cluster: object = {}) => {
    const run = createRun(scenario(script, cluster), { lenient: true });
    return describeWorkload(playUntil(run, run.initial, 50));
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
      '3 servers and 2 client requests',
      ['x', 'y'].map((value) => ({ call: { clerk: 'C1', op: 'put', key: 'k', value } })),
      { clerks: 1 },
    ],
  ])('%s', (expected, script, cluster) => expect(covered(script, cluster)).toBe(expected));
});
