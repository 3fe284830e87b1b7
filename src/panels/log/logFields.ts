import { getPresenter } from '../../cluster/presenters';
import { formatBallot } from '../../paxos/ballot';
import type { ClerkSession } from '../../paxos/kv/store';
import type { LogMarker, LogRowView } from '../../paxos/viewModels';
import {
  formatLogMarkerLabel,
  getLogMarkers,
  getProposalWindow,
} from '../../session/queries/logMarkers';
import { formatAddress } from '../../sim/address';
import type { LogField, LogFieldValue } from '../../ui/diagrams/log/model';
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
const MAX_TEXT_LENGTH = 12;

export function getFieldReaders(source: LogSource): readonly FieldReader[] {
  const { snapshot, labels, fields } = source;
  const markers = getLogMarkers(snapshot.protocol, labels);
  return [
    ...markers.map(createMarkerField),
    createHeardField(getProgressMarker(source), snapshot.world.nodes.length),
    ...(snapshot.world.clerks.length > 0 ? [STORE_FIELD, DUPLICATES_FIELD] : []),
    ...(getPresenter(snapshot.protocol).leader ? [createPromiseField(source)] : []),
    ...(getPresenter(snapshot.protocol).log.getQueuedValues ? [createWindowField(source)] : []),
  ].filter(({ id }) => fields.includes(id));
}

/** The number that servers report to each other for garbage collection: Done, or applied. */
export const getProgressMarker = ({
  snapshot,
  labels,
}: Pick<LogSource, 'snapshot' | 'labels'>): LogMarker =>
  getLogMarkers(snapshot.protocol, labels).find(
    ({ of }) => of === 'done' || of === 'applied',
  ) as LogMarker;

function createMarkerField(marker: LogMarker): FieldReader {
  return {
    id: MARKER_IDS[marker.of],
    kind: 'number',
    heading: marker.label,
    shortHeading: marker.label,
    accessibleName: marker.name,
    description: marker.title,
    width: Math.max(2.9, marker.label.length * 0.46 + 0.7),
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

function createHeardField({ label, name }: LogMarker, servers: number): FieldReader {
  return {
    id: 'heard',
    kind: 'entries',
    heading: `${label} heard from`,
    shortHeading: 'heard',
    accessibleName: `${name} values heard`,
    description: `The latest ${name} value that this server has heard from each server`,
    width: 1 + 3.3 * (servers <= 3 ? 3 : Math.ceil(servers / 2)),
    read({ server, status, heardProgress, blockers }) {
      if (heardProgress.length === 0) return null;
      const all = heardProgress.map((one) => `${formatAddress(one.server)} ${one.slot ?? 'none'}`);
      return {
        accessibleName: `${formatAddress(server)}, ${name} values heard: ${all.join(', ')}`,
        entries: heardProgress.map((one) => ({
          text: `${formatAddress(one.server)}: ${one.slot ?? '–'}`,
          isEmphasized: status !== 'crashed' && blockers.includes(one.server),
        })),
      };
    },
  };
}

function createPromiseField({ labels }: LogSource): FieldReader {
  return {
    id: 'promise',
    kind: 'band',
    heading: 'promise',
    shortHeading: 'promise',
    accessibleName: 'promise',
    description: `The highest ballot that this acceptor has ${labels.promised}`,
    width: 0,
    read({ server, roles, promised }) {
      if (!roles.includes('acceptor')) return null;
      const brief = promised ? formatBallot(promised) : '';
      const text = promised
        ? `${labels.promised} ${brief} for all ${labels.position}s`
        : `nothing ${labels.promised}`;
      return {
        accessibleName: `${formatAddress(server)}, ${text}`,
        entries: [],
        band: { text, brief, isUnset: !promised },
      };
    },
  };
}

function createWindowField({ snapshot, labels }: LogSource): FieldReader {
  return {
    id: 'window',
    kind: 'band',
    heading: 'window',
    shortHeading: 'window',
    accessibleName: 'window',
    description: `The ${labels.position}s in which this replica may propose`,
    width: 0,
    read({ server, roles }) {
      if (!roles.includes('replica')) return null;
      const name = formatAddress(server);
      const window = getProposalWindow(snapshot, server);
      if (!window)
        return {
          accessibleName: `${name} has no window`,
          entries: [],
          band: { text: '', isUnset: true },
        };
      const [first, last] = window;
      const slots =
        first === last ? `${labels.position} ${first}` : `${labels.position}s ${first} to ${last}`;
      return {
        accessibleName: `${name}, window: ${slots}`,
        entries: [],
        band: {
          text: `${name}’s window: ${slots}`,
          brief: 'window',
          columns: [first - labels.first, last - labels.first],
        },
      };
    },
  };
}

const STORE_FIELD: FieldReader = {
  id: 'store',
  kind: 'entries',
  heading: 'key/value store',
  shortHeading: 'store',
  accessibleName: 'key/value store',
  description: 'The result of applying the log so far',
  width: 9,
  read: ({ server, store }) =>
    store &&
    listEntries(
      `${formatAddress(server)}, key/value store`,
      store.database,
      ([key, value]) => `${shorten(key)}: ${shorten(value)}`,
    ),
};

const DUPLICATES_FIELD: FieldReader = {
  id: 'duplicates',
  kind: 'entries',
  heading: 'duplicate table',
  shortHeading: 'dup. table',
  accessibleName: 'duplicate table',
  description: 'Each client’s last applied request and its result',
  width: 8,
  read: ({ server, store }) =>
    store &&
    listEntries(`${formatAddress(server)}, duplicate table`, store.sessions, formatSession),
};

const formatSession = ({ clerk, id, result }: ClerkSession): string =>
  `${formatAddress(clerk)}.${id} → ${result === null ? 'nothing' : result === '' ? 'ok' : shorten(result)}`;

function listEntries<T>(
  name: string,
  items: readonly T[],
  format: (item: T) => string,
): LogFieldValue {
  const shown = items.length > MAX_ENTRIES ? MAX_ENTRIES - 1 : items.length;
  const texts = items.slice(0, shown).map(format);
  if (shown < items.length) texts.push(`+${items.length - shown} more`);
  return {
    accessibleName: `${name}: ${texts.join(', ') || 'empty'}`,
    entries: texts.map((text) => ({ text })),
  };
}

/** Keeps the end of a long text, because that is where appends show. */
export function shorten(text: string): string {
  if (text === '') return '""';
  return text.length <= MAX_TEXT_LENGTH ? text : `…${text.slice(1 - MAX_TEXT_LENGTH)}`;
}
