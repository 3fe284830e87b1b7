import { cumsum, sum } from 'd3-array';
import type { Size } from '#lib/geometry';
import type { DetailBlock } from '#protocols/shared/detailBlocks';
import { getTextWidth } from '../../diagrams/textWidth.ts';

/**
 * The height of one row of variables. All lengths in this file are in em of the Inspector's text,
 * and must match inspectorPanel.css.
 */
const ROW_HEIGHT = 1.5;
const BLOCK_GAP = 0.3;
const FACT_GAP = 1.5;
/**
 * The number of rows above the keys of the key/value store. They say what the service has applied
 * and what it is waiting for.
 */
const KEY_VALUE_ROWS = 2;
const PARAGRAPH_ROWS = 2;
const SLOT_ENTRIES_PER_ROW = 2;

/**
 * Returns how many blocks of a role's variables, counted from the first, fit completely in the
 * space below the pseudo-code.
 */
export function countFittingBlocks(
  blocks: readonly DetailBlock[],
  room: Size,
  keyCount: number,
): number {
  function countRows(block: DetailBlock): number {
    switch (block.kind) {
      case 'facts':
        return Math.ceil(
          sum(block.facts, (fact) => getTextWidth(fact.join(' ')) + FACT_GAP) / room.width,
        );
      case 'keyValue':
        return KEY_VALUE_ROWS + keyCount;
      case 'slotLists':
        return (
          1 +
          sum(block.lists, ({ entries }) => 1 + Math.floor(entries.length / SLOT_ENTRIES_PER_ROW))
        );
      case 'table':
        // A second table above the *Servers* table would crowd the panel, however tall it is.
        return Number.POSITIVE_INFINITY;
      default:
        return PARAGRAPH_ROWS;
    }
  }
  const bottoms = cumsum(blocks, (block) => countRows(block) * ROW_HEIGHT + BLOCK_GAP);
  return bottoms.filter((bottom) => bottom <= room.height).length;
}
