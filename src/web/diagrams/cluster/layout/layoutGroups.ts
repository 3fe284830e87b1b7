import { sum } from 'd3-array';
import type { Size } from '#lib/geometry';
import { clamp } from '#lib/geometry';
import { getTextWidth } from '../../textWidth.ts';
import type { ServerGroup } from '../types.ts';
import type { CenteredBox } from './geometry.ts';
import {
  type CardBox,
  CLIENT,
  CLIENT_ROW_HEIGHT,
  type GroupBox,
  MIN_ZOOM,
  type NodeLayout,
  placeClientsInRow,
} from './nodeLayout.ts';
import { type CardShape, createCardShape, getCardLines, PADDINGS } from './textLayout.ts';

const PADDING = 0.6;
const TITLE_HEIGHT = 1.9;
const MIN_CARD_GAP = 0.5;
const MAX_CARD_GAP = 1.6;
const MIN_CARD_WIDTH = 7.5;

interface Spacing {
  /**
   * The width of a server's card, in em, when each role's servers form a column. A card that draws
   * frames around some of its rows uses `boxed` instead.
   */
  readonly plain: number;
  readonly boxed: number;
  readonly columnGap: number;
  /** The minimum width of a server's card, in em, when each role's servers form a row. */
  readonly rowCardWidth: number;
  readonly rowLines: readonly number[];
  readonly rowGap: number;
}

/**
 * The card sizes and gaps to try, from most to least spacious. The first entry fits any card's
 * text, and a label on a straight arrow.
 */
const SPACINGS: readonly [Spacing, ...Spacing[]] = [
  { plain: 11.4, boxed: 15.9, columnGap: 10, rowCardWidth: 11.4, rowLines: [9], rowGap: 5 },
  { plain: 11.4, boxed: 14.4, columnGap: 7, rowCardWidth: 7, rowLines: [9, 5, 4, 3.5], rowGap: 4 },
  { plain: 9, boxed: 12.4, columnGap: 3, rowCardWidth: 7, rowLines: [3.5, 3, 2.5], rowGap: 2.6 },
  { plain: 7.4, boxed: 9.6, columnGap: 2, rowCardWidth: 6, rowLines: [2.5, 2, 1], rowGap: 1.2 },
];

/**
 * The background box of one group of servers, such as the acceptors, and the cards of the servers
 * in it.
 */
interface Panel {
  readonly box: GroupBox;
  readonly cards: readonly CardBox[];
}

interface Arrangement extends Pick<NodeLayout, 'clients'> {
  readonly panels: readonly Panel[];
  readonly fits: boolean;
}

/**
 * Lays out the servers in one group per role. The groups are columns from left to right, or rows if
 * the area is tall. The text shrinks only as a last resort.
 */
export function layoutGroups(
  size: Size,
  groups: readonly ServerGroup[],
  clients: number,
  maxZoom: number,
): NodeLayout {
  const arrange = size.height > 0.85 * size.width ? arrangeRows : arrangeColumns;
  for (let zoom = maxZoom; ; zoom = zoom > 1 ? Math.max(1, zoom * 0.97) : zoom * 0.95) {
    const bounds = { width: size.width / zoom, height: size.height / zoom };
    for (const spacing of zoom > 1 ? [SPACINGS[0]] : SPACINGS) {
      const { panels, fits, ...rest } = arrange(bounds, groups, clients, spacing);
      const isComplete = panels.every(({ cards }, i) =>
        cards.every(({ lines }) => lines >= (zoom > 1 ? (groups[i]?.cardLines ?? 0) : 1)),
      );
      if (!(fits && isComplete) && zoom >= MIN_ZOOM) continue;
      const cards = panels.flatMap((panel) => panel.cards);
      const order = groups.flatMap(({ members }) => members);
      const servers = order.map((_, i) => cards[order.indexOf(i)] as CardBox);
      return { zoom, bounds, servers, groups: panels.map(({ box }) => box), ...rest };
    }
  }
}

/**
 * Returns the centres of items with these lengths when they are lined up from `start`, `gap` apart.
 */
const getCenters = (lengths: readonly number[], start: number, gap: number): readonly number[] =>
  lengths.map((length, i) => start + sum(lengths.slice(0, i)) + i * gap + length / 2);

/**
 * Returns the centres of `count` cards that are spaced evenly along one axis around `center`.
 * @param room the total length available for the cards and their gaps
 */
function spreadCards(
  count: number,
  length: number,
  center: number,
  room: number,
): readonly number[] {
  const gap = clamp((room - count * length) / Math.max(1, count - 1), MIN_CARD_GAP, MAX_CARD_GAP);
  return Array.from({ length: count }, (_, i) => center + (i - (count - 1) / 2) * (length + gap));
}

/**
 * Returns the length that each of `count` cards can have if they fill a total length of `room`,
 * with the minimum gap between them.
 */
const share = (room: number, count: number): number => (room - (count - 1) * MIN_CARD_GAP) / count;

const getTitleSize = (title: string): Size => ({
  width: getTextWidth(title),
  height: TITLE_HEIGHT - 0.5,
});

/** Places each group of servers in a column, with the clients below the first. */
function arrangeColumns(
  bounds: Size,
  groups: readonly ServerGroup[],
  clients: number,
  spacing: Spacing,
): Arrangement {
  const widths = groups.map(({ hasBoxes, cardLines, title }) => {
    const plain = cardLines > 1 ? spacing.plain : Math.max(MIN_CARD_WIDTH, spacing.plain * 0.8);
    return Math.max(hasBoxes ? spacing.boxed : plain, getTitleSize(title).width) + 2 * PADDING;
  });
  const gap = (bounds.width - sum(widths)) / (groups.length - 1);
  // Most messages run between the last two columns.
  const shift = groups.length > 2 ? clamp(SPACINGS[0].columnGap - gap, gap * 0.13, gap * 0.55) : 0;
  const xs = getCenters(widths, 0, gap).map((x, i) => (i === groups.length - 2 ? x - shift : x));
  const panels = groups.map(({ title, members, cardLines }, i): Panel => {
    const [x, width] = [xs[i] as number, widths[i] as number];
    const height = bounds.height - (i === 0 && clients > 0 ? CLIENT_ROW_HEIGHT : PADDING);
    const room = height - TITLE_HEIGHT - PADDING;
    const lines = Math.min(cardLines, getCardLines(share(room, members.length)));
    const createCard = (padding: number): CardShape =>
      createCardShape(width - 2 * PADDING, lines, padding);
    const card =
      PADDINGS.map(createCard).find((one) => one.height + PADDING <= share(room, members.length)) ??
      createCard(0);
    const ys = spreadCards(members.length, card.height, TITLE_HEIGHT + room / 2, room);
    const titleSize = getTitleSize(title);
    const titleBox = {
      x: x + (titleSize.width - card.width) / 2,
      y: TITLE_HEIGHT / 2 + 0.1,
      ...titleSize,
    };
    return {
      box: { x, y: height / 2, width, height, title, titleBox },
      cards: ys.map((y) => ({ x, y, ...card })),
    };
  });
  return {
    panels,
    clients: placeClientsInRow(clients, widths[0] as number, bounds.height - CLIENT.height / 2),
    // With only two columns, one gap has to hold the labels of all messages, so it must be wider.
    fits: gap >= spacing.columnGap * (groups.length > 2 ? 1 : 1.4),
  };
}

/** Places each group of servers in a row, with the clients above the first. */
function arrangeRows(
  bounds: Size,
  groups: readonly ServerGroup[],
  clients: number,
  spacing: Spacing,
): Arrangement {
  const top = clients > 0 ? CLIENT_ROW_HEIGHT : 0;
  const room = bounds.width - 2 * MIN_CARD_GAP;
  const getHeight = ({ height }: Size) => TITLE_HEIGHT + height + MIN_CARD_GAP;
  const getGap = (cards: readonly Size[]) =>
    (bounds.height - top - sum(cards.map(getHeight))) / (groups.length - 1);
  const createCards = (maxLines: number) =>
    groups.map(({ members, cardLines, hasBoxes }) => {
      const wanted = hasBoxes ? SPACINGS[0].boxed : SPACINGS[0].plain;
      const width = Math.min(wanted, share(room, members.length));
      // The rows of a narrow card wrap.
      return createCardShape(width, Math.min(maxLines, cardLines + (width < 0.9 * wanted ? 2 : 0)));
    });
  const choices = spacing.rowLines.map(createCards);
  const cards = choices.find((one) => getGap(one) >= spacing.rowGap) ?? createCards(9);
  const ys = getCenters(cards.map(getHeight), top, getGap(cards));
  const panels = groups.map(({ title, members }, i): Panel => {
    const [y, card] = [ys[i] as number, cards[i] as CardShape];
    const box: CenteredBox = {
      x: bounds.width / 2,
      y,
      width: bounds.width,
      height: getHeight(card),
    };
    const size = getTitleSize(title);
    const titleBox = {
      x: PADDING + size.width / 2,
      y: y + (TITLE_HEIGHT - box.height) / 2,
      ...size,
    };
    return {
      box: { ...box, title, titleBox },
      cards: spreadCards(members.length, card.width, box.x, room).map((x) => ({
        x,
        y: y + (TITLE_HEIGHT - MIN_CARD_GAP) / 2,
        ...card,
      })),
    };
  });
  return {
    panels,
    clients: placeClientsInRow(clients, bounds.width, CLIENT.height / 2),
    fits:
      getGap(cards) >= spacing.rowGap && cards.every(({ width }) => width >= spacing.rowCardWidth),
  };
}
