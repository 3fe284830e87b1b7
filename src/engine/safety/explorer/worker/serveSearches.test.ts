import { describe, expect, test } from 'vitest';
import { createActorSystemSearch } from '../explore.ts';
import type { SearchLimits } from '../limits.ts';
import { paxosRegister } from '../models/paxosRegister.testkit.ts';
import type { SearchProgress, SearchResult } from '../result.ts';
import type { Search } from '../search.ts';
import type { WorkerCommand, WorkerReport } from './messages.ts';
import { serveSearches } from './serveSearches.ts';

interface Request {
  readonly clients: number;
  readonly limits?: SearchLimits;
}

type A = Search<unknown>;

/** A worker that runs on request, with a clock that advances one millisecond per reading. */
function fakeWorker(wrap: (search: A) => A = (search) => search) {
  const reports: WorkerReport<SearchProgress, SearchResult<unknown>>[] = [];
  const waiting: (() => void)[] = [];
  let time = 0;
  let sendCommand: (order: WorkerCommand<Request>) => void = () => {};
  const now = () => time++;
  serveSearches<Request, SearchProgress, SearchResult<unknown>>(
    {
      listen: (listener) => {
        sendCommand = listener;
      },
      post: (report) => reports.push(structuredClone(report)),
      now,
      later: (callback) => waiting.push(callback),
    },
    ({ clients, limits = {} }) => {
      if (clients < 1) throw new RangeError('nobody asks');
      return wrap(createActorSystemSearch(paxosRegister(3, clients), { now, limits }));
    },
  );
  return {
    reports,
    tell: (order: WorkerCommand<Request>) => sendCommand(order),
    clock: () => time,
    /** Runs this many slices, or to the end. */
    goOn(slices = Number.POSITIVE_INFINITY) {
      for (let i = 0; i < slices; i++) {
        const next = waiting.shift();
        if (next === undefined) return;
        next();
      }
    },
  };
}

const start = (id: number, clients: number, limits?: SearchLimits): WorkerCommand<Request> => ({
  type: 'start',
  id,
  request: limits ? { clients, limits } : { clients },
});

describe('the worker', () => {
  test('searches to the end and reports progress at least four times a second', {
    tags: ['slow'],
  }, () => {
    const worker = fakeWorker();
    worker.tell(start(1, 2));
    let reportedAt = worker.clock();
    let reportCount = 0;
    while (worker.reports.at(-1)?.type !== 'result') {
      worker.goOn(1);
      if (worker.reports.length === reportCount) continue;
      reportCount = worker.reports.length;
      expect(worker.clock() - reportedAt).toBeLessThanOrEqual(250);
      reportedAt = worker.clock();
    }
    expect(worker.reports.length).toBeGreaterThan(3);
    expect(worker.reports.at(-1)).toMatchObject({
      id: 1,
      result: { verdict: 'exhausted', states: 16_668 },
    });
    const states = worker.reports.map((it) =>
      it.type === 'progress' ? it.progress.states : 16_668,
    );
    expect(states).toEqual([...states].sort((a, b) => a - b));
  });

  test('stops within 100 ms and reports a partial result', () => {
    const worker = fakeWorker();
    worker.tell(start(7, 3));
    worker.goOn(10);
    worker.tell({ type: 'stop', id: 7 });
    const stoppedAt = worker.clock();
    worker.goOn();
    expect(worker.clock() - stoppedAt).toBeLessThan(100);
    expect(worker.reports.at(-1)).toMatchObject({
      type: 'result',
      id: 7,
      result: { verdict: 'bounded', bounds: ['stopped'], isComplete: false },
    });
  });

  test('discards a search when the next one starts', () => {
    const worker = fakeWorker();
    worker.tell(start(1, 3));
    worker.goOn(1);
    worker.tell(start(2, 1));
    worker.tell({ type: 'stop', id: 1 });
    worker.goOn();
    expect(worker.reports.filter((it) => it.type === 'result')).toMatchObject([
      { id: 2, result: { verdict: 'exhausted', states: 265 } },
    ]);
  });

  test('reports why a search cannot start, and handles the next', () => {
    const worker = fakeWorker();
    worker.tell(start(1, 0));
    worker.tell(start(2, 1));
    worker.goOn();
    expect(worker.reports).toMatchObject([
      { type: 'failed', id: 1, reason: 'nobody asks' },
      { type: 'result', id: 2 },
    ]);
  });

  test('reports why a search failed', () => {
    const worker = fakeWorker((search) => ({
      ...search,
      run: () => {
        throw new Error('out of order');
      },
    }));
    worker.tell(start(1, 1));
    worker.goOn();
    expect(worker.reports).toEqual([{ type: 'failed', id: 1, reason: 'out of order' }]);
  });

  test('ignores a stop when no search is running', () => {
    const worker = fakeWorker();
    worker.tell({ type: 'stop', id: 3 });
    worker.goOn();
    expect(worker.reports).toEqual([]);
  });
});
