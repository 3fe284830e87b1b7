import { expect, test } from 'vitest';
import { layoutBranchTree } from './branchTreeLayout';

test('each branch starts at its fork point, below its parent', () => {
  const branch = { name: '', by: null, isCurrent: false };
  const twigs = layoutBranchTree([
    { ...branch, id: 0, parent: null, forkEventIndex: 0, length: 40 },
    { ...branch, id: 3, parent: 0, forkEventIndex: 10, length: 80, isCurrent: true },
    { ...branch, id: 4, parent: 3, forkEventIndex: 60, length: 61 },
  ]);
  expect(twigs).toEqual([
    { id: 0, from: 0, to: 0.5, row: 0, parentRow: 0, isCurrent: false },
    { id: 3, from: 0.125, to: 1, row: 1, parentRow: 0, isCurrent: true },
    { id: 4, from: 0.75, to: 61 / 80, row: 2, parentRow: 1, isCurrent: false },
  ]);
});

test('an empty run causes no division by zero', () => {
  const empty = {
    id: 0,
    name: '',
    by: null,
    parent: null,
    forkEventIndex: 0,
    length: 0,
    isCurrent: true,
  };
  expect(layoutBranchTree([empty])).toMatchObject([{ from: 0, to: 0 }]);
});
