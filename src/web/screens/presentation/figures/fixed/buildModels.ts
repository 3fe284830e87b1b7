import type { MessageCategory } from '#protocols/shared/viewModels';
import { formatAddress } from '#simulator/address';
import type {
  CardRow,
  ClusterModel,
  MessageModel,
  QuorumModel,
  ServerModel,
  TextLine,
  TextPart,
} from '../../../../diagrams/cluster/types.ts';
import { FATE_LINES, toPlainText } from '../../../../diagrams/cluster/types.ts';
import { createStoreField } from '../../../../diagrams/log/storeField.ts';
import type { LogCell, LogGridModel, LogValue } from '../../../../diagrams/log/types.ts';
import { getTextWidth } from '../../../../diagrams/textWidth.ts';
import type {
  Label,
  Moment,
  TimelineArrow,
  TimelineNote,
  Tone,
} from '../../../../diagrams/timeline/types/marks.ts';
import type { ArrowTimeline } from '../../../../diagrams/timeline/types/timelineModel.ts';

/** A line of text, as a list of plain strings and of values that are drawn as coloured chips. */
type Words = readonly (string | LogValue)[];

const toText = (words: Words): string =>
  words.map((word) => (typeof word === 'string' ? word : word.text)).join(' ');

const toLine = (words: Words): TextLine =>
  words.map((word) =>
    typeof word === 'string' ? { text: word, kind: 'term' } : { ...word, kind: 'value' },
  );

export interface FixedMessage {
  readonly from: number;
  readonly to: number;
  /** The category of Paxos message whose colour this message is drawn in. */
  readonly category: MessageCategory;
  readonly words: Words;
  readonly isDropped?: boolean;
  /**
   * Whether the cluster diagram shows the message as delivered. By default it is shown in flight.
   */
  readonly hasArrived?: boolean;
}

const describeMessage = ({ from, to, words, isDropped }: FixedMessage, sender?: string): string =>
  `${toText(words)} from ${sender ?? formatAddress(from)} to ${formatAddress(to)}${isDropped ? ', dropped' : ''}`;

interface FixedCardRow {
  /**
   * A label at the left of the row, with `words` at the right. Without a label, `words` are shown
   * as a sentence.
   */
  readonly name?: string;
  readonly words: Words;
  readonly tone?: CardRow['tone'];
}

const toCardParts = ({ name, words }: FixedCardRow): TextLine => [
  ...toLine(name ? [name] : []),
  ...words.map(
    (word): TextPart => (typeof word === 'string' ? { text: word } : { ...word, kind: 'value' }),
  ),
];

export interface FixedCard {
  readonly tag?: string;
  readonly isCrashed?: boolean;
  readonly rows: readonly FixedCardRow[];
}

/**
 * Builds the model of a cluster diagram for a prepared figure.
 * @param cards the content of each server's card, in the order S1, S2 and so on
 */
export function buildCluster(
  cards: readonly FixedCard[],
  messages: readonly FixedMessage[],
  clients: ClusterModel['clients'] = [],
): ClusterModel {
  const toServer = ({ tag, isCrashed, rows }: FixedCard, i: number): ServerModel => {
    const name = formatAddress(i + 1);
    const tags = isCrashed ? ['crashed'] : tag ? [tag] : [];
    return {
      id: i + 1,
      name,
      accessibleName: [name, ...tags, ...rows.map((row) => toPlainText([toCardParts(row)]))].join(
        ', ',
      ),
      status: isCrashed ? 'crashed' : 'up',
      tags,
      isLeader: false,
      showsSlot: false,
      violation: null,
      rows: rows.map((row, nth) => ({
        parts: toCardParts(row),
        priority: rows.length - nth,
        ...(row.tone && { tone: row.tone }),
      })),
    };
  };
  const toMessage = (message: FixedMessage, id: number): MessageModel => {
    const { from, to, category, words, isDropped, hasArrived } = message;
    const stateUnlessDropped = hasArrived ? 'delivered' : 'in-flight';
    return {
      id,
      from,
      to,
      category,
      accessibleName: describeMessage(message, clients.find((one) => one.id === from)?.name),
      state: isDropped ? 'dropped' : stateUnlessDropped,
      isMinor: false,
      lines: [toLine(words), ...(isDropped ? [FATE_LINES.dropped] : [])],
    };
  };
  return {
    servers: cards.map(toServer),
    clients,
    messages: messages.map(toMessage),
    slotLabel: null,
    cardLines: Math.max(...cards.map(({ rows }) => rows.length)),
    groups: [],
    cuts: [],
    quorums: [],
    chosen: [],
    violation: null,
  };
}

/**
 * Builds the shape drawn behind a group of servers to show a quorum. It has the value's colour, and
 * is labelled with the value and `remark`.
 */
export function buildQuorum(
  servers: readonly number[],
  value: LogValue,
  remark: string,
): QuorumModel {
  const label = toLine([value, remark]);
  return { servers, label, namingLabel: label, styleIndex: value.styleIndex };
}

export interface FixedArrow extends FixedMessage {
  /** The timeline steps at which the message is sent and at which it arrives. */
  readonly steps: readonly [sent: number, end: number];
  /** An optional second line for the arrow's label. */
  readonly detail?: Words;
}

export interface FixedNote {
  readonly lane: number;
  readonly step: number;
  readonly words: Words;
  readonly tone?: Tone;
  readonly isCrash?: boolean;
}

const toMoment = (step: number): Moment => ({ step, time: step });

/**
 * Builds the model of a three-server timeline for a prepared figure. A server that crashes stays
 * down to the end.
 */
export function buildTimeline(
  arrows: readonly FixedArrow[],
  notes: readonly FixedNote[],
): ArrowTimeline {
  const toLabel = (words: Words, tone?: Tone): Label =>
    words.map((word) =>
      typeof word === 'string' ? { text: word, ...(tone && { tone }) } : { ...word, kind: 'value' },
    );
  const toArrow = (arrow: FixedArrow, id: number): TimelineArrow => {
    const { from, to, category, steps, words, detail = [] } = arrow;
    return {
      id,
      from,
      to,
      category,
      sent: toMoment(steps[0]),
      end: toMoment(steps[1]),
      status: 'delivered',
      lines: [words, detail].filter((line) => line.length > 0).map((line) => toLabel(line)),
      name: describeMessage({ ...arrow, words: [...words, ...detail] }),
    };
  };
  const toNote = ({ lane, step, words, tone, isCrash = false }: FixedNote): TimelineNote => ({
    lane,
    at: toMoment(step),
    lines: [toLabel(words, tone)],
    kinds: [isCrash ? 'crash' : 'slot'],
    importance: 'essential',
  });
  const crashes = notes.filter(({ isCrash }) => isCrash);
  return {
    view: 'arrows',
    lanes: [1, 2, 3].map((id) => ({
      id,
      name: formatAddress(id),
      state: crashes.some(({ lane }) => lane === id) ? 'crashed' : undefined,
    })),
    arrows: arrows.map(toArrow),
    notes: notes.map(toNote),
    spans: crashes.map(({ lane, step }) => ({
      lane,
      kind: 'crashed',
      from: toMoment(step),
      to: null,
      label: 'crashed',
    })),
    markers: [],
    firstStep: 0,
    currentStep: Math.max(...arrows.map(({ steps }) => steps[1]), ...notes.map(({ step }) => step)),
    focusStep: 0,
  };
}

export interface FixedCell extends Pick<LogCell, 'kind' | 'value' | 'status'> {
  readonly isEmphasized?: boolean;
}

export const EMPTY: FixedCell = { kind: 'empty', value: null, status: '' };

export const applied = (value: LogValue): FixedCell => ({
  kind: 'applied',
  value,
  status: 'applied',
});

export const emphasize = (cell: FixedCell): FixedCell => ({ ...cell, isEmphasized: true });

export interface FixedRow {
  /** The server's log cells. The row is padded with empty cells as needed. */
  readonly cells: readonly FixedCell[];
  readonly isCrashed?: boolean;
  /** The server's text in the extra column whose heading is the log's `stateHeading`. */
  readonly state?: string;
  /**
   * The last write applied to the server's key/value store. The stored value is shown in that
   * write's colour.
   */
  readonly lastWrite?: LogValue;
  /**
   * A description of what is wrong with the server's state. If it is set, the state is shown in
   * red.
   */
  readonly problem?: string;
}

export interface FixedLog {
  readonly slotTerm: string;
  /** The log's rows, in the order S1, S2 and so on. */
  readonly rows: readonly FixedRow[];
  /** Headings for the log's columns, to use instead of the slot numbers 1, 2 and so on. */
  readonly headings?: readonly (string | number)[];
  readonly stateHeading?: string;
  /**
   * If this is set, the `stateHeading` column is drawn as a key/value store with this single key.
   */
  readonly storeKey?: string;
  /**
   * Whether the log is drawn beside a timeline. The timeline already shows crashes, so the log's
   * rows then leave out the "crashed" label.
   */
  readonly isBesideTimeline?: boolean;
  /**
   * The chosen value of each column, which is shown with a star, and the word to use for "chosen".
   */
  readonly chosen?: { readonly heading: string; readonly values: readonly (LogValue | null)[] };
}

export function buildLog(log: FixedLog): LogGridModel {
  const {
    slotTerm,
    rows,
    headings,
    stateHeading,
    storeKey,
    chosen,
    isBesideTimeline = false,
  } = log;
  const stateWidth = Math.max(
    ...[stateHeading, ...rows.map(({ state }) => state)].map((text) => getTextWidth(text ?? '')),
  );
  return {
    slotTerm,
    chosenHeading: chosen?.heading ?? null,
    fields: [stateHeading ?? []].flat().map((heading) => ({
      id: heading,
      heading,
      shortHeading: heading,
      accessibleName: heading,
      description: heading,
      width: stateWidth + 1,
      inlineWidth: stateWidth,
      priority: 0,
      ...(storeKey && createStoreField([{ key: storeKey, heading: storeKey, width: stateWidth }])),
    })),
    rows: rows.map(({ isCrashed = false, state, lastWrite, problem }, i) => {
      const name = formatAddress(i + 1);
      const access = lastWrite && ({ kind: 'written', styleIndex: lastWrite.styleIndex } as const);
      const values = [state ?? []].flat().map((text) => ({
        accessibleName: `${name}, ${[stateHeading, storeKey, text || 'empty'].filter(Boolean).join(': ')}`,
        entries: text ? [{ key: storeKey ?? '', text, access }] : [],
        problem,
      }));
      return {
        id: i + 1,
        name,
        accessibleName: `${name}, ${isCrashed ? 'crashed' : 'up'}`,
        detail: isCrashed && !isBesideTimeline ? 'crashed' : '',
        isDown: isCrashed,
        values,
      };
    }),
    columnCount: headings?.length ?? Math.max(...rows.map(({ cells }) => cells.length)),
    isOpenEnded: false,
    getColumn(index) {
      const heading = headings?.[index] ?? index + 1;
      const column = `${slotTerm} ${heading}`;
      const value = chosen?.values[index];
      return {
        ...(typeof heading === 'number' ? { slot: heading } : { slot: index + 1, heading }),
        accessibleName: column,
        ...(chosen && {
          chosen: {
            accessibleName: `${column}: ${value?.text ?? 'nothing'} is ${chosen.heading}`,
            values: value ? [value] : [],
          },
        }),
        cells: rows.map(({ cells }, i): LogCell => {
          const { isEmphasized, ...cell } = cells[index] ?? EMPTY;
          const content = cell.value
            ? `${cell.value.text}, ${cell.status}`
            : cell.status || 'empty';
          return {
            ...cell,
            accessibleName: `${formatAddress(i + 1)}, ${column}: ${content}`,
            detail: '',
            highlight: isEmphasized ? 'selection' : undefined,
          };
        }),
      };
    },
    valueWidth: 0,
    hasBareNames: isBesideTimeline || !rows.some(({ isCrashed }) => isCrashed),
    notes: [],
    footerLines: 0,
  };
}
