import { CLERK_ADDRESS_BASE, formatAddress } from '#simulator/address';
import type { LogGridModel, LogValue } from '../../../../diagrams/log/types.ts';
import type { ArrowTimeline } from '../../../../diagrams/timeline/types/timelineModel.ts';
import {
  applied,
  buildCluster,
  buildLog,
  buildTimeline,
  emphasize,
  type FixedArrow,
  type FixedCell,
  type FixedRow,
} from './buildModels.ts';

const X = { text: 'a=x', styleIndex: 0 };
const Y = { text: 'a=y', styleIndex: 1 };
const C1 = CLERK_ADDRESS_BASE + 1;
const C2 = CLERK_ADDRESS_BASE + 2;
const SERVERS = [1, 2, 3];

const ARROWS: readonly FixedArrow[] = [
  { from: C1, to: 1, steps: [0, 1], category: 'request', words: ['request', X] },
  { from: C2, to: 3, steps: [0, 1], category: 'request', words: ['request', Y] },
  { from: 1, to: 2, steps: [1, 3], category: 'decided', words: [X] },
  { from: 1, to: 3, steps: [1, 2], category: 'decided', words: [X] },
  { from: 3, to: 2, steps: [1, 4], category: 'decided', words: [Y] },
  { from: 3, to: 1, steps: [1, 2], category: 'decided', words: [Y] },
];

/**
 * The "applies" notes on the figure's timeline. Each server applies a write at the moment it
 * arrives.
 */
const APPLIED = ARROWS.map(({ to, steps, words }) => ({
  lane: to,
  step: steps[1],
  words: ['applies', words.includes(X) ? X : Y],
}));

const UNCOLOURED = buildTimeline(ARROWS, APPLIED);

const CROSSED: ArrowTimeline = {
  ...UNCOLOURED,
  // The two writes' arrows cross, so colour them by value to distinguish them.
  arrows: UNCOLOURED.arrows.map((arrow) => ({ ...arrow, value: arrow.lines[0]?.at(-1) })),
  keptStep: 0,
  lanes: [C1, C2, ...SERVERS].map((id) => ({
    id,
    name: formatAddress(id),
    isClient: !SERVERS.includes(id),
  })),
};

/**
 * The figure's first step, which shows only the clients' requests. It is laid out like the finished
 * timeline, so the arrows do not move in the next step.
 */
const REQUESTS: ArrowTimeline = {
  ...CROSSED,
  arrows: CROSSED.arrows.filter(({ category }) => category === 'request'),
  notes: [],
  plan: CROSSED,
};

const STORE = { slotTerm: 'instance', stateHeading: 'store', storeKey: 'a' };

/**
 * Builds a log diagram that has no slots and shows only each server's key/value store, because the
 * lesson has not introduced the log yet.
 */
const buildStores = (rows: readonly FixedRow[]): LogGridModel =>
  buildLog({ ...STORE, isBesideTimeline: true, rows });

const holds = (lastWrite: LogValue): FixedRow => ({
  cells: [],
  state: lastWrite.text.replace(`${STORE.storeKey}=`, ''),
  lastWrite,
});

const EMPTY_STORES = buildStores(SERVERS.map(() => ({ cells: [], state: '' })));
const DIVERGED_STORES = buildStores([
  holds(Y),
  holds(Y),
  { ...holds(X), problem: 'S3’s store differs from those of S1 and S2.' },
]);

export const THREE_STORES = buildCluster(
  SERVERS.map(() => ({ tag: 'server', rows: [{ name: 'store', words: ['empty'] }] })),
  [],
  [C1, C2].map((id) => ({ id, name: formatAddress(id) })),
);
export const TWO_WRITES = { timeline: REQUESTS, log: EMPTY_STORES };
export const CROSSED_WRITES = { timeline: CROSSED, log: DIVERGED_STORES };

const buildAgreedLog = (first: FixedCell, headings: readonly (string | number)[]): LogGridModel =>
  buildLog({
    ...STORE,
    headings,
    rows: SERVERS.map(() => ({ ...holds(Y), cells: [first, applied(Y)] })),
  });

export const ONE_LOG: LogGridModel = {
  ...buildAgreedLog(applied(X), ['first', 'second']),
  hasWordHeadings: true,
};

export const INSTANCES = buildAgreedLog(emphasize(applied(X)), [0, 1]);
