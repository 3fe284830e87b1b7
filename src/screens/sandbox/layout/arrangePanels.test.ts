import { expect, test } from 'vitest';
import { PANEL_NAMES, type PanelName, parsePanelColumns } from '../../../page/layout';
import { arrangeColumns, arrangePanels, listPanels, type Pane } from './arrangePanels';

/** Writes a row as "a | b", a column as "a / b" tabs as "a+b" and one picture as "a&b". */
function describePane(pane: Pane): string {
  if (!('panes' in pane)) return pane.panels.join(pane.isJoined ? '&' : '+');
  const parts = pane.panes.map(describePane);
  const text = parts.join(pane.orientation === 'horizontal' ? ' | ' : ' / ');
  return parts.length > 1 ? `(${text})` : text;
}

const panelsIn = (pane: Pane): readonly PanelName[] =>
  'panes' in pane ? pane.panes.flatMap(panelsIn) : pane.panels;

const without = (...hidden: PanelName[]): readonly PanelName[] =>
  PANEL_NAMES.filter((name) => !hidden.includes(name));

const ROOM = { shape: 'wide', detailsWidth: 28, picture: { width: 700, height: 200 } };
const wide = (shown: readonly PanelName[], hasSideTabs = false): string =>
  describePane(arrangePanels(shown, hasSideTabs, ROOM));

test('Details adds a column beside the same arrangement', () => {
  const plain = '(Timeline&Log / (Key/value | Cluster | State machines))';
  expect(wide(without('Inspector', 'Events', 'Safety'))).toBe(plain);
  expect(wide(PANEL_NAMES, true)).toBe(`(${plain} | Inspector+Events+Safety)`);
  expect(wide(PANEL_NAMES)).toBe(`(${plain} | (Inspector / Events+Safety))`);
});

test('a timeline and a log that cannot be joined are stacked, and come first', () => {
  const shown = without('Inspector', 'Events', 'Safety');
  expect(describePane(arrangePanels(shown, false, { ...ROOM, picture: null }))).toBe(
    '((Timeline / Log) | (Cluster / (Key/value | State machines)))',
  );
  expect(listPanels(shown).flatMap(panelsIn).slice(0, 2)).toEqual(['Timeline', 'Log']);
});

test('a hidden panel leaves no gap', () => {
  expect(wide(without('Cluster', 'Timeline', 'Key/value'))).toBe(
    '((Log / State machines) | (Inspector / Events / Safety))',
  );
});

test('every screen shape places each shown panel once', () => {
  for (const shown of [PANEL_NAMES, ...PANEL_NAMES.map((name) => without(name))]) {
    const expected = [...shown].sort();
    for (const shape of ['wide', 'medium', 'low'] as const)
      for (const picture of [ROOM.picture, null])
        expect(
          [...panelsIn(arrangePanels(shown, false, { ...ROOM, shape, picture }))].sort(),
        ).toEqual(expected);
    expect(listPanels(shown).flatMap(panelsIn).sort()).toEqual(expected);
  }
});

test('the columns of a link are kept, and never left empty', () => {
  const arrange = (text: string, shown: readonly PanelName[]): string =>
    describePane(arrangeColumns(parsePanelColumns(text) ?? [], shown));
  expect(arrange('cluster;timeline,log', PANEL_NAMES)).toBe('(Cluster | (Timeline / Log))');
  expect(arrange('keyvalue', ['Cluster'])).toBe('Cluster');
});
