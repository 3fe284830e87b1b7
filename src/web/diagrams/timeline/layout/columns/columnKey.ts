import { SIGN_GAP } from '../../../keySigns.ts';
import { type ColumnsModel, LATE_MARK, shorten } from '../../types/columns.ts';
import { getText, type Label } from '../../types/marks.ts';
import { getLabelWidth } from '../geometry/geometry.ts';
import type { Rows } from './columnRows.ts';
import { LOST_REPLY } from './columnWordings.ts';
import type { PlacedColumn } from './placeColumn.ts';
import { type PlacedText, placeText } from './placeTexts.ts';

const CLIENTS_GAP = 1.5;
/** The maximum number of symbols that the legend explains. Nobody would read a longer legend. */
const MAX_SIGNS = 3;

/**
 * Places the summary of the clients' current requests ("Now: …") at the start of the legend's line.
 * Above the columns, the requests would seem to belong to a particular slot or moment.
 */
export function placeClients(
  { clients = [], namesSlots }: ColumnsModel,
  columns: readonly PlacedColumn[],
  { keyTop, slotsTop }: Rows,
  width: number,
): PlacedText | undefined {
  const lineNamesSlot = namesSlots === true && slotsTop === null;
  if (keyTop === null || lineNamesSlot) return undefined;
  const remarked = columns
    .filter(({ texts }) => texts.some(({ kind }) => kind === 'footer'))
    .map(({ column }) => column.key);
  const untold = clients.filter(({ answeredIn = '' }) => !remarked.includes(answeredIn));
  const fitting = [untold, untold.filter(({ isCited }) => isCited)]
    .filter((listed) => listed.length > 0)
    .map(
      (listed): Label =>
        listed.flatMap(({ label }, index) => [{ text: index === 0 ? 'Now:' : '·' }, ...label]),
    )
    .flatMap((label) => [label, shorten(label)])
    .find((label) => getLabelWidth(label) <= width);
  return fitting && placeText('client', fitting, 0, keyTop);
}

/**
 * Places the legend below the columns. It explains the symbols that are drawn without a word, and
 * names the slot if there is no bar above the columns to name it.
 */
export function placeKey(
  model: ColumnsModel,
  columns: readonly PlacedColumn[],
  { keyTop, slotsTop }: Rows,
  width: number,
  clients: PlacedText | undefined,
  hasDelays: boolean,
): PlacedText[] {
  if (keyTop === null) return [];
  const lacksBar = model.namesSlots === true && slotsTop === null;
  // A cited message's column may be about another slot than the ballots are.
  const named = model.columns.filter((column) => column.slotName);
  const slotName = (named.find(({ group }) => group !== undefined) ?? named[0])?.slotName;
  const marks = columns.flatMap((placed) =>
    placed.marks.map(({ mark, lines }) => ({
      kind: mark.kind,
      reply: mark.reply,
      text: getText(lines),
    })),
  );
  const lostReply = getText([LOST_REPLY]);
  const losses = marks.filter(({ kind }) => kind === 'lost');
  const symbols: readonly (readonly [isNeeded: boolean, text: string])[] = [
    [
      marks.some(({ kind, text, reply }) => (kind === 'pending' && !text) || reply === 'inFlight'),
      losses.length > 0 ? 'dotted: not delivered' : 'dotted: in flight',
    ],
    [
      marks.some(({ reply, text }) => reply === 'lost' && !text.includes(lostReply)),
      'small ✕: only the reply was lost',
    ],
    [losses.length > 0 && losses.every(({ text }) => text === '✕'), '✕ lost'],
  ];
  const hasLateMark = marks.some(({ text }) => text === getText([LATE_MARK.label ?? []]));
  const lateness = hasDelays
    ? 'late: arrives where its bent arrow ends'
    : 'late: arrives in a later column';
  const signs = [
    ...(model.explainsLateMarks && (hasLateMark || hasDelays) ? [lateness] : []),
    ...model.key.slice(0, 1),
    ...symbols.flatMap(([isNeeded, text]) => (isNeeded ? text : [])),
    ...model.key.slice(1),
    ...(columns.some(({ dots }) => dots) ? ['● said yes'] : []),
  ];
  // In *Be the network*, columns are reordered to keep each lane in order, so across lanes they are
  // not in the order of time.
  const axisName = model.isSteady ? 'each row in order →' : 'time →';
  const axis = columns.length > 1 && !clients ? [axisName] : [];
  const left = clients ? clients.box.width + CLIENTS_GAP : 0;
  const fits = (label: Label): boolean => getLabelWidth(label) <= width - left;
  const lead = (model.violation ?? model.keyLead)?.map((sign) =>
    getText([fits([sign]) ? [sign] : shorten([sign])]),
  );
  const parts = [
    ...(lacksBar && slotName && !model.violation ? [getText([slotName])] : (lead ?? axis)),
    ...signs.slice(0, MAX_SIGNS),
  ];
  const label = parts
    .map((_, i): Label => [{ text: parts.slice(0, i + 1).join(SIGN_GAP) }])
    .findLast(fits);
  return label ? [placeText('key', label, left, keyTop)] : [];
}
