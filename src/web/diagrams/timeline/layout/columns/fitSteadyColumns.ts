/*
 * Computes the column widths for the *Be the network* game. The user clicks inside these columns,
 * so they must not move when the text in a box changes. All columns have the usual width as long as
 * they fit. After that they all narrow at once, and only then are the oldest collapsed. All lengths
 * are in em.
 */

import { sum } from 'd3-array';
import { type ColumnsModel, hasPanel } from '../../types/columns.ts';
import { PANEL_GAP, type Rows, TOLERANCE } from './columnRows.ts';
import { type Fullness, measureColumn, UPRIGHT_WIDTH } from './columnWordings.ts';
import { type FittedColumn, NARROW_PLOT } from './fitColumns.ts';
import { foldColumns } from './foldColumns.ts';

/**
 * The normal width of a column in *Be the network*, in em. It lets each server's box show the full
 * text of the action that delivers its reply.
 */
const USUAL_WIDTH = 7.3;
/**
 * The width of a column in *Be the network* when space is short, in em, by the number of lines in
 * its boxes. A one-line box needs more width, because it shows the action that delivers a message
 * beside its own text.
 */
const NARROW_WIDTH = { oneLine: 6.2, twoLines: 5.3 };

export function fitSteadyColumns(
  model: ColumnsModel,
  rows: Rows,
  plotWidth: number,
): FittedColumn[] {
  const room = plotWidth + PANEL_GAP;
  const foldWidth = UPRIGHT_WIDTH + PANEL_GAP;

  /**
   * Increases a column width so that a whole number of columns fills the diagram, leaving no narrow
   * gap at the end.
   */
  function stretch(width: number): number {
    const count = Math.max(1, Math.floor(room / (width + PANEL_GAP)));
    return room / count - PANEL_GAP - TOLERANCE;
  }
  /** Returns the width of each column, including the gap after it. */
  const measure = (panelWidth: number, faults: Fullness): number[] =>
    model.columns.map((column) => {
      if (!hasPanel(column)) return measureColumn(column, rows, faults) + PANEL_GAP;
      return Math.max(panelWidth, measureColumn(column, rows, 'brief')) + PANEL_GAP;
    });

  const narrow = rows.markLines > 1 ? NARROW_WIDTH.twoLines : NARROW_WIDTH.oneLine;
  const roomy = [
    measure(stretch(USUAL_WIDTH), 'plain'),
    measure(USUAL_WIDTH, 'brief'),
    measure(stretch(narrow), 'brief'),
  ];
  const widths = roomy.find((all) => sum(all) <= room) ?? measure(narrow, 'brief');
  const isNarrow = plotWidth < NARROW_PLOT;
  return foldColumns(model, { widths, foldWidth, width: room, isNarrow }).map((shown) => ({
    ...shown,
    width: (shown.fold ? foldWidth : (widths[shown.first] as number)) - PANEL_GAP,
  }));
}
