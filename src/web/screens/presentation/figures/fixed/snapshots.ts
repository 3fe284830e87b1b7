import { applied, buildLog, buildTimeline, emphasize, type FixedCell } from './buildModels.ts';

const put = (value: string, styleIndex: number) => ({ text: `k=${value}`, styleIndex });

const OLD_SLOTS = ['a', 'b', 'c'].map(put).map(applied);
const NEXT = put('d', 3);
const SNAPSHOT = { text: 'snapshot', styleIndex: 4 };
const SAVED: FixedCell = { kind: 'applied', value: SNAPSHOT, status: 'k is c' };
const DOWN = { cells: [], isCrashed: true };

export const FULL_LOG = buildLog({
  slotTerm: 'slot',
  rows: [{ cells: OLD_SLOTS }, { cells: OLD_SLOTS }, DOWN],
});

export const COMPACTED_LOG = buildLog({
  slotTerm: 'slot',
  headings: ['1–3', 4, 5],
  rows: [{ cells: [emphasize(SAVED)] }, { cells: [emphasize(SAVED)] }, DOWN],
});

export const TRANSFER = buildTimeline(
  [
    { from: 3, to: 1, steps: [0, 1], category: 'request', words: ['I need slot 1'] },
    {
      from: 1,
      to: 3,
      steps: [1, 2],
      category: 'decided',
      words: [SNAPSHOT],
      detail: ['slots 1–3'],
    },
    { from: 1, to: 3, steps: [3, 4], category: 'decided', words: [NEXT], detail: ['slot 4'] },
  ],
  [{ lane: 3, step: 0, words: ['restarted'] }],
);

export const TRANSFERRED_LOG = buildLog({
  slotTerm: 'slot',
  headings: ['1–3', 4],
  stateHeading: 'store',
  storeKey: 'k',
  rows: [SAVED, SAVED, emphasize(SAVED)].map((first) => ({
    cells: [first, applied(NEXT)],
    state: 'd',
  })),
});
