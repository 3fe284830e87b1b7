import { type Box, clamp, type Point, type Size } from '#lib/geometry';
import { CARD_HEIGHT, HEIGHTS, INBOX_TITLE, KEY_SCALE, MESSAGE_PITCH } from '../sizes.ts';
import type {
  CardsLayout,
  CardsModel,
  Inbox,
  NodeCard,
  PlacedInbox,
  PlacedNode,
  ServerCard,
} from '../types.ts';
import { assignPlaces } from './assignPlaces.ts';
import { fitLine, getLineWidth } from './fitLine.ts';

const MARGIN = 0.5;
const GAP = 0.5;
/** The padding between a card's ground and its lines. */
const CARD_INSET = 0.2;
const ARROW_HEIGHT = 2.1;
const CLIENT_HEIGHT = 1.9;
const KEY_HEIGHT = 1.55;
/** The room in the key's line for the switch of the vocabulary. */
const SWITCH_WIDTH = 11;
/** The parts of a client's line that its button and its count of folded messages take. */
const CLIENT_LABEL = 6.8;
const FOLD_WIDTH = 4.6;
const MESSAGE_HEIGHT = MESSAGE_PITCH - 0.16;

/** The widths that a card wants in a row of up to three and in a longer row, and that it needs. */
const CARD_WIDTHS = { wide: 21.8, narrow: 16.2, least: 13, stacked: 18 };
const CLIENT_WIDTH = 21;
/** The least and the most places for waiting messages under a card. */
const [MIN_PLACES, MAX_PLACES] = [3, 9];
/** A crashed server can receive nothing, so its other messages are folded. */
const PLACES_WHILE_DOWN = 2;
/** The height for which the text is sized, which leaves four places. */
const USUAL_HEIGHT =
  ARROW_HEIGHT + CARD_HEIGHT + INBOX_TITLE + 4 * MESSAGE_PITCH + CLIENT_HEIGHT + KEY_HEIGHT;
const MAX_GROWTH = 2.4;

/**
 * Lays out the cards in one row, with the largest text that fits. If the row is too narrow for the
 * smallest text, as on a phone, the cards stack. No position depends on what the servers hold.
 * @param size the available space, in px
 * @param minFontSize the smallest size of the text, in px
 */
export function layoutCards(model: CardsModel, size: Size, minFontSize: number): CardsLayout {
  const count = model.servers.length;
  const wanted = count * ((count > 3 ? CARD_WIDTHS.narrow : CARD_WIDTHS.wide) + GAP) + GAP;
  const largest = Math.min(size.width / wanted, size.height / USUAL_HEIGHT);
  const fontSize = clamp(largest, minFontSize, MAX_GROWTH * minFontSize);
  const [width, available] = [size.width / fontSize, size.height / fontSize];
  const countColumns = (least: number): number =>
    Math.max(1, Math.floor((width - 2 * MARGIN + GAP) / (least + GAP)));
  const isOneRow = countColumns(CARD_WIDTHS.least) >= count;
  const columns = isOneRow ? count : countColumns(CARD_WIDTHS.stacked);
  const clientColumns = clamp(countColumns(CLIENT_WIDTH), 1, Math.max(2, model.clients.length));
  const clientsHeight = Math.ceil(model.clients.length / clientColumns) * CLIENT_HEIGHT;
  const aboveMessages = CARD_HEIGHT + INBOX_TITLE;
  const room = available - ARROW_HEIGHT - aboveMessages - clientsHeight - KEY_HEIGHT;
  const fitting = isOneRow ? Math.floor(room / MESSAGE_PITCH + 0.01) : MIN_PLACES;
  const places = clamp(fitting, MIN_PLACES, MAX_PLACES);
  const rowHeight = aboveMessages + places * MESSAGE_PITCH;
  const needed = ARROW_HEIGHT + Math.ceil(count / columns) * rowHeight + clientsHeight + KEY_HEIGHT;
  const height = Math.max(available, needed);
  const clientsTop = height - KEY_HEIGHT - clientsHeight;

  function getCell(index: number, across: number, top: number, pitch: number): Box {
    const cellWidth = (width - 2 * MARGIN - (across - 1) * GAP) / across;
    const x = MARGIN + (index % across) * (cellWidth + GAP);
    return { x, y: top + Math.floor(index / across) * pitch, width: cellWidth, height: pitch };
  }

  function placeInbox({ messages, stays }: Inbox, box: Box, boxes: readonly Box[]): PlacedInbox {
    const ids = assignPlaces(stays, boxes.length, model.eventIndex);
    const placed = boxes.flatMap((place, i) => {
      const message = messages.find(({ id }) => id === ids[i]);
      if (!message) return [];
      return { message: { ...message, line: fitLine(message.line, place.width) }, box: place };
    });
    const folded = messages.filter(({ id, isWaiting }) => isWaiting && !ids.includes(id));
    return { box, placed, folded };
  }

  const servers = model.servers.map((card, index): PlacedNode<ServerCard> => {
    const cell = getCell(index, columns, ARROW_HEIGHT, rowHeight);
    const length = card.status === 'crashed' ? PLACES_WHILE_DOWN : places;
    const boxes = Array.from({ length }, (_, i) => ({
      x: CARD_INSET,
      y: INBOX_TITLE + i * MESSAGE_PITCH,
      width: cell.width - 2 * CARD_INSET,
      height: MESSAGE_HEIGHT,
    }));
    const below = { ...cell, y: cell.y + CARD_HEIGHT, height: rowHeight - CARD_HEIGHT };
    return {
      card: fitCard(card, cell.width - 2 * CARD_INSET),
      box: { ...cell, height: CARD_HEIGHT },
      inbox: placeInbox(card.inbox, below, boxes),
    };
  });

  const clients = model.clients.map((card, index): PlacedNode<NodeCard> => {
    const cell = getCell(index, clientColumns, clientsTop, CLIENT_HEIGHT);
    const replyWidth = Math.min(cell.width - CLIENT_LABEL - GAP - FOLD_WIDTH, CARD_WIDTHS.narrow);
    const y = (CLIENT_HEIGHT - MESSAGE_HEIGHT) / 2;
    const place = { x: 0, y, width: replyWidth, height: MESSAGE_HEIGHT };
    const beside = { ...cell, x: cell.x + CLIENT_LABEL + GAP, width: replyWidth + FOLD_WIDTH };
    return {
      card,
      box: { ...cell, width: CLIENT_LABEL },
      inbox: placeInbox(card.inbox, beside, [place]),
    };
  });

  const keyWidth = width - 2 * MARGIN;
  return {
    width,
    height,
    fontSize,
    servers,
    clients,
    clientsTop,
    delivery: placeDelivery(model, isOneRow ? servers : [], width),
    key: {
      line: fitLine(
        model.key,
        (keyWidth - SWITCH_WIDTH) / Math.max(KEY_SCALE, minFontSize / fontSize),
      ),
      box: { x: MARGIN, y: height - KEY_HEIGHT, width: keyWidth, height: KEY_HEIGHT },
    },
  };
}

function fitCard(card: ServerCard, width: number): ServerCard {
  const { banner, promise, rows, foot, buttons } = card;
  return {
    ...card,
    banner: fitLine(banner, width),
    promise: fitLine(promise, width),
    rows: rows.map((row) => ({ ...row, line: fitLine(row.line, width) })),
    foot: fitLine(foot, width),
    buttons: buttons.map((one) => ({
      ...one,
      line: fitLine(one.line, width / buttons.length - GAP / 2),
    })),
  };
}

/** The least length of an arrow's two ends together, beside its label. */
const ARROW_ENDS = 3;

/** Places the latest delivery above the cards, on an arrow if both of its ends are in `row`. */
function placeDelivery(
  { delivery }: CardsModel,
  row: readonly PlacedNode<ServerCard>[],
  width: number,
): CardsLayout['delivery'] {
  if (!delivery) return null;
  const [start, end] = [delivery.from, delivery.to].map((id): Point | undefined => {
    const server = row.find(({ card }) => card.id === id);
    if (!server) return undefined;
    const { box, card } = server;
    return { x: box.x + box.width / 2, y: box.y + (card.banner.length > 0 ? 0 : HEIGHTS.banner) };
  });
  const y = ARROW_HEIGHT / 2;
  if (!start || !end || start.x === end.x) {
    const line = fitLine(delivery.line, width - 2 * MARGIN);
    const half = getLineWidth(line) / 2 + MARGIN;
    const x = clamp((end ?? start)?.x ?? width / 2, half, width - half);
    return { ...delivery, line, arrow: null, centre: { x, y } };
  }
  // The arrow shows the route. Its ends move apart, within their cards, to make room for the label.
  const reach = (row[0]?.box.width ?? 0) - ARROW_ENDS;
  const span = Math.abs(end.x - start.x);
  const line = fitLine(delivery.line.slice(1), span + reach - ARROW_ENDS);
  const shift =
    (Math.sign(end.x - start.x) * clamp(getLineWidth(line) + ARROW_ENDS - span, 0, reach)) / 2;
  const arrow = [
    { ...start, x: start.x - shift },
    { ...end, x: end.x + shift },
  ] as const;
  return { ...delivery, line, arrow, centre: { x: (start.x + end.x) / 2, y } };
}
