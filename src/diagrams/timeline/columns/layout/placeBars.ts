/* The bars above the columns, which name the slots and list the clients' requests. */

import { greatest, sum } from 'd3-array';
import type { Box } from '../../../../lib/geometry';
import { getLabelWidth, LINE_HEIGHT } from '../../layout/geometry';
import { getText, type Label } from '../../types';
import { type ClientRequest, type ColumnsModel, shorten } from '../types';
import { PANEL_GAP, type Rows } from './columnRows';
import { chooseWording } from './columnWordings';
import type { PlacedColumn } from './placeColumn';
import { centreText, type Extent, type PlacedText, placeText } from './placeTexts';

export interface PlacedBar {
  readonly box: Box;
  readonly texts: readonly PlacedText[];
  readonly isViolation?: boolean;
}

interface SlotSpan extends Extent {
  readonly name: Label;
}

const PADDING = 0.6;
const CLIENT_GAP = 1.2;

export function placeBars(
  { clients = [], violation }: ColumnsModel,
  columns: readonly PlacedColumn[],
  rows: Rows,
  width: number,
): PlacedBar[] {
  const { clientsTop, slotsTop, barHeight: height } = rows;
  const getTextTop = (top: number): number => top + (height - LINE_HEIGHT) / 2;
  const bars: PlacedBar[] = [];
  if (clientsTop !== null) {
    const labels = wordClients(clients, width - 2 * PADDING);
    const texts = placeClients(labels, PADDING, getTextTop(clientsTop));
    bars.push({ box: { x: 0, y: clientsTop, width, height }, texts });
  }
  if (slotsTop === null) return [...bars, ...placeViolationBelow(violation, rows, width)];

  const spans = listSlotSpans(columns, width);
  const widest = greatest(spans, ({ x1, x2 }) => x2 - x1);
  const y = getTextTop(slotsTop);
  function placeSpan(span: SlotSpan): PlacedBar {
    const { x1, x2, name } = span;
    const box = { x: x1, y: slotsTop ?? 0, width: x2 - x1, height };
    const verdict = span === widest ? violation : undefined;
    const [title = []] = chooseWording([[verdict ?? name]], box.width);
    // In a low picture, the clients share the bar of the slot that they compete for.
    const hasClients = span === widest && clientsTop === null && clients.length > 0;
    const isViolation = verdict !== undefined;
    if (!hasClients)
      return { box, isViolation, texts: [centreText('slot', title, (x1 + x2) / 2, y)] };
    const labels = wordClients(
      clients,
      box.width - 2 * PADDING - getLabelWidth(title) - CLIENT_GAP,
    );
    const requests = placeClients(labels, x2 - PADDING - measureClients(labels), y);
    return { box, isViolation, texts: [placeText('slot', title, x1 + PADDING, y), ...requests] };
  }
  return [...bars, ...spans.map(placeSpan)];
}

/** Without a bar for the slots, the verdict takes the key's line. */
function placeViolationBelow(
  violation: Label | undefined,
  { keyTop }: Rows,
  width: number,
): PlacedBar[] {
  if (!violation || keyTop === null) return [];
  const texts = chooseWording([[violation]], width).map((label) =>
    centreText('slot', label, width / 2, keyTop),
  );
  return [{ box: { x: 0, y: keyTop, width, height: LINE_HEIGHT }, texts, isViolation: true }];
}

/** Faults, folds and the empty rest of the plot lie under the slot to their left. */
function listSlotSpans(columns: readonly PlacedColumn[], width: number): SlotSpan[] {
  const named = columns.flatMap(({ column, x1 }) =>
    column.slotName ? { name: column.slotName, x1 } : [],
  );
  const starts = named.filter(
    ({ name }, index) => getText([name]) !== getText([named[index - 1]?.name ?? []]),
  );
  if (starts.length === 0) return [{ name: [], x1: 0, x2: width }];
  return starts.map(({ name, x1 }, index) => {
    const next = starts[index + 1];
    return { name, x1: index === 0 ? 0 : x1, x2: next ? next.x1 - PANEL_GAP : width };
  });
}

const measureClients = (labels: readonly Label[]): number =>
  sum(labels, getLabelWidth) + CLIENT_GAP * (labels.length - 1);

/** If not all clients fit in short words, only those that the caption is about are listed. */
function wordClients(clients: readonly ClientRequest[], room: number): readonly Label[] {
  const wordings = [clients, clients.filter(({ isCited }) => isCited)].flatMap((listed) => {
    const labels = listed.map(({ label }) => label);
    return [labels, labels.map(shorten)];
  });
  return wordings.find((labels) => measureClients(labels) <= room) ?? [];
}

const placeClients = (labels: readonly Label[], left: number, y: number): PlacedText[] =>
  labels.map((label, index) =>
    placeText('client', label, left + measureClients(labels.slice(0, index)) + CLIENT_GAP, y),
  );
