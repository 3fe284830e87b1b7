import { getMainViolation } from '../../check/mainViolation';
import { renderPhrase } from '../../paxos/phrase';
import type { ProtocolLabels } from '../../paxos/protocolLabels';
import type { VocabularyName } from '../../paxos/vocabulary';
import { VIOLATION_TITLES, type Violation } from '../../protocol-api/properties/property';
import type { Scenario, ScriptHighlightTarget } from '../../scenario/format';
import type { LogPartName } from '../../scenario/format/types';
import type { Snapshot } from '../../scenario/run';
import { getLessonTopics } from '../../session/lessonTopics';
import {
  describeViolation,
  nameConflictingValues,
} from '../../session/narration/violationSummaries';
import { getLogProgress } from '../../session/queries/logMarkers';
import { getValueBadge } from '../../session/queries/valueBadges';
import { getSlides } from '../../session/slides';
import { type Address, formatAddress } from '../../sim/address';
import { clamp } from '../../ui/diagrams/log/layout';
import type { LogColumn, LogGridModel, LogHighlight, LogNote } from '../../ui/diagrams/log/model';
import { buildLogModel } from './buildLogModel';
import type { LogFieldId, LogHighlights, LogSource } from './logSource';

const MIN_COLUMNS = 2;
/** So many are shown if they are in use, even where the lesson names fewer. */
const UNNAMED_COLUMNS = 3;
const MAX_COLUMNS = 7;

interface Slide {
  readonly snapshot: Snapshot;
  readonly scenario: Scenario;
  readonly labels: ProtocolLabels;
  readonly vocabulary?: VocabularyName;
  /** The slide's index in its scenario. */
  readonly index: number;
  /** The slot that the slide is about. */
  readonly slot: number;
  readonly targets: readonly ScriptHighlightTarget[];
  /** A phone has room for fewer fields. */
  readonly isPhone?: boolean;
  /** No other diagram is there to report a broken rule or a safety violation. */
  readonly isAlone?: boolean;
  /** A question is open, which the explanations below the log could give away. */
  readonly isAsking?: boolean;
  readonly hidesChosen?: LogSource['hidesChosen'];
}

export interface LessonLog {
  readonly model: LogGridModel;
  readonly maxColumns: number;
  readonly focusColumn: number;
}

/**
 * The log with the state that a lesson discusses. Its shape is the same on every slide:
 * what a later slide introduces has its room from the start.
 */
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
  const slidesSoFar = getSlides(scenario).slice(0, slide.index + 1);
  const isIntroduced = (id: string): boolean =>
    !isSelective ||
    slidesSoFar.some(
      ({ text, point }) =>
        point?.some((target) => 'part' in target && target.part === id) ||
        (id === 'store' && /\bstores?\b/.test(text)),
    );
  const hasForgotten = snapshot.world.nodes.some(
    ({ address }) => getLogProgress(snapshot, address).firstKept > labels.first,
  );
  const model = buildLogModel({
    snapshot,
    scenario,
    labels,
    fields: (Object.keys(isDiscussed) as LogFieldId[]).filter(
      (id) => isDiscussed[id] || (id !== 'window' && parts.has(id)),
    ),
    showsChosen: true,
    hidesChosen: slide.hidesChosen,
    showsLeader: true,
    showsGarbageCollection:
      garbageCollection && (hasForgotten || isIntroduced('min') || isIntroduced('blocking')),
    showsMembers: topics.reconfiguration,
    showsRequestIds: duplicates || parts.has('duplicates'),
    showsCalls,
    highlights: getSlideHighlights(targets, slot),
  });
  const focusColumn = Math.max(0, slot - labels.first);
  // The slot at Min has a column even while it is empty. Otherwise the boundary may end the grid.
  const showsMin = !isSelective || parts.has('min');
  const lastNamed = Math.max(slots.at(-1) ?? labels.first, topics.firstKept - (showsMin ? 0 : 1));
  const named = lastNamed - labels.first + 1;
  const isKept = (column: number) => model.getColumn(column).cells.some((cell) => cell.isBoundary);
  const used = model.columnCount + (showsMin && isKept(model.columnCount) ? 1 : 0);
  const notes = model.notes.filter(
    ({ kind, isEmphasized }) =>
      (kind !== 'gc' && kind !== 'hole') || (!slide.isAsking && (isEmphasized || !isSelective)),
  );
  const hasNotes =
    (!isSelective && !topics.reconfiguration) || parts.has('waiting') || parts.has('blocking');
  const reportsBugs = slide.isAlone && scenario.cluster.broken.length > 0;
  const violation = slide.isAlone ? getMainViolation(snapshot.violations) : null;
  // A phone has no room for the labels of disputed majorities beside their cells.
  const listsMajorities = isPhone && reportsBugs && topics.reconfiguration;
  if (listsMajorities) notes.push(...describeMajorities(model.getColumn(focusColumn)));
  // Beside another diagram, the Min field explains the boundary.
  const labelsBoundary = garbageCollection && (slide.isAlone || !parts.has('min'));
  const fields = model.fields.map((field, i) => ({
    ...field,
    isReserved:
      field.kind !== 'band' &&
      parts.has(field.id as LogPartName) &&
      !isIntroduced(field.id) &&
      // A store explains itself once it holds something.
      (field.id !== 'store' || !model.rows.some(({ values }) => values[i]?.entries.length)),
  }));
  return {
    model: {
      ...model,
      fields,
      notes: violation ? [toLogNote(violation, slide), ...notes] : notes,
      boundaryLabel: labelsBoundary && !slide.isAsking ? model.boundaryLabel : null,
      columnCount: Math.max(used, focusColumn + 1),
      footerLines: [labelsBoundary, hasNotes, showsCalls, reportsBugs, listsMajorities].filter(
        Boolean,
      ).length,
    },
    maxColumns: clamp(
      Math.max(named, Math.min(used, UNNAMED_COLUMNS)),
      isSelective ? 1 : MIN_COLUMNS,
      MAX_COLUMNS,
    ),
    focusColumn,
  };
}

function describeMajorities({ cells }: LogColumn): LogNote[] {
  const texts = cells.flatMap(({ value, majority }) =>
    value && majority ? `${value.text}: ${majority}` : [],
  );
  return [...new Set(texts)].map((text) => ({ kind: 'info', text }));
}

function toLogNote(
  violation: Violation,
  { scenario, labels, vocabulary, isPhone }: Slide,
): LogNote {
  const title = VIOLATION_TITLES[violation.kind];
  const values = nameConflictingValues(
    violation,
    (one) => getValueBadge(scenario, one),
    labels.position,
  );
  // On a phone, a second line would push the clients' results out of view.
  const text = isPhone ? title : values ? `${title}. ${values}` : describeViolation(violation);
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
