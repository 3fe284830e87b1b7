import type { Scenario, ScriptHighlightTarget } from '#engine/scenario/format/index';
import type { Snapshot } from '#engine/scenario/run';
import {
  hidesCalls,
  type LogPart,
  type SlideOptions,
  showsChosen,
} from '#engine/session/lesson/slideOptions';
import { getLogProgress } from '#engine/snapshot/logMarkers';
import { clamp } from '#lib/geometry';
import { getProtocol } from '#protocols/registry/protocols';
import { getNodeKvState } from '#protocols/registry/serverQueries';
import type { ProtocolLabels } from '#protocols/shared/protocolLabels';
import { type Address, formatAddress } from '#simulator/address';
import type { LogGridModel, LogHighlight } from '../types.ts';
import { buildLogModel } from './buildLogModel.ts';
import { describeCalls, describeHoles, describeKeptDecisions } from './logNotes.ts';
import type { LogFieldId, LogHighlights, NoteWriter } from './logSource.ts';
import { getDuplicateNotes } from './sandboxNotes.ts';
import {
  describeMajorities,
  describeMinRule,
  describeMinWait,
  describeWindows,
} from './slideNotes.ts';

const MIN_COLUMNS = 2;
/**
 * The number of columns that a lesson's log can grow to when an exercise or the user's own actions
 * use slots that the script does not.
 */
const UNPLANNED_COLUMNS = 3;
const MAX_COLUMNS = 7;
/**
 * The number of slots that a lesson's log aims to show beside a timeline. A longer log scrolls past
 * its forgotten slots.
 */
const WINDOW_COLUMNS = 4;

interface Slide {
  readonly snapshot: Snapshot;
  readonly scenario: Scenario;
  readonly labels: ProtocolLabels;
  readonly options: SlideOptions;
  /** The slot that the slide is about. */
  readonly slot: number;
  readonly targets: readonly ScriptHighlightTarget[];
  /**
   * Whether the slide is asking the user a question. The explanations below the log are then
   * hidden, because they could give the answer away.
   */
  readonly isAsking: boolean;
  readonly isPhone?: boolean;
  /**
   * During a transition between slides, the log as it will be at the end. The log takes that shape
   * in advance.
   */
  readonly destination?: LogGridModel | undefined;
}

export interface LessonLog {
  readonly model: LogGridModel;
  /** The number of slots to reserve space for. */
  readonly columnCount: number;
  readonly focusColumn: number;
}

/**
 * The order of the pieces of server state beside a lesson's log. A cause comes before its result:
 * first the server's highest applied slot (`done`), then those that it has heard from other servers
 * (`heard`), and then the garbage-collection point that follows from them (`min`).
 */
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
 * Builds the log for a lesson's slide. Its shape depends on the `logParts` option and on a summary
 * of the whole run, so it is the same on every slide of that run. Each entry of `logParts` is drawn
 * only once the lesson has introduced it (see `introducedParts`).
 */
export function buildLessonLog(slide: Slide): LessonLog {
  const { snapshot, scenario, labels, options, slot, targets, isAsking, destination } = slide;
  const { logParts, introducedParts, outline } = options;
  const isIntroduced = (part: string): boolean => introducedParts.some((one) => one === part);
  const hasForgotten = snapshot.world.nodes.some(
    ({ address }) => getLogProgress(snapshot, address).firstKept > labels.first,
  );
  const hasBoundary =
    outline.collectsGarbage || logParts.includes('min') || logParts.includes('blocking');
  const hasTimeline = options.diagrams.includes('timeline');
  // A timeline shows the calls on the clients' lanes.
  const showsCalls = scenario.cluster.clerks > 0 && !hasTimeline && !hidesCalls(options);
  // A phone needs the width of the window field for slots.
  const hasWindowNote = slide.isPhone === true && logParts.includes('window');
  // The store needs no introduction once it holds data.
  const hasData = destination
    ? destination.fields.some(({ id, isReserved }) => id === 'store' && !isReserved)
    : snapshot.world.nodes.some((node) => getNodeKvState(node)?.database.length);
  const isDrawn = (id: LogFieldId): boolean => isIntroduced(id) || (id === 'store' && hasData);
  const explains = (part: string): boolean => !isAsking && isIntroduced(part);
  const highlights = getSlideHighlights(targets, slot);
  // On a phone, reserving space for these two notes would leave none for the cells' status words,
  // or would displace the timeline.
  const hasRoomForNotes = !isBelowTimeline(slide);
  const hasHoleNote =
    logParts.includes('waiting') && (hasRoomForNotes || pointsAt(slide, 'waiting'));
  const hasDuplicateNote = logParts.includes('duplicates') && hasRoomForNotes;
  const hasLongNotes =
    (hasHoleNote && outline.hasHoles) || hasDuplicateNote || logParts.includes('blocking');
  const hasMinRule = logParts.includes('min') && !getProtocol(snapshot.protocol).hasLeader;
  const footerLines =
    Number(hasMinRule || hasLongNotes || outline.reconfigures) + Number(showsCalls);
  const focusColumn = Math.max(0, slot - labels.first);
  const showsGarbageCollection =
    hasBoundary && (hasForgotten || isIntroduced('min') || isIntroduced('blocking'));
  const notes: readonly NoteWriter[] = [
    ...(hasHoleNote && explains('waiting') ? [describeHoles] : []),
    ...(hasDuplicateNote && explains('duplicates') ? [getDuplicateNotes] : []),
    ...(showsGarbageCollection ? [describeMinWait, describeKeptDecisions] : []),
    ...(showsCalls ? [describeCalls] : []),
    ...(hasMinRule && explains('min') ? [describeMinRule] : []),
    ...(hasWindowNote ? [describeWindows] : []),
    (context) => describeMajorities(context.model.getColumn(focusColumn)),
  ];
  const model = buildLogModel({
    snapshot,
    scenario,
    labels,
    fields: listFields(slide).filter((id) => !(id === 'window' && hasWindowNote)),
    reservedFields: FIELD_ORDER.filter((id) => !isDrawn(id)),
    explainsMin: explains('blocking') ? 'when waiting' : undefined,
    notes,
    hidesForgotten: true,
    hidesViolation: !options.showsViolation,
    reservesBoundary: hasBoundary,
    marksStore: (server) => !isAsking && highlights.part?.(server, 'store') !== undefined,
    // The timeline above the log says enough about each server, and a phone needs the width for
    // slots.
    hasBareNames: hasTimeline && scenario.challenge === undefined,
    showsWindows: hasWindowNote,
    stores: outline.stores,
    showsChosen: true,
    hidesChosen: (one) => !showsChosen(options, one),
    showsLeader: true,
    showsGarbageCollection,
    showsMembers: outline.reconfigures,
    hidesMembers: !options.showsAcceptors,
    // A phone needs that line's height for its rows.
    hasTwoMemberLines: outline.hasSlotWithTwoSets && !slide.isPhone,
    showsRequestIds: options.showsRequestIds,
    minColumnCount: Math.max(focusColumn + 1, destination?.columnCount ?? 0),
    footer: { footerLines, hasLongNotes: hasLongNotes || (outline.reconfigures && !hasWindowNote) },
    highlights,
  });

  const planned = Math.max(
    hasTimeline
      ? clamp(WINDOW_COLUMNS, outline.slotCount - outline.forgottenCount, outline.slotCount)
      : outline.slotCount,
    outline.membershipReach,
    logParts.includes('window') ? outline.windowReach : 0,
    scenario.challenge && !hasTimeline
      ? UNPLANNED_COLUMNS
      : Math.min(model.columnCount, UNPLANNED_COLUMNS),
  );

  const columnCount = clamp(
    planned,
    hasTimeline && !hasBoundary && !scenario.challenge ? 1 : MIN_COLUMNS,
    MAX_COLUMNS,
  );
  return { model, columnCount, focusColumn };
}

const isBelowTimeline = ({ isPhone, options }: Slide): boolean =>
  isPhone === true && options.diagrams.includes('timeline');

const pointsAt = ({ targets }: Slide, part: LogPart): boolean =>
  targets.some((target) => 'part' in target && target.part === part);

/**
 * Returns the pieces of server state to show in a slide's log. On a phone with a timeline, they get
 * only one line below each server's cells, because a second line would displace the timeline. The
 * garbage-collection fields `heard` and `min` fill that line. If they are shown, other fields
 * appear only when the slide highlights them, and replace those two.
 */
function listFields(slide: Slide): readonly LogFieldId[] {
  const fields = FIELD_ORDER.filter((id) => slide.options.logParts.includes(id));
  const isCrowded = isBelowTimeline(slide) && fields.includes('heard');
  if (!isCrowded) return fields;
  const isAboutMin = (id: LogFieldId): boolean => id === 'heard' || id === 'min';
  const pointed = fields.filter((id) => pointsAt(slide, id));
  return pointed.every(isAboutMin) ? fields.filter(isAboutMin) : pointed;
}

function getSlideHighlights(
  targets: readonly ScriptHighlightTarget[],
  currentSlot: number,
): LogHighlights {
  const ofServer = (server: Address) =>
    targets.flatMap((target) =>
      'server' in target && target.server === formatAddress(server) ? [target] : [],
    );
  const mark = (isPointedAt: boolean): LogHighlight | undefined =>
    isPointedAt ? 'selection' : undefined;
  return {
    currentSlot,
    cell: (server, slot) => mark(ofServer(server).some(({ seq }) => seq === slot)),
    part: (server, name) =>
      mark(ofServer(server).some(({ part, from }) => part === name && (name !== 'heard' || !from))),
    heard: (server, sender) =>
      ofServer(server).some(({ part, from }) => part === 'heard' && from === formatAddress(sender)),
    chosen: (slot) => mark(targets.some((target) => 'chosen' in target && target.chosen === slot)),
  };
}
