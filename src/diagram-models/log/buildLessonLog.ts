import { clamp } from '../../lib/geometry';
import type { ProtocolLabels } from '../../paxos/protocolLabels';
import { getProtocol } from '../../protocols/registry';
import type { Scenario, ScriptHighlightTarget } from '../../scenario/format';
import type { Snapshot } from '../../scenario/run';
import { type SlideOptions, showsChosen } from '../../session/lesson/slideOptions';
import { getLogProgress } from '../../session/queries/logMarkers';
import { type Address, formatAddress } from '../../sim/address';
import type {
  LogCell,
  LogColumn,
  LogGridModel,
  LogHighlight,
  LogNote,
  LogRow,
} from '../../ui/diagrams/log/model';
import { buildLogModel } from './buildLogModel';
import type { LogFieldId, LogHighlights } from './logSource';

const MIN_COLUMNS = 2;
/** An exercise or a what-if goes beyond the script, and gets up to this many as it uses them. */
const UNPLANNED_COLUMNS = 3;
const MAX_COLUMNS = 7;
/** Beside a timeline, a log with more slots than this moves on past the forgotten ones. */
const WINDOW_COLUMNS = 4;

interface Slide {
  readonly snapshot: Snapshot;
  readonly scenario: Scenario;
  readonly labels: ProtocolLabels;
  readonly options: SlideOptions;
  /** The slot that the slide is about. */
  readonly slot: number;
  readonly targets: readonly ScriptHighlightTarget[];
  /** A question is open, which the explanations below the log could give away. */
  readonly isAsking: boolean;
  readonly isPhone?: boolean;
}

export interface LessonLog {
  readonly model: LogGridModel;
  /** The slots to keep room for. */
  readonly columnCount: number;
  readonly focusColumn: number;
}

/** A cause comes before its result: Done, what has been heard of it, and then Min. */
const FIELD_ORDER: readonly LogFieldId[] = [
  'promise',
  'window',
  'store',
  'duplicates',
  'max',
  'applied',
  'done',
  'heard',
  'min',
];

/**
 * The log on a slide. Its shape follows from `logParts` and the run's outline, so it is the same on
 * every slide of a run. A part is drawn once it is among the `introducedParts`.
 */
export function buildLessonLog(slide: Slide): LessonLog {
  const { snapshot, scenario, labels, options, slot, targets, isAsking } = slide;
  const { logParts, introducedParts, outline } = options;
  const isIntroduced = (part: string): boolean => introducedParts.some((one) => one === part);
  const hasForgotten = snapshot.world.nodes.some(
    ({ address }) => getLogProgress(snapshot, address).firstKept > labels.first,
  );
  const hasBoundary =
    outline.collectsGarbage || logParts.includes('min') || logParts.includes('blocking');
  const hasTimeline = options.diagrams.includes('timeline');
  // A timeline shows the calls on the clients' lanes.
  const showsCalls = scenario.cluster.clerks > 0 && !hasTimeline;
  // A phone needs the width of the window field for slots.
  const hasWindowNote = slide.isPhone === true && logParts.includes('window');
  const model = buildLogModel({
    snapshot,
    scenario,
    labels,
    fields: FIELD_ORDER.filter(
      (id) => logParts.includes(id) && !(id === 'window' && hasWindowNote),
    ),
    showsWindows: hasWindowNote,
    stores: outline.stores,
    showsChosen: true,
    hidesChosen: (one) => !showsChosen(options, one),
    showsLeader: true,
    showsGarbageCollection:
      hasBoundary && (hasForgotten || isIntroduced('min') || isIntroduced('blocking')),
    showsMembers: outline.reconfigures,
    showsRequestIds: options.showsRequestIds,
    showsCalls,
    highlights: getSlideHighlights(targets, slot),
  });

  const rows = model.rows.map((row) => markHeardEntries(row, model.fields, targets));
  const focusColumn = Math.max(0, slot - labels.first);
  const windowEnds = model.rows.map(({ window }) => (window ? window[1] + 1 : 0));
  const used = Math.max(model.columnCount, focusColumn + 1, ...windowEnds);
  const planned = Math.max(
    hasTimeline
      ? clamp(WINDOW_COLUMNS, outline.slotCount - outline.forgottenCount, outline.slotCount)
      : outline.slotCount,
    outline.membershipReach,
    logParts.includes('window') ? outline.windowReach : 0,
    scenario.challenge && !hasTimeline ? UNPLANNED_COLUMNS : Math.min(used, UNPLANNED_COLUMNS),
  );

  const isNoteShown = ({ kind }: LogNote): boolean =>
    kind === 'info' || (!isAsking && isIntroduced(kind === 'hole' ? 'waiting' : 'blocking'));
  const hasLongNotes =
    (logParts.includes('waiting') && outline.hasHoles) || logParts.includes('blocking');
  // A store explains itself once it holds something.
  const isDrawn = (id: string, i: number): boolean =>
    isIntroduced(id) ||
    (id === 'store' && model.rows.some(({ values }) => values[i]?.entries.length));
  const columnCount = clamp(
    planned,
    hasTimeline && !hasBoundary && !scenario.challenge ? 1 : MIN_COLUMNS,
    MAX_COLUMNS,
  );
  const hasNarrowCells = slide.isPhone
    ? outline.reconfigures && columnCount > MIN_COLUMNS
    : hasTimeline && columnCount >= WINDOW_COLUMNS;
  const shorten = slide.isPhone ? shortenReconfiguration : balancePromisedHole;
  // With every slot cleared, there is no first slot for the label to name.
  const boundaryLabel =
    model.boundaryLabel && getProtocol(snapshot.protocol).hasLeader && model.forgottenCount === used
      ? {
          text: `${labels.forgotten} up to ${labels.position} ${labels.first + used - 1}`,
          brief: labels.forgotten,
        }
      : model.boundaryLabel;
  // The full label could give away an answer, or mention Done before a slide has introduced it.
  const hasBriefBoundary = isAsking || (logParts.includes('done') && !isIntroduced('done'));
  return {
    model: {
      ...model,
      rows,
      getColumn(index) {
        const column = model.getColumn(index);
        return hasNarrowCells ? { ...column, cells: column.cells.map(shorten) } : column;
      },
      fields: model.fields.map((field, i) => ({ ...field, isReserved: !isDrawn(field.id, i) })),
      // The lanes above it say enough about each server, and a phone needs the width for slots.
      ...(hasTimeline &&
        scenario.challenge === undefined && {
          rows: rows.map((row) => ({ ...row, detail: '', isLeader: false })),
          hasBareNames: true,
        }),
      columnCount: used,
      // Only garbage collection needs the first slot in view more than each status in full.
      hasShortValues: hasBoundary && model.hasShortValues,
      boundaryLabel:
        hasBriefBoundary && boundaryLabel
          ? { ...boundaryLabel, text: boundaryLabel.brief }
          : boundaryLabel,
      notes: [
        ...model.notes.filter(isNoteShown),
        ...(hasWindowNote ? describeWindows(model, labels.first) : []),
        ...describeMajorities(model.getColumn(focusColumn)),
      ],
      footerLines: Number(hasBoundary || hasLongNotes || outline.reconfigures) + Number(showsCalls),
      hasLongNotes: hasLongNotes || (outline.reconfigures && !hasWindowNote),
    },
    columnCount,
    focusColumn,
  };
}

/** "promised, hole" fills a narrow cell, so it reads "promised" above "1.S1, hole" instead. */
const balancePromisedHole = (cell: LogCell): LogCell =>
  cell.kind === 'promised' && cell.isHole
    ? { ...cell, detail: cell.status, status: cell.detail }
    : cell;

/** Keeps the new acceptors legible: the status goes, and "use" beside a check mark or a list. */
function shortenReconfiguration(cell: LogCell): LogCell {
  const { value, kind } = cell;
  if (value?.styleIndex !== null || !value.text.startsWith('use ')) return cell;
  const hasCheckMark = kind === 'decided' || kind === 'applied';
  const text =
    hasCheckMark || value.text.includes(',') ? value.text.slice('use '.length) : value.text;
  return { ...cell, value: { ...value, text }, briefStatus: hasCheckMark ? cell.briefStatus : ' ' };
}

/** Outlines the entries of the row's "heard" field that the slide points at. */
function markHeardEntries(
  row: LogRow,
  fields: LogGridModel['fields'],
  targets: readonly ScriptHighlightTarget[],
): LogRow {
  const senders = targets.flatMap((target) =>
    'server' in target && target.server === row.name && target.part === 'heard'
      ? (target.from ?? [])
      : [],
  );
  if (senders.length === 0) return row;
  const values = row.values.map((value, i) => {
    if (!value || fields[i]?.id !== 'heard') return value;
    const entries = value.entries.map((entry, j) => ({
      ...entry,
      isLit: senders.includes(formatAddress(j + 1)),
    }));
    return { ...value, entries };
  });
  return { ...row, values };
}

/** Stands in for the window field, and names the frames around the cells. */
function describeWindows({ rows, slotTerm }: LogGridModel, first: number): readonly LogNote[] {
  const windows = rows.flatMap(({ name, window }) =>
    window ? `${name} ${slotTerm}s ${window.map((column) => column + first).join('–')}` : [],
  );
  return windows.length > 0 ? [{ kind: 'window', text: `window: ${windows.join(', ')}` }] : [];
}

function describeMajorities({ cells }: LogColumn): readonly LogNote[] {
  const notes = cells.flatMap(({ value, majority }): LogNote[] =>
    value && majority ? [{ kind: 'info', value, text: majority }] : [],
  );
  return [...new Map(notes.map((note) => [note.text, note])).values()];
}

function getSlideHighlights(
  targets: readonly ScriptHighlightTarget[],
  focusedSlot: number,
): LogHighlights {
  const ofServer = (server: Address) =>
    targets.flatMap((target) =>
      'server' in target && target.server === formatAddress(server) ? [target] : [],
    );
  const mark = (isPointedAt: boolean): LogHighlight | undefined =>
    isPointedAt ? 'selection' : undefined;
  return {
    focusedSlot,
    cell: (server, slot) => mark(ofServer(server).some(({ seq }) => seq === slot)),
    part: (server, name) =>
      mark(ofServer(server).some(({ part, from }) => part === name && (name !== 'heard' || !from))),
    chosen: (slot) => mark(targets.some((target) => 'chosen' in target && target.chosen === slot)),
  };
}
