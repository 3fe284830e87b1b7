import { beforeEach, describe, expect, test } from 'vitest';
import { WORKER_READY, type WorkerCommand } from '#engine/safety/explorer/worker/messages';
import type { ExploreRequest } from '#engine/scenario/explore/types';
import { createWorkerExplorer, type WorkerLike } from './workerExplorer.ts';

interface FakeWorker extends WorkerLike {
  readonly orders: WorkerCommand<ExploreRequest>[];
  ended: boolean;
}

let workers: FakeWorker[] = [];
let rings: { ms: number; ring: () => void; cancelled: boolean }[] = [];
let received: unknown[] = [];

const latest = () => workers.at(-1) as FakeWorker;
const postFromWorker = (data: unknown) => latest().onmessage?.({ data });
const figures = { states: 7, transitions: 9, depth: 2, seconds: 0.1, phase: 'breadth' };
const finding = { ...figures, verdict: 'exhausted' };
/** The contents do not matter. */
const REQUEST = { shortest: true } as ExploreRequest;

const listener = {
  progress: (progress: unknown) => received.push(['progress', progress]),
  found: (found: unknown) => received.push(['found', found]),
  failed: (reason: string) => received.push(['failed', reason]),
};

function explorer() {
  return createWorkerExplorer(
    () => {
      const orders: WorkerCommand<ExploreRequest>[] = [];
      const worker: FakeWorker = {
        ...{ onmessage: null, onmessageerror: null, onerror: null, orders, ended: false },
        postMessage: (order) => orders.push(order),
        terminate: () => {
          worker.ended = true;
        },
      };
      workers.push(worker);
      return worker;
    },
    (ms, ring) => {
      const set = { ms, ring, cancelled: false };
      rings.push(set);
      return {
        cancel: () => {
          set.cancelled = true;
        },
      };
    },
  );
}

/** Fires every pending timer. */
function wait(): void {
  for (const { ring, cancelled } of rings) if (!cancelled) ring();
}

beforeEach(() => {
  workers = [];
  rings = [];
  received = [];
});

describe('a search in a worker', () => {
  test('creates the worker on demand, reports progress, and reports its end once', () => {
    const it = explorer();
    expect(workers).toEqual([]);
    it.explore(REQUEST, listener);
    expect(latest().orders).toEqual([{ type: 'start', id: 1, request: REQUEST }]);
    postFromWorker({ type: 'progress', id: 1, progress: figures });
    postFromWorker({ type: 'result', id: 1, result: finding });
    postFromWorker({ type: 'result', id: 1, result: finding });
    wait();
    expect(received).toEqual([
      ['progress', figures],
      ['found', finding],
    ]);
    expect(latest().ended).toBe(false);
  });

  test('is stopped by a message, and late reports from an earlier search are ignored', () => {
    const it = explorer();
    it.stop();
    it.explore(REQUEST, listener);
    postFromWorker(WORKER_READY);
    it.stop();
    it.explore(REQUEST, listener);
    expect(workers).toHaveLength(1);
    expect(latest().orders.map(({ type, id }) => `${type} ${id}`)).toEqual([
      'start 1',
      'stop 1',
      'start 2',
    ]);
    postFromWorker({ type: 'result', id: 1, result: finding });
    expect(received).toEqual([]);
    postFromWorker({ type: 'result', id: 2, result: finding });
    expect(received).toEqual([['found', finding]]);
  });
});

describe('a worker that is still loading', () => {
  test('may take any time, also when it replaces one that was ready', () => {
    const it = explorer();
    for (const failures of [0, 1]) {
      it.explore(REQUEST, listener);
      wait();
      expect([received.length, latest().ended]).toEqual([failures, false]);
      postFromWorker(WORKER_READY);
      wait();
      expect(received[failures]).toEqual(['failed', expect.stringMatching(/stopped responding/)]);
    }
  });

  test('is stopped at once', () => {
    const it = explorer();
    it.explore(REQUEST, listener);
    it.stop();
    expect(received).toEqual([['failed', 'The search was stopped while it was still loading.']]);
    expect(latest().ended).toBe(true);
  });
});

describe('reports a failure once, and uses a new worker for the next search:', () => {
  test.each<[what: string, breaks: (stop: () => void) => void, reason: RegExp]>([
    [
      'an error in the worker',
      () => latest().onerror?.({ message: 'out of memory' }),
      /out of memory/,
    ],
    ['what cannot be read', () => latest().onmessageerror?.(), /could not be read/],
    ['nonsense', () => postFromWorker({ type: 'progress', id: 1 }), /invalid message/],
    ['text', () => postFromWorker('hello'), /invalid message/],
    ['silence', wait, /stopped responding/],
    [
      'silence after a stop',
      (stop) => {
        stop();
        wait();
      },
      /stopped responding/,
    ],
  ])('%s', (_what, breaks, reason) => {
    const it = explorer();
    it.explore(REQUEST, listener);
    postFromWorker(WORKER_READY);
    breaks(it.stop);
    wait();
    expect(received).toEqual([['failed', expect.stringMatching(reason)]]);
    expect(latest().ended).toBe(true);
    it.explore(REQUEST, listener);
    expect(workers).toHaveLength(2);
    postFromWorker({ type: 'result', id: 2, result: finding });
    expect(received.at(-1)).toEqual(['found', finding]);
  });

  test('a search that the worker gives up itself', () => {
    const it = explorer();
    it.explore(REQUEST, listener);
    postFromWorker({ type: 'failed', id: 1, reason: 'no such rule' });
    expect(received).toEqual([['failed', 'The search failed: no such rule']]);
    expect(latest().ended).toBe(false);
  });

  test('a worker that cannot be created', () => {
    const it = createWorkerExplorer(
      () => {
        throw new Error('not allowed here');
      },
      () => ({ cancel: () => {} }),
    );
    it.explore(REQUEST, listener);
    expect(received).toEqual([['failed', 'The search could not start: not allowed here']]);
  });
});
