import { expect, test } from 'vitest';
import { measureLog } from '../sizes.ts';
import type { LogCell, LogGridModel } from '../types.ts';
import { fitCell, fitEntries } from './fitCell.ts';
import { layoutLogGrid, layoutSharedLog } from './layout.ts';
import { getDefaultStart } from './selectColumns.ts';

function createModel(servers: number): LogGridModel {
  const createField = (id: string, width: number, priority: number) => ({
    id,
    shortHeading: id,
    width,
    inlineWidth: width,
    priority,
  });
  return {
    chosenHeading: 'chosen',
    fields: [createField('min', 3, 1), createField('max', 3, 0), createField('store', 6, 2)],
    rows: Array.from({ length: servers }, (_, i) => ({ name: `S${i + 1}`, values: [{}] })),
    valueWidth: 3.5,
    footerLines: 1,
    columnCount: 5,
  } as unknown as LogGridModel;
}

const layOutPanel = (servers: number, width: number, height: number, isPhone = false) =>
  layoutLogGrid(createModel(servers), { width, height, density: 'compact', isPhone });

test('a narrow panel omits fields, the least important first, to keep its slots', () => {
  const shown = [60, 40, 32, 28].map((width) => {
    const { fields, visibleColumns, hasFieldsBelow } = layOutPanel(3, width, 16);
    expect([visibleColumns >= 2, hasFieldsBelow]).toEqual([true, false]);
    return fields.map(({ id }) => id).join();
  });
  expect(shown).toEqual(['min,max,store', 'min,max,store', 'min,store', 'min,store']);
});

test('however many fields a slide asks for, its grid fits its box and keeps a slot', () => {
  for (let width = 16; width < 40; width++) {
    const options = { width, height: 16, density: 'presentation', maxColumns: 2 };
    const { gridWidth, cellWidth, scale } = layoutLogGrid(
      { ...createModel(3), hasBareNames: true },
      options,
    );
    expect(gridWidth * scale).toBeLessThanOrEqual(width);
    expect(cellWidth).toBeGreaterThanOrEqual(3);
  }
});

test('an optional field takes no room from the latest slots', () => {
  const [, max, store] = createModel(3).fields;
  const model = {
    ...createModel(3),
    columnCount: 4,
    fields: [{ ...max, isOptional: true }, store],
  };
  const layouts = [[store], model.fields].map((fields) => {
    const { minWidth } = measureLog({ ...model, fields }, 4, 'compact');
    return layoutSharedLog(model, { width: minWidth, density: 'compact' }, 5);
  });
  expect(layouts).toMatchObject([
    { visibleColumns: 4, fields: [{ id: 'store' }] },
    { visibleColumns: 4, fields: [{ id: 'max' }, { id: 'store' }] },
  ]);
});

test('only a phone puts the fields below the cells, and it keeps them all', () => {
  expect(layOutPanel(3, 26, 40, true)).toMatchObject({
    hasFieldsBelow: true,
    fields: { length: 3 },
    overflows: false,
  });
});

test('on a phone, only the rows that have fields need room for them', () => {
  const box = {
    width: 26,
    height: 21,
    density: 'presentation',
    isPhone: true,
    maxColumns: 3,
  } as const;
  const model = createModel(5);
  const rows = model.rows.map((row, i) => (i === 0 ? row : { ...row, values: [null] }));
  expect(layoutLogGrid({ ...model, rows }, box)).toMatchObject({
    hasFieldsBelow: true,
    overflows: false,
  });
  expect(layoutLogGrid(model, box)).not.toMatchObject({ hasFieldsBelow: true, overflows: false });
});

test('on a phone, a slide with short values has narrow cells rather than omit a slot', () => {
  const box = { width: 25.2, height: 21, density: 'presentation', isPhone: true } as const;
  const count = (valueWidth: number, maxColumns: number) =>
    layoutLogGrid({ ...createModel(3), hasBareNames: true, valueWidth }, { ...box, maxColumns })
      .visibleColumns;
  expect([count(3.5, 4), count(6, 4), count(3.5, 5)]).toEqual([4, 3, 4]);
});

const word = (cell, cellWidth, cellLines, namesEveryState = false) =>
  fitCell({ detail: '', ...cell }, { cellWidth, cellLines, namesEveryState })
    .map((line) => line.map(({ text }) => text).join(' '))
    .join(' / ');

test('a promise on one line keeps its ballot however narrow it is', () => {
  const cell = { kind: 'promised', detail: '1.S3', status: 'promised' } as LogCell;
  const fit = (cellWidth: number) => word(cell, cellWidth, 1);
  expect([8, 5, 2].map(fit)).toEqual(['promised 1.S3', '1.S3', '1.S3']);
});

test('a replica’s proposal never looks like a bare, decided value', () => {
  const cell = { kind: 'proposed', value: { text: 'a=x' }, status: 'proposed' } as LogCell;
  const narrow = (lines: number) => [7, 5, 4, 3.2].map((width) => word(cell, width, lines));
  expect(narrow(2)).toEqual(['a=x / proposed', 'a=x / proposed', 'a=x / prop.', 'a=x / prop.']);
  expect(narrow(1)).toEqual(['a=x proposed', 'a=x prop.', 'a=x ?', 'a=x ?']);
});

test('uses single-line cells before it overflows, and never shrinks the text', () => {
  expect(layOutPanel(3, 50, 16)).toMatchObject({ cellLines: 2, overflows: false });
  expect(layOutPanel(5, 50, 16)).toMatchObject({ cellLines: 1, overflows: false });
  expect(layOutPanel(9, 50, 10)).toMatchObject({ scale: 1, overflows: true, cellLines: 1 });
  expect(layOutPanel(3, 0, 0)).toMatchObject({ scale: 1, visibleColumns: 1 });
});

test.each([1, 2, 3, 4, 5])(
  'on a slide at 18 px, each of %i cells is 130 to 200 px wide',
  (maxColumns) => {
    const box = { width: 1140 / 18, height: 420 / 18 };
    const layout = layoutLogGrid(createModel(3), { ...box, density: 'presentation', maxColumns });
    expect(layout.visibleColumns).toBe(maxColumns);
    expect(18 * layout.scale * layout.cellWidth).toBeGreaterThanOrEqual(130);
    expect(18 * layout.scale * layout.cellWidth).toBeLessThanOrEqual(200);
  },
);

test('beside lanes, all slots fit the measured widths, and a narrower box has fewer', () => {
  const model = createModel(3);
  const { minWidth, width, headHeight } = measureLog(model, 4);
  const layOut = (one, rowHeight) =>
    layoutSharedLog(model, { width: one, density: 'presentation', maxColumns: 4 }, rowHeight);
  const layouts = [width, minWidth, minWidth - 12].map((one) => layOut(one, 5));
  expect(layouts.map(({ visibleColumns }) => visibleColumns)).toEqual([4, 4, 3]);
  for (const layout of layouts)
    expect(layout).toMatchObject({ headHeight, rowHeight: 5, cellLines: 3 });
  expect(layOut(width, 9).cellHeight).toBe(3.7);
  expect(layOut(width, 2.5).cellLines).toBe(1);
});

test('a cell has the fullest wording that fits', () => {
  const vote = {
    kind: 'accepted',
    value: { text: 'no-op' },
    detail: '1.S3',
    status: 'accepted',
  } as LogCell;
  expect(word(vote, 7.3, 2)).toBe('no-op / accepted 1.S3');
  expect(word(vote, 6, 2)).toBe('no-op 1.S3 / accepted');
  expect(word({ ...vote, isHole: true }, 5, 3)).toBe('no-op / accepted / 1.S3');
  expect(word(vote, 5, 2)).toBe('no-op / 1.S3');
  expect(word(vote, 9, 1, true)).toBe('no-op accepted');
  expect(word(vote, 6, 1)).toBe('no-op 1.S3');
});

test('an applied cell shows only its value, except on a slide', () => {
  const cell = { kind: 'applied', value: { text: 'a=1' }, status: 'applied' };
  expect([word(cell, 7.3, 2), word(cell, 7.3, 2, true)]).toEqual(['a=1', 'a=1 / ✓✓ applied']);
});

test('a field ends in an ellipsis where its entries do not fit', () => {
  const entries = ['a: 1', 'b: 2', 'c: 3', 'd: 4'].map((text) => ({ text }));
  expect(fitEntries({ entries }, { width: 5 }, 2).entries).toEqual(entries);
  expect(fitEntries({ entries }, { width: 5 }, 1).entries.map(({ text }) => text)).toEqual([
    'a: 1',
    '…',
  ]);
});

test('shows the newest columns unless that hides the focused one', () => {
  expect([null, 97, 40, 0].map((focus) => getDefaultStart(100, 5, focus))).toEqual([95, 95, 39, 0]);
  expect(getDefaultStart(3, 5, 2)).toBe(0);
});

test('in low rows on a phone, a slide’s empty columns give their width to the used ones', () => {
  const box = {
    width: 26,
    height: 11,
    density: 'presentation',
    isPhone: true,
    maxColumns: 4,
  } as const;
  const model = { ...createModel(3), fields: [], hasBareNames: true };
  const early = layoutLogGrid({ ...model, columnCount: 1 }, box);
  const late = layoutLogGrid(model, box);
  expect(late).toMatchObject({ cellLines: 1, visibleColumns: 4 });
  expect(early).toEqual({
    ...late,
    visibleColumns: 2,
    cellWidth: expect.closeTo(2 * late.cellWidth + late.gap),
  });
});

test('a key and a value of ten letters each stay whole, and break after the key if they must', () => {
  const text = 'strawberry=grapefruit';
  const cell = { kind: 'applied', detail: '', status: 'applied', value: { text } };
  const fitValue = (cellWidth) =>
    fitCell(cell, { cellWidth, cellLines: 3 })
      .flat()
      .find(({ role }) => role === 'value');
  expect(fitValue(14)).toEqual({ role: 'value', text });
  expect(fitValue(7.5)).toEqual({ role: 'value', text, breakAt: 11 });
});

test.each([
  ['name+=_smith', 4.2, 2, 'name+=|_smith'],
  ['balance=100', 4.2, 2, 'balance|=100'],
  ['name+=_smith', 5.9, 1, '…+=_smith'],
  ['the order number 100', 7, 2, 'the order |number 100'],
])('%s in a cell of %d em and %i lines reads %s', (whole, cellWidth, cellLines, expected) => {
  const cell = { kind: 'applied', detail: '', status: 'applied', value: { text: whole } };
  const [[{ text, breakAt }]] = fitCell(cell, { cellWidth, cellLines });
  expect(breakAt ? `${text.slice(0, breakAt)}|${text.slice(breakAt)}` : text).toBe(expected);
});
