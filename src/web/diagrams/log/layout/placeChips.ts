/* Places what stands in a strip: the numbers above it, and each server's chips or band. */

import { bisectLeft, bisectRight, range, rollups, sum } from 'd3-array';
import { clamp } from '#lib/geometry';
import { getTextWidth } from '../../textWidth.ts';
import type { LogGridModel, LogOutline, Span, Stretch } from '../types.ts';
import type { LabelSource } from './placeLabels.ts';
import { countColumns, type Track } from './selectColumns.ts';

/** A place in a strip, as shares of the strip's width. */
export interface Place {
  readonly left: number;
  readonly width: number;
}

/** One slot's chip or, in a band, neighbouring slots in one state. */
export interface PlacedChip extends Place, Span {
  readonly kind: Stretch['kind'] | 'waiting' | 'no-op';
  /** The colour of the slot's value, if the chip shows one. */
  readonly look?: number | 'none' | undefined;
}

/** One server's slots in a strip. */
export interface PlacedStrip {
  /** Whether the slots are too narrow for chips of their own, and so are drawn as one band. */
  readonly isBand: boolean;
  readonly chips: readonly PlacedChip[];
  /** Where a band is divided, as shares of its width. */
  readonly dividers: readonly number[];
  readonly accessibleName: string;
}

/** The least width of a chip with its gap, in em. So many chips must be wider, or they look like a barcode. */
const LEAST_PITCH = { few: 0.36, many: 0.6 };
const MANY_CHIPS = 40;
/** Marks that lie closer together, in em, cannot be told apart. */
const RESOLUTION = 0.2;
/** The least distance between two dividers of a band, in em. */
const DIVIDER_DISTANCE = 0.9;
/** The least room between two numbers above a strip, in em. */
const TICK_GAP = 1.4;

const getPitch = ({ layout }: LabelSource, track: Track): number =>
  (track.width + layout.gap) / countColumns(track);

export const placeInStrip = (track: Track, span: Span): Place => ({
  left: (span.first - track.first) / countColumns(track),
  width: countColumns(span) / countColumns(track),
});

/** The column at a share of a strip's width. */
export function findColumnInStrip(source: LabelSource, track: Track, share: number): number {
  const offset = clamp(Math.floor(share * countColumns(track)), 0, countColumns(track) - 1);
  // Fewer slots than fill a gap could not stay a strip once their neighbour is opened.
  const fewest = source.layout.gap / getPitch(source, track);
  if (countColumns(track) - 1 - offset < fewest) return track.last;
  return offset < fewest ? track.first : track.first + offset;
}

/** The columns of a span whose slots' numbers are multiples of `step`. */
function listMultiples({ firstSlot }: LogOutline, { first, last }: Span, step: number): number[] {
  return range(Math.ceil((first + firstSlot) / step) * step - firstSlot, last + 1, step);
}

const roundUpToPowerOfTen = (count: number): number => 10 ** Math.ceil(Math.log10(count));

/** For example, "slots 5 to 27". */
export function nameSlots({ outline, slotTerm }: LogGridModel, { first, last }: Span): string {
  const [from, to] = [first, last].map((column) => column + (outline?.firstSlot ?? 0));
  return from === to ? `${slotTerm} ${from}` : `${slotTerm}s ${from} to ${to}`;
}

/** For example, "slots 5 to 27: 22 chosen". It counts nothing if some are forgotten, since the outline lists only held slots. */
export function describeChoices(model: LogGridModel, span: Span): string {
  const slots = nameSlots(model, span);
  if (span.first < (model.forgottenCount ?? 0)) return slots;
  const chosen = model.outline?.listChosen() ?? [];
  return `${slots}: ${bisectRight(chosen, span.last) - bisectLeft(chosen, span.first)} ${model.chosenHeading}`;
}

/** Round numbers above their chips. They keep clear of the neighbouring columns and of the button to earlier slots. */
export function placeTicks(
  source: LabelSource,
  track: Track,
): readonly (Place & { readonly slot: number })[] {
  const { model, scale, buttonEnd } = source;
  const { outline } = model;
  if (!outline) return [];
  const { firstSlot } = outline;
  const pitch = getPitch(source, track);
  const leastStep = Math.max(5, (getTextWidth(String(track.last)) + TICK_GAP) / pitch);
  const power = roundUpToPowerOfTen(leastStep);
  const step = power / 2 >= leastStep ? power / 2 : power;
  function fits(column: number): boolean {
    const middle = scale.getEdge(column + 0.5);
    const halfWidth = getTextWidth(String(column + firstSlot)) / 2;
    return middle - halfWidth >= buttonEnd && middle + halfWidth <= scale.getEdge(track.last + 1);
  }
  return listMultiples(outline, track, step)
    .filter(fits)
    .map((column) => ({
      ...placeInStrip(track, { first: column, last: column }),
      slot: column + firstSlot,
    }));
}

type ChipStretch = Span & Pick<PlacedChip, 'kind'>;

/** A server's stretches within a span. What it has decided but not applied is waiting. */
function listStretches(model: LogGridModel, row: number, span: Span): readonly ChipStretch[] {
  const { appliedCount = 0 } = model.rows[row] ?? {};
  return (model.outline?.rows[row]?.stretches ?? [])
    .filter(({ first, last }) => last >= span.first && first <= span.last)
    .flatMap(({ kind, ...own }): ChipStretch[] => {
      const [first, last] = [Math.max(own.first, span.first), Math.min(own.last, span.last)];
      if (kind !== 'decided') return [{ kind, first, last }];
      return [
        { kind, first, last: Math.min(last, appliedCount - 1) },
        { kind: 'waiting', first: Math.max(first, appliedCount), last },
      ];
    })
    .filter((stretch) => countColumns(stretch) > 0);
}

function describeStretches({ words }: LogOutline, stretches: readonly ChipStretch[]): string {
  const counts = rollups(
    stretches,
    (alike) => sum(alike, countColumns),
    ({ kind }) => kind,
  );
  const describe = ([kind, count]: (typeof counts)[number]): string => {
    const hole = count > 1 ? 'holes' : 'hole';
    return `${count} ${{ ...words, hole, empty: 'empty', 'no-op': 'no-op' }[kind]}`;
  };
  return counts.map(describe).join(', ');
}

/**
 * One server's chips in a strip. A band has no element for each slot, so its cost does not grow with the log.
 * @param rowCount what the row says of its length, such as "25 missed"
 */
export function placeStrip(
  source: LabelSource,
  track: Track,
  row: number,
  rowCount?: string,
): PlacedStrip | undefined {
  const { model } = source;
  const { outline } = model;
  if (!outline || !track.isStrip) return undefined;
  const pitch = getPitch(source, track);
  const stretches = listStretches(model, row, track);
  const place = (chip: Omit<PlacedChip, keyof Place>): PlacedChip => ({
    ...chip,
    ...placeInStrip(track, chip),
  });
  const accessibleName = `${model.rows[row]?.name}, ${nameSlots(model, track)}: ${describeStretches(outline, stretches)}${rowCount ? `; ${rowCount} in the whole log` : ''}`;
  if (pitch >= LEAST_PITCH[countColumns(track) < MANY_CHIPS ? 'few' : 'many']) {
    const chips = stretches.flatMap(({ kind, first, last }) =>
      range(first, last + 1).map((column) =>
        place({ kind, first: column, last: column, look: outline.getLook(row, column) }),
      ),
    );
    return { isBand: false, chips, dividers: [], accessibleName };
  }

  const getSpot = ({ first }: Span): number => Math.floor((first * pitch) / RESOLUTION);
  /** Keeps one of the narrow spans at each spot. */
  const thinOut = (spans: readonly ChipStretch[]): readonly ChipStretch[] =>
    spans.filter((one, i) => {
      const previous = spans[i - 1];
      return (
        !previous || countColumns(one) * pitch > RESOLUTION || getSpot(one) > getSpot(previous)
      );
    });
  const noOps = (outline.rows[row]?.noOps ?? [])
    .filter((column) => column >= track.first && column <= track.last)
    .map((column) => ({ kind: 'no-op', first: column, last: column }) as const);
  const holes = stretches.filter(({ kind }) => kind === 'hole');
  const others = stretches.filter(({ kind }) => kind !== 'hole');
  const step = roundUpToPowerOfTen(DIVIDER_DISTANCE / pitch);
  return {
    isBand: true,
    // Holes come last, so that nothing covers one.
    chips: [others, noOps, holes].flatMap(thinOut).map(place),
    dividers: listMultiples(outline, { ...track, first: track.first + 1 }, step).map(
      (column) => (column - track.first) / countColumns(track),
    ),
    accessibleName,
  };
}

/**
 * What each row with chips says of its length: "25 missed" for all the chosen slots whose decision it
 * lacks, if one of those is a chip, and otherwise "25 kept" for the slots in which it holds a value.
 */
export function listRowCounts({ model, tracks }: LabelSource): readonly (string | undefined)[] {
  const { outline } = model;
  const strips = tracks.filter(({ isStrip }) => isStrip);
  if (!outline || strips.length === 0) return [];
  const chosen = outline.listChosen();
  const countChosen = ({ first, last }: Span): number =>
    bisectRight(chosen, last) - bisectLeft(chosen, first);
  const isLacking = ({ kind }: ChipStretch): boolean =>
    kind === 'hole' || kind === 'accepted' || kind === 'empty';
  return outline.rows.map(({ stretches, learns, keptCount }, row) => {
    const asChips = strips.flatMap((strip) => listStretches(model, row, strip));
    if (learns && sum(asChips.filter(isLacking), countChosen) > 0)
      return `${sum(stretches.filter(isLacking), countChosen)} missed`;
    return keptCount > 0 ? `${keptCount} kept` : undefined;
  });
}
