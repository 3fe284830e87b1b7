import { forEachEntry, type IntMap } from '#lib/intMap';

export type SlotEntry<T> = readonly [slot: number, entry: T];

/** The entries around one slot, with the number omitted on each side. */
export interface SlotList<T> {
  readonly entries: readonly SlotEntry<T>[];
  readonly earlier: number;
  readonly later: number;
}

const MAX_SHOWN_ENTRIES = 4;

/**
 * Returns up to four entries around `currentSlot`, with the number omitted on each side. `entries`
 * must be sorted by slot.
 */
export function getEntriesAroundSlot<T>(
  entries: readonly SlotEntry<T>[],
  currentSlot: number,
): SlotList<T> {
  const next = entries.findIndex(([slot]) => slot >= currentSlot);
  const middle = next < 0 ? entries.length : next;
  const earlier = Math.max(
    0,
    Math.min(middle - Math.floor(MAX_SHOWN_ENTRIES / 2), entries.length - MAX_SHOWN_ENTRIES),
  );
  const shown = entries.slice(earlier, earlier + MAX_SHOWN_ENTRIES);
  return { entries: shown, earlier, later: entries.length - earlier - shown.length };
}

export function getSlotEntries<T>(map: IntMap<T> | undefined): readonly SlotEntry<T>[] {
  const entries: SlotEntry<T>[] = [];
  if (map) forEachEntry(map, (entry, slot) => entries.push([slot, entry]));
  return entries;
}
