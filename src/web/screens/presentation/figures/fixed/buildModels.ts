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
import type { TimelineModel } from '../../../../diagrams/timeline/types/timelineModel.ts';

/** Words, and values that are drawn as chips. */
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
  /** The Paxos message whose colour it takes. */
  readonly category: MessageCategory;
  readonly words: Words;
  readonly isDropped?: boolean;
  /** In a cluster, a message is otherwise still in flight. */
  readonly hasArrived?: boolean;
}

const describeMessage = ({ from, to, words, isDropped }: FixedMessage, sender?: string): string =>
  `${toText(words)} from ${sender ?? formatAddress(from)} to ${formatAddress(to)}${isDropped ? ', dropped' : ''}`;

interface FixedCardRow {
  /** It stands on the left, and the words on the right. Without it, the words are a sentence. */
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

/** @param cards those of S1, S2 and so on */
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

/** A ground in a value's colour, labelled with that value and `remark`. */
export function buildQuorum(
  servers: readonly number[],
  value: LogValue,
  remark: string,
): QuorumModel {
  const label = toLine([value, remark]);
  return { servers, label, namingLabel: label, styleIndex: value.styleIndex };
}

export interface FixedArrow extends FixedMessage {
  /** The steps at which it is sent and arrives. */
  readonly steps: readonly [sent: number, end: number];
  /** A second line of its label. */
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

/** Three lanes. A server stays down from its crash on. */
export function buildTimeline(
  arrows: readonly FixedArrow[],
  notes: readonly FixedNote[],
): TimelineModel {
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
  /** Empty ones are added at the end as needed. */
  readonly cells: readonly FixedCell[];
  readonly isCrashed?: boolean;
  /** What it has in the column that `stateHeading` names. */
  readonly state?: string;
  /** The write that gave a store its state, and gives it its colour. */
  readonly lastWrite?: LogValue;
  /** What is wrong with its state, which is then marked in red. */
  readonly problem?: string;
}

export interface FixedLog {
  readonly slotTerm: string;
  /** Those of S1, S2 and so on. */
  readonly rows: readonly FixedRow[];
  /** In place of the columns' numbers. */
  readonly headings?: readonly (string | number)[];
  readonly stateHeading?: string;
  /** Makes that column a store with this one key. */
  readonly storeKey?: string;
  /** A timeline says who has crashed, so the names need no room for it. */
  readonly isBesideTimeline?: boolean;
  /** The starred value of each column, and the word for it. */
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
