/* Places the bars that name the slots above the columns of the timeline. */

import type { Box } from '#lib/geometry';
import type { Column, ColumnsModel } from '../../types/columns.ts';
import { getText, type Label } from '../../types/marks.ts';
import { LINE_HEIGHT } from '../geometry/geometry.ts';
import { PANEL_GAP, type Rows } from './columnRows.ts';
import { chooseWording } from './columnWordings.ts';
import type { ShownColumn } from './foldColumns.ts';
import { centreText, type Extent, type PlacedText } from './placeTexts.ts';

export interface PlacedBar {
  readonly box: Box;
  readonly texts: readonly PlacedText[];
}

interface SlotSpan extends Extent {
  readonly name: Label;
}

export function placeBars(
  { columns }: ColumnsModel,
  places: readonly (ShownColumn & Extent)[],
  { slotsTop, barHeight: height }: Rows,
  width: number,
): PlacedBar[] {
  if (slotsTop === null) return [];
  const y = slotsTop + (height - LINE_HEIGHT) / 2;
  return listSlotSpans(columns, places, width).map(({ x1, x2, name }) => {
    const box = { x: x1, y: slotsTop, width: x2 - x1, height };
    const [title = []] = chooseWording([[name]], box.width);
    return { box, texts: [centreText('slot', title, (x1 + x2) / 2, y)] };
  });
}

/**
 * Divides the bar above the columns into one range for each slot name. Fault columns and the empty
 * space at the end belong to the slot on their left. A placeholder for hidden columns of several
 * slots gets no name.
 */
function listSlotSpans(
  columns: readonly Column[],
  places: readonly (ShownColumn & Extent)[],
  width: number,
): SlotSpan[] {
  const named = places.flatMap(({ first, last, x1 }) => {
    const contents = columns.slice(Math.max(0, first), last + 1);
    const [name, ...others] = contents.flatMap(({ slotName }) => (slotName ? [slotName] : []));
    if (!name) return [];
    const isMixed = others.some((other) => getText([other]) !== getText([name]));
    return { name: isMixed ? [] : name, x1 };
  });
  const starts = named.filter(
    ({ name }, index) => index === 0 || getText([name]) !== getText([named[index - 1]?.name ?? []]),
  );
  if (starts.length === 0) return [{ name: [], x1: 0, x2: width }];
  return starts.map(({ name, x1 }, index) => {
    const next = starts[index + 1];
    return { name, x1: index === 0 ? 0 : x1, x2: next ? next.x1 - PANEL_GAP : width };
  });
}
