import { max, sum } from 'd3-array';
import { getPresenter } from '../../cluster/presenters';
import { shortenTextAtStart } from '../../lib/shortenText';
import { formatBallot } from '../../paxos/ballot';
import type { ClerkSession, KvState } from '../../paxos/kv/store';
import type { LogMarker, LogRowView } from '../../paxos/viewModels';
import type { Snapshot } from '../../scenario/run';
import {
  formatLogMarkerLabel,
  getLogMarkers,
  getProposalWindow,
} from '../../session/queries/logMarkers';
import { formatAddress } from '../../sim/address';
import { SPACE } from '../../ui/diagrams/log/layout';
import type { LogField, LogFieldEntry, LogFieldValue } from '../../ui/diagrams/log/model';
import { getTextWidth } from '../../ui/diagrams/textWidth';
import type { LogFieldId, LogSource } from './logSource';

/** A field, and how to read its value from a row. */
export interface FieldReader extends LogField {
  readonly id: LogFieldId;
  read(row: LogRowView): LogFieldValue | null;
}

const MARKER_IDS: Readonly<Record<LogMarker['of'], LogFieldId>> = {
  firstKept: 'min',
  lastHeard: 'max',
  done: 'done',
  applied: 'applied',
};

/** The inspector has the full store and duplicate table. */
const MAX_ENTRIES = 4;
const RECENT_CALLS = 10;
const MAX_TEXT_LENGTH = 12;

/** From the first that a narrow panel omits to the last. */
const BY_PRIORITY: readonly LogFieldId[] = [
  'max',
  'window',
  'promise',
  'applied',
  'done',
  'min',
  'store',
  'heard',
  'duplicates',
];

/** Leaves room for a ring around the text. */
const PADDING = 0.8;
const HEADING_PADDING = 0.3;
const NUMBER_WIDTH = getTextWidth('00');
const SUBCOLUMN_WIDTH = 2.2;
/** Where the run is not known in advance. */
const LIST_WIDTH = 5;
const LIST_EXTRA_WIDTH = 5;

type FieldDefinition = Omit<FieldReader, 'width' | 'priority'> & {
  /** Of its entries in a column, if that differs from their width on one line. */
  readonly contentWidth?: number;
};

function sizeField({ contentWidth, ...field }: FieldDefinition, isRequested = false): FieldReader {
  const content = (contentWidth ?? field.inlineWidth) + PADDING;
  const width = Math.max(content, getTextWidth(field.heading) + HEADING_PADDING);
  return {
    ...field,
    width,
    priority: isRequested ? BY_PRIORITY.length : BY_PRIORITY.indexOf(field.id),
  };
}

export function getFieldReaders(source: LogSource): readonly FieldReader[] {
  const { snapshot, labels, fields } = source;
  const markers = getLogMarkers(snapshot.protocol, labels);
  return [
    ...markers.map(createMarkerField),
    createHeardField(getProgressMarker(source), snapshot.world.nodes.length),
    ...(snapshot.world.clerks.length > 0 ? createListFields(source) : []),
    ...(getPresenter(snapshot.protocol).leader ? [createPromiseField(source)] : []),
    ...(getPresenter(snapshot.protocol).log.getQueuedValues ? [createWindowField(source)] : []),
  ]
    .filter(({ id }) => fields.includes(id))
    .sort((a, b) => fields.indexOf(a.id) - fields.indexOf(b.id))
    .map((field) => sizeField(field, source.requestedFields?.includes(field.id)));
}

/** The number that servers report to each other for garbage collection: Done, or applied. */
export const getProgressMarker = ({
  snapshot,
  labels,
}: Pick<LogSource, 'snapshot' | 'labels'>): LogMarker =>
  getLogMarkers(snapshot.protocol, labels).find(
    ({ of }) => of === 'done' || of === 'applied',
  ) as LogMarker;

function createMarkerField(marker: LogMarker): FieldDefinition {
  return {
    id: MARKER_IDS[marker.of],
    heading: marker.label,
    shortHeading: marker.label,
    accessibleName: marker.name,
    description: marker.title,
    inlineWidth: NUMBER_WIDTH,
    contentWidth: 1.8,
    read({ server, markers, progress }) {
      if (!markers.some(({ of }) => of === marker.of)) return null;
      const value = progress[marker.of];
      return {
        accessibleName: formatLogMarkerLabel(formatAddress(server), marker, value),
        entries: [{ text: String(value ?? '–') }],
      };
    },
  };
}

function createHeardField({ label, name }: LogMarker, servers: number): FieldDefinition {
  return {
    id: 'heard',
    heading: `${label} heard from`,
    subheadings: Array.from({ length: servers }, (_, i) => formatAddress(i + 1)),
    shortHeading: `${label} heard`,
    accessibleName: `${name} values heard`,
    description: `The latest ${name} value that this server has heard from each server`,
    inlineWidth: servers * getTextWidth('S2: 0 '),
    contentWidth: servers * SUBCOLUMN_WIDTH,
    read({ server, status, heardProgress, blockers }) {
      if (heardProgress.length === 0) return null;
      const all = heardProgress.map((one) => `${formatAddress(one.server)} ${one.slot ?? 'none'}`);
      return {
        accessibleName: `${formatAddress(server)}, ${name} values heard: ${all.join(', ')}`,
        entries: heardProgress.map((one) => ({
          text: String(one.slot ?? '–'),
          isEmphasized: status !== 'crashed' && blockers.includes(one.server),
        })),
      };
    },
  };
}

function createPromiseField({ labels }: LogSource): FieldDefinition {
  return {
    id: 'promise',
    heading: labels.promised,
    subheadings: [`all ${labels.position}s`],
    shortHeading: labels.promised,
    accessibleName: 'promise',
    description: `The highest ballot that this acceptor has ${labels.promised}`,
    inlineWidth: getTextWidth('10.S2'),
    read({ server, roles, promised }) {
      if (!roles.includes('acceptor')) return null;
      const brief = promised ? formatBallot(promised) : '–';
      const text = promised
        ? `${labels.promised} ${brief} for all ${labels.position}s`
        : `nothing ${labels.promised}`;
      return {
        accessibleName: `${formatAddress(server)}, ${text}`,
        entries: [{ text: brief }],
      };
    },
  };
}

function createWindowField({ snapshot, labels }: LogSource): FieldDefinition {
  return {
    id: 'window',
    heading: 'window',
    shortHeading: 'window',
    accessibleName: 'window',
    description: `The ${labels.position}s in which this replica may propose`,
    inlineWidth: getTextWidth('10–12'),
    read({ server, roles }) {
      if (!roles.includes('replica')) return null;
      const name = formatAddress(server);
      const window = getProposalWindow(snapshot, server);
      if (!window)
        return {
          accessibleName: `${name} has no window`,
          entries: [{ text: '–' }],
        };
      const [first, last] = window;
      const slots =
        first === last ? `${labels.position} ${first}` : `${labels.position}s ${first} to ${last}`;
      return {
        accessibleName: `${name}, window: ${slots}`,
        entries: [{ text: first === last ? String(first) : `${first}–${last}` }],
      };
    },
  };
}

const listDatabase = ({ database }: Pick<KvState, 'database'>): readonly string[] =>
  listItems(database, ([key, value]) => `${shorten(key)}: ${shorten(value)}`);

/** A row may have room for only one key, so the keys of the latest calls are the last to be left out. */
function listByUse({ database }: KvState, { calls }: Snapshot['facts']): readonly LogFieldEntry[] {
  const used = calls.slice(-RECENT_CALLS).map(({ key }) => key);
  const byUse = database.toSorted(([a], [b]) => used.lastIndexOf(b) - used.lastIndexOf(a));
  const orders = byUse.slice(0, countListed(byUse)).map((entry) => database.indexOf(entry));
  return listDatabase({ database: byUse }).map((text, i) => ({
    text,
    order: orders[i] ?? database.length,
  }));
}

function createListFields({ stores, snapshot }: LogSource): readonly FieldDefinition[] {
  function define(
    names: Omit<FieldDefinition, 'inlineWidth' | 'shortHeading' | 'read'>,
    list: (store: KvState) => readonly string[],
    getEntries = (store: KvState): readonly LogFieldEntry[] =>
      list(store).map((text) => ({ text })),
  ): FieldDefinition {
    const widths = stores?.map((store) => list(store).map(getTextWidth));
    const onOneLine = (row: readonly number[]) => sum(row) + SPACE * (row.length - 1);
    const onTwoLines = (row: readonly number[]) => {
      const half = Math.ceil(row.length / 2);
      return Math.max(onOneLine(row.slice(0, half)), onOneLine(row.slice(half)));
    };
    const getWidest = (measure: typeof onOneLine) =>
      widths ? Math.max(getTextWidth('empty'), max(widths, measure) ?? 0) : LIST_WIDTH;
    return {
      ...names,
      shortHeading: names.heading,
      inlineWidth: getWidest(onOneLine),
      contentWidth: getWidest(onTwoLines),
      extraWidth: widths ? getWidest(onOneLine) - getWidest(onTwoLines) : LIST_EXTRA_WIDTH,
      read({ server, store }) {
        if (!store) return null;
        return {
          accessibleName: `${formatAddress(server)}, ${names.accessibleName}: ${list(store).join(', ') || 'empty'}`,
          entries: getEntries(store),
        };
      },
    };
  }
  return [
    define(
      {
        id: 'store',
        heading: 'store',
        accessibleName: 'key/value store',
        description: 'The key/value store: the result of applying the log so far',
      },
      listDatabase,
      // A slide has room for its stores.
      stores ? undefined : (store) => listByUse(store, snapshot.facts),
    ),
    define(
      {
        id: 'duplicates',
        heading: 'duplicate table',
        accessibleName: 'duplicate table',
        description: 'Each client’s last applied request and its result',
      },
      ({ sessions }) => listItems(sessions, formatSession),
    ),
  ];
}

const formatSession = ({ clerk, id, result }: ClerkSession): string =>
  `${formatAddress(clerk)}.${id} → ${result === null ? 'nothing' : result === '' ? 'ok' : shorten(result)}`;

const countListed = ({ length }: readonly unknown[]): number =>
  length > MAX_ENTRIES ? MAX_ENTRIES - 1 : length;

function listItems<T>(items: readonly T[], format: (item: T) => string): readonly string[] {
  const shown = countListed(items);
  const texts = items.slice(0, shown).map(format);
  if (shown < items.length) texts.push(`+${items.length - shown} more`);
  return texts;
}

/** Keeps the end of a long text, because that is where appends show. */
export function shorten(text: string): string {
  if (text === '') return '""';
  return text.length <= MAX_TEXT_LENGTH ? text : shortenTextAtStart(text, MAX_TEXT_LENGTH - 1);
}
