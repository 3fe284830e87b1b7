import { describe, expect, test } from 'vitest';
import { log, votes } from '#testing/protocols/multi.testkit';
import { formatBallot } from '../shared/ballot.ts';
import type { PromiseReport } from './leaderTypes.ts';
import { mergeReports } from './mergeReports.ts';

interface ReportSpec {
  readonly votes?: string;
  readonly decided?: string;
  readonly cleared?: number;
}

const report = (spec: ReportSpec, i: number): PromiseReport => ({
  from: i + 1,
  accepted: votes(spec.votes),
  decided: log(spec.decided),
  cleared: spec.cleared ?? 0,
});

/** Merges the reports at a server whose log is `[decided, executed, cleared]`. */
function merge(
  [decided, executed = 0, cleared = 0]: [string, number?, number?],
  ...spec: ReportSpec[]
) {
  const { known, open, last } = mergeReports(spec.map(report), {
    decided: log(decided),
    executed,
    cleared,
  });
  return {
    known: known.map(({ slot, value }) => `${slot}=${value}`).join(' '),
    open: open
      .map(({ slot, value, reported }) => `${slot}=${value} of ${formatBallot(reported)}`)
      .join(', '),
    last,
  };
}

describe('the reports of a majority for one slot (PMMC 2.4, pmax):', () => {
  test('nothing at all: nothing is open', () => {
    expect(merge([''], {}, {})).toEqual({ known: '', open: '', last: 0 });
  });

  test('a vote is adopted from any acceptor that reports it', () => {
    const taken = { known: '', open: '1=a of 1.S2', last: 1 };
    expect(merge([''], { votes: '1=1.S2:a' }, {})).toEqual(taken);
    expect(merge([''], {}, { votes: '1=1.S2:a' })).toEqual(taken);
  });

  test.each([
    ['a higher round', '1=2.S1:b', '1=1.S3:a', '1=b of 2.S1'],
    ['a higher server of the same round', '1=1.S2:b', '1=1.S1:a', '1=b of 1.S2'],
  ])(
    'of several votes the one with the highest ballot, in any order: %s',
    (_why, high, low, open) => {
      expect(merge([''], { votes: high }, { votes: low }).open).toBe(open);
      expect(merge([''], { votes: low }, { votes: high }).open).toBe(open);
      expect(merge([''], {}, { votes: low }, { votes: high }, {}).open).toBe(open);
    },
  );

  test('each slot has its own highest vote', () => {
    expect(merge([''], { votes: '1=1.S1:a 2=2.S2:b' }, { votes: '1=2.S2:c 2=1.S1:d' }).open).toBe(
      '1=c of 2.S2, 2=b of 2.S2',
    );
  });

  test('a value reported as chosen is learned and not proposed, regardless of the votes', () => {
    expect(merge([''], { votes: '1=3.S3:z' }, { decided: '1=a' })).toEqual({
      known: '1=a',
      open: '',
      last: 1,
    });
    expect(merge([''], { decided: '1=a' }, { votes: '1=3.S3:z' }).known).toBe('1=a');
  });

  test('a gap below a vote or a decision gets the no-op', () => {
    expect(merge([''], { votes: '3=1.S2:c' }, {})).toEqual({
      known: '',
      open: '1=no-op of –, 2=no-op of –, 3=c of 1.S2',
      last: 3,
    });
    expect(merge([''], { decided: '2=b' }, {})).toEqual({
      known: '2=b',
      open: '1=no-op of –',
      last: 2,
    });
  });

  test('gaps reach up to the last slot that anybody reports, not only its own', () => {
    expect(merge(['1=a', 1], { votes: '2=1.S1:b' }, { votes: '4=1.S1:d' }, {}).open).toBe(
      '2=b of 1.S1, 3=no-op of –, 4=d of 1.S1',
    );
    expect(merge(['4=d', 0], { votes: '1=1.S1:a' }, {})).toEqual({
      known: '',
      open: '1=a of 1.S1, 2=no-op of –, 3=no-op of –',
      last: 4,
    });
  });
});

describe('a local decision', () => {
  test('is neither learned nor proposed again', () => {
    const own = { votes: '1=1.S1:a 2=1.S1:b 3=1.S1:c', decided: '1=a 3=c' };
    expect(merge(['1=a 3=c', 1], own, { votes: '1=1.S1:a', decided: '1=a' })).toEqual({
      known: '',
      open: '2=b of 1.S1',
      last: 3,
    });
  });

  test('counts for the next free slot, even if no acceptor reports it', () => {
    expect(merge(['1=a 2=b', 2], {}, {})).toEqual({ known: '', open: '', last: 2 });
  });

  test('counts even when all of it is garbage-collected', () => {
    expect(merge(['', 5, 5], {}, { cleared: 5 })).toEqual({ known: '', open: '', last: 5 });
    expect(merge(['', 5, 5], {}, { votes: '7=1.S2:g' }).open).toBe('6=no-op of –, 7=g of 1.S2');
  });
});

describe('slots that another server has garbage-collected', () => {
  test('is applied by everybody: no gap, and no no-op', () => {
    // S2 has garbage-collected slots 1 to 3. S1 has executed them but not yet heard that all others
    // have.
    expect(merge(['1=a 2=b 3=c', 3], {}, { cleared: 3, votes: '5=1.S2:e' })).toEqual({
      known: '',
      open: '4=no-op of –, 5=e of 1.S2',
      last: 5,
    });
  });

  test('is left out even where this server knows nothing of it', () => {
    expect(merge([''], {}, { cleared: 3, votes: '4=1.S2:d' })).toEqual({
      known: '',
      open: '4=d of 1.S2',
      last: 4,
    });
    expect(merge([''], { cleared: 2 }, { cleared: 3 })).toEqual({ known: '', open: '', last: 3 });
  });

  test('an old vote there is not taken up again', () => {
    expect(merge(['', 3, 1], { votes: '2=1.S1:b' }, { cleared: 3 }).open).toBe('');
  });
});
