import {
  WORKER_READY,
  type WorkerCommand,
  type WorkerReport,
} from '../../safety/explorer/worker/messages.ts';
import { serveSearches } from '../../safety/explorer/worker/serveSearches.ts';
import { startExploration } from './exploration.ts';
import type { ExploreRequest, SearchProgress, SearchResult } from './types.ts';

interface WorkerScope {
  onmessage: ((event: { readonly data: WorkerCommand<ExploreRequest> }) => void) | null;
  postMessage(report: WorkerReport<SearchProgress, SearchResult> | typeof WORKER_READY): void;
}

const scope = globalThis as unknown as WorkerScope;
const now = () => performance.now();

/**
 * A channel through which the worker yields by sending a message to itself. That message queues
 * behind incoming messages, and is not throttled as a timer would be.
 */
const channel = new MessageChannel();
let next: (() => void) | null = null;
channel.port1.onmessage = () => next?.();

serveSearches<ExploreRequest, SearchProgress, SearchResult>(
  {
    listen(listener) {
      scope.onmessage = ({ data }) => listener(data);
    },
    post: (report) => scope.postMessage(report),
    now,
    later(callback) {
      next = callback;
      channel.port2.postMessage(null);
    },
  },
  (request) => startExploration(request, now),
);
scope.postMessage(WORKER_READY);
