import { expect, test } from 'vitest';
import { getDefaultStart, layoutLogGrid } from './layout';

function layout(servers: number, width: number, height: number, hasBands = false) {
  const field = { kind: 'entries', shortHeading: 'store', width: 16 };
  const model = {
    chosenHeading: 'chosen',
    fields: hasBands ? [field, { kind: 'band' }] : [field],
    rows: Array.from({ length: servers }, (_, i) => ({
      name: `S${i + 1}`,
      detail: '',
      values: hasBands ? [{}, { band: {} }] : [{}],
    })),
    valueLength: 8,
    footerLines: 2,
  };
  return layoutLogGrid(model as never, { width, height, density: 'compact' });
}

test('puts the fields beside the cells in a wide box, and below them in a narrow one', () => {
  expect(layout(3, 76, 19)).toMatchObject({
    hasFieldsBelow: false,
    isSingleLine: false,
    overflows: false,
  });
  expect(layout(3, 31, 40)).toMatchObject({
    hasFieldsBelow: true,
    visibleColumns: 4,
    overflows: false,
  });
});

test('uses single-line cells before it overflows, and never shrinks the text', () => {
  expect(layout(9, 76, 24)).toMatchObject({ isSingleLine: true, overflows: false });
  expect(layout(9, 76, 10)).toMatchObject({ scale: 1, overflows: true, isSingleLine: true });
  expect(layout(3, 0, 0)).toMatchObject({ scale: 1, visibleColumns: 1 });
});

test('bands become lines before they cost a panel its two-line cells', () => {
  expect(layout(3, 76, 24, true)).toMatchObject({ hasSlimBands: false, isSingleLine: false });
  expect(layout(3, 76, 15, true)).toMatchObject({
    hasSlimBands: true,
    isSingleLine: false,
    overflows: false,
  });
});

test('shows the newest columns unless that hides the focused one', () => {
  expect([null, 97, 40, 0].map((focus) => getDefaultStart(100, 5, focus))).toEqual([95, 95, 39, 0]);
  expect(getDefaultStart(3, 5, 2)).toBe(0);
});
