import { getMainViolation } from '../../check/mainViolation';
import { renderPhrase } from '../../paxos/phrase';
import type { ProtocolLabels } from '../../paxos/protocolLabels';
import type { VocabularyName } from '../../paxos/vocabulary';
import { VIOLATION_TITLES, type Violation } from '../../protocol-api/properties/property';
import type { Scenario, ScriptHighlightTarget } from '../../scenario/format';
import type { Snapshot } from '../../scenario/run';
import { getLessonTopics } from '../../session/lessonTopics';
import { describeViolation } from '../../session/narration/violationSummaries';
import { type Address, formatAddress } from '../../sim/address';
import { clamp } from '../../ui/diagrams/log/layout';
import type { LogGridModel, LogHighlight, LogNote } from '../../ui/diagrams/log/model';
import { buildLogModel } from './buildLogModel';
import type { LogFieldId, LogHighlights } from './logSource';

const MIN_COLUMNS = 2;
/** So many are shown if they are in use, even where the lesson names fewer. */
const UNNAMED_COLUMNS = 3;
const MAX_COLUMNS = 7;

interface Slide {
  readonly snapshot: Snapshot;
  readonly scenario: Scenario;
  readonly labels: ProtocolLabels;
  readonly vocabulary?: VocabularyName;
  /** The slot that the slide is about. */
  readonly slot: number;
  readonly targets: readonly ScriptHighlightTarget[];
  /** A phone has room for fewer fields. */
  readonly isPhone?: boolean;
  /** No other diagram is there to report a broken rule or a safety violation. */
  readonly isAlone?: boolean;
  /** A question is open, which the explanations below the log could give away. */
  readonly isAsking?: boolean;
}

export interface LessonLog {
  readonly model: LogGridModel;
  readonly maxColumns: number;
  readonly focusColumn: number;
}

/** The log with the state that a lesson discusses. Its shape is the same on every slide. */
export function buildLessonLog(slide: Slide): LessonLog {
  const { snapshot, scenario, labels, slot, targets, isPhone = false } = slide;
  const topics = getLessonTopics(scenario);
  const { slots, parts, garbageCollection, duplicates, max, window } = topics;
  // A lesson that points at parts of the log gets those, and any other gets what its topics suggest.
  const isSelective = parts.size > 0 && scenario.challenge === undefined;
  const showsProgress = garbageCollection && !isSelective;
  const showsCalls = scenario.cluster.clerks > 0 && (topics.clients || !isSelective);
  const isDiscussed: Readonly<Record<LogFieldId, boolean>> = {
    min: showsProgress,
    max,
    done: showsProgress,
    applied: showsProgress,
    heard: showsProgress && !isPhone && scenario.cluster.peers <= 3,
    store: !(garbageCollection && isPhone),
    duplicates: duplicates && !isSelective,
    promise: false,
    window,
  };
  const model = buildLogModel({
    snapshot,
    scenario,
    labels,
    fields: (Object.keys(isDiscussed) as LogFieldId[]).filter(
      (id) => isDiscussed[id] || (id !== 'window' && parts.has(id)),
    ),
    showsChosen: true,
    showsGarbageCollection: garbageCollection,
    showsMembers: topics.reconfiguration,
    showsRequestIds: duplicates || parts.has('duplicates'),
    showsCalls,
    highlights: getSlideHighlights(targets, slot),
  });
  const focusColumn = Math.max(0, slot - labels.first);
  const named = Math.max(slots.at(-1) ?? labels.first, topics.firstKept) - labels.first + 1;
  const isKept = (column: number) => model.getColumn(column).cells.some((cell) => cell.isBoundary);
  const used = model.columnCount + (isKept(model.columnCount) ? 1 : 0);
  const notes = model.notes.filter(
    ({ kind, isEmphasized }) =>
      (kind !== 'gc' && kind !== 'hole') || (!slide.isAsking && (isEmphasized || !isSelective)),
  );
  const hasNotes =
    (!isSelective && !topics.reconfiguration) || parts.has('waiting') || parts.has('blocking');
  const reportsBugs = slide.isAlone && scenario.cluster.broken.length > 0;
  const violation = slide.isAlone ? getMainViolation(snapshot.violations) : null;
  return {
    model: {
      ...model,
      notes: violation ? [toLogNote(violation, slide), ...notes] : notes,
      boundaryLabel: slide.isAsking ? null : model.boundaryLabel,
      columnCount: Math.max(used, focusColumn + 1),
      footerLines: [garbageCollection, hasNotes, showsCalls, reportsBugs].filter(Boolean).length,
    },
    maxColumns: clamp(Math.max(named, Math.min(used, UNNAMED_COLUMNS)), MIN_COLUMNS, MAX_COLUMNS),
    focusColumn,
  };
}

function toLogNote(violation: Violation, { vocabulary, isPhone }: Slide): LogNote {
  // On a phone, a second line would push the clients' results out of view.
  const text = isPhone ? VIOLATION_TITLES[violation.kind] : describeViolation(violation);
  return {
    kind: violation.kind === 'outcome' ? 'violation' : 'rule',
    text: `⚠ ${renderPhrase(text, vocabulary)}`,
  };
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
    part: (server, name) => mark(ofServer(server).some(({ part }) => part === name)),
    chosen: (slot) => mark(targets.some((target) => 'chosen' in target && target.chosen === slot)),
  };
}
