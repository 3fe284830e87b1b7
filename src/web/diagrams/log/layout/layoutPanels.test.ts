import { expect, test } from 'vitest';
import { PANEL_GAP } from '../../panelSizes.ts';
import { createStoreField } from '../storeField.ts';
import { getSumRoom } from './fitMinSum.ts';
import { layoutPanelsAlone, layoutPanelsBesideLanes } from './layoutPanels.ts';

const STORE = { ...createStoreField([{ key: 'a', heading: 'a', width: 5 }]), priority: 1 };
const MODEL = {
  chosenHeading: 'chosen',
  fields: [STORE],
  rows: [{ id: 1 }, { id: 2 }, { id: 3 }],
  valueWidth: 3.5,
  columnCount: 9,
};

function layOutBesideLanes(model, firstRowY, panelPadding) {
  const scale = { gap: 4, bottom: 22, yOf: () => firstRowY };
  return layoutPanelsBesideLanes(model, { width: 30, density: 'compact' }, { scale, panelPadding });
}

test.each([
  [5, false, 0],
  [7, true, 0],
  [8.5, true, 1],
  [10.5, true, 2],
])('above a first row at %d em there is a title: %s, and %i lines of a sum', (y, title, lines) => {
  const panels = layOutBesideLanes(MODEL, y, 0.5);
  expect(panels.titleTop !== undefined).toBe(title);
  expect(Math.floor(getSumRoom(panels) / 1.4)).toBe(lines);
});

test.each([
  ['a store with padding has its own panel', [STORE], 0.5, 30 - 6 - PANEL_GAP],
  ['a store without padding shares the log’s', [STORE], 0, 30],
  ['a log without a store has the whole width', [], 0.5, 30],
])('%s', (_, fields, padding, logWidth) => {
  expect(layOutBesideLanes({ ...MODEL, fields }, 9, padding).logWidth).toBeCloseTo(logWidth);
});

test.each([
  [{}, 18, true],
  [{}, 16, false],
  [{ detailWidth: 5 }, 30, false],
  [{ membersHeading: 'acceptors' }, 30, false],
])('alone, a log with %j and %d em of height stands on panels: %s', (more, height, hasPanels) => {
  const panels = layoutPanelsAlone({ ...MODEL, ...more }, { width: 30, height });
  expect(panels !== undefined).toBe(hasPanels);
});
