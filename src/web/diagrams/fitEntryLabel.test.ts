import { cross, range } from 'd3-array';
import { expect, test } from 'vitest';
import { encodeOperation } from '#protocols/shared/kv/index';
import { fitEntryLabel } from './fitEntryLabel.ts';
import { fitCell } from './log/layout/fitCell.ts';
import { getTextWidth } from './textWidth.ts';

test('a shortened operation fits its room and keeps its value, also in a cell of the log', () => {
  const keys = range(1, 30).map((length) => 'user:1001:balance:in:euro:cents'.slice(0, length));
  for (const [key, width] of cross(keys, range(4.25, 14))) {
    const operation = encodeOperation({ clerk: 101, id: 1, op: 'put', key, value: '200' });
    const text = `${key}=200`;
    const label = fitEntryLabel(operation, width);
    expect(label === text).toBe(getTextWidth(text) <= width);
    const cell = { kind: 'applied', value: { text }, operation, status: '', detail: '' };
    const [[inCell]] = fitCell(cell, { cellWidth: width, cellLines: 1 });
    for (const shown of [label, inCell.text]) {
      expect(shown).toMatch(/^u.*=200$/);
      expect(getTextWidth(shown)).toBeLessThanOrEqual(width);
    }
  }
});
