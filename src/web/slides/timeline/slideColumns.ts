import { getMessageFateAt, type TracedMessage } from '#engine/history/runTrace';
import { findLatestContest, findReply } from '#engine/narration/facts/ballots/contest';
import { findConcurrency } from '#engine/narration/facts/focus/concurrency';
import type { SlideHighlight } from '#engine/narration/facts/focus/slideHighlight';
import { isBeforePaxos } from '#engine/scenario/course/isBeforePaxos';
import { matchesMessage } from '#engine/scenario/stepEvents';
import { type SlideOptions, showsChosen } from '#engine/session/lesson/slideOptions';
import { getHighestSlot } from '#engine/snapshot/logCells';
import { describeMessage } from '#protocols/registry/presenters';
import { hasCategoryTrait } from '#protocols/shared/categoryTraits';
import type { Address } from '#simulator/address';
import {
  buildBallotsTimeline,
  buildInstancesTimeline,
} from '../../diagrams/timeline/model/columns/columnTimeline.ts';
import type { TimelineSource } from '../../diagrams/timeline/model/selection/timelineSource.ts';
import { type Column, type ColumnMark, LOST_MARK } from '../../diagrams/timeline/types/columns.ts';
import type { ColumnTimeline } from '../../diagrams/timeline/types/timelineModel.ts';
import { listViewerDrops } from './whatIfMessages.ts';

/**
 * Builds a slide's timeline in the *Ballots* or *Instances* view, which draw columns instead of
 * arrows. Returns null if the slide uses arrows. A slide that uses arrows switches to *Ballots* if
 * the user has changed the run and a competing ballot has begun. It keeps its arrows if the user
 * dropped a message, because that message needs one.
 * @param leftAtEvent the event at which the user left the script, by changing the run or starting
 *   an exercise
 */
export function buildSlideColumns(
  source: TimelineSource,
  options: SlideOptions,
  highlight: SlideHighlight | null,
  leftAtEvent: number | null,
): ColumnTimeline | null {
  if (options.picture === 'instances') {
    const showsMin = options.introducedParts.includes('min');
    const model = buildInstancesTimeline(source, { showsMin, hidesOwnValues: !options.showsNotes });
    return highlight ? pointAtInstances(source, model, highlight) : model;
  }
  const slot =
    options.picture === 'ballots'
      ? (highlight?.seq ?? findLatestContest(source)?.slot ?? getHighestSlot(source.snapshot))
      : findContestOfWhatIf(source, leftAtEvent);
  if (slot === null) return null;
  const isHidden = (message: TracedMessage): boolean =>
    message.sentEventIndex < (leftAtEvent ?? Infinity) &&
    !highlight?.messages.has(message.id) &&
    options.hiddenMessages.some((pattern) => matchesMessage(message, pattern));
  const model = buildBallotsTimeline(source, slot, {
    hidesChosen: !showsChosen(options, slot),
    hidesOrigins: !options.showsNotes,
    isHidden,
  });
  return highlight ? pointAtMarks(source, model, highlight) : model;
}

function findContestOfWhatIf(source: TimelineSource, leftAtEvent: number | null): number | null {
  const { scenario } = source;
  if (leftAtEvent === null || scenario.challenge || isBeforePaxos(scenario)) return null;
  const needsArrows =
    scenario.playback?.promisesAsAnswers || listViewerDrops(source, leftAtEvent).length > 0;
  if (needsArrows) return null;
  const { contestedSlot } = findConcurrency(source);
  const contest = contestedSlot === null ? null : findLatestContest(source);
  const hasNewBallot = contest?.ballots.some(({ startedAt }) => startedAt >= leftAtEvent);
  return hasNewBallot ? contestedSlot : null;
}

function mapColumns(
  model: ColumnTimeline,
  change: (column: Column, all: readonly Column[]) => Column,
): ColumnTimeline {
  if (!model.columns) return model;
  const all = model.columns.columns;
  return {
    ...model,
    columns: { ...model.columns, columns: all.map((column) => change(column, all)) },
  };
}

/**
 * Applies a slide's highlights to the *Instances* view. It outlines the markers of the highlighted
 * messages, and keeps the column of the slide's slot in view.
 */
function pointAtInstances(
  source: TimelineSource,
  model: ColumnTimeline,
  { messages, seq }: SlideHighlight,
): ColumnTimeline {
  const pointed = [...messages].flatMap((id) => source.trace.messages[id - 1] ?? []);
  return mapColumns(model, (column, all) => {
    const own = pointed.filter((message) => findColumnOf(message, all) === column);
    const lanes = own.map(getMarkedLane);
    const marks = column.marks.map((mark) =>
      lanes.includes(mark.lane) ? { ...mark, isEmphasized: true } : mark,
    );
    // A server that missed a decision has no square, so a cross shows what the slide is about.
    const crosses = own
      .filter(({ to }) => !marks.some(({ lane }) => lane === to))
      .filter((message) => getMessageFateAt(message, source.eventIndex) === 'dropped')
      .map(({ to }): ColumnMark => ({ ...LOST_MARK, lane: to, isEmphasized: true }));
    const isPointed = own.length > 0 || (column.slot !== undefined && column.slot === seq);
    return {
      ...column,
      marks: [...marks, ...crosses],
      importance: isPointed ? 'pointed' : column.importance,
    };
  });
}

/**
 * Returns the server on whose row a message's marker is drawn in a view of columns. That is the
 * receiver of a request, or the sender of a reply.
 */
function getMarkedLane({ message, from, to }: TracedMessage): Address {
  const isReply = hasCategoryTrait(describeMessage(message).category, 'phaseReply');
  return isReply ? from : to;
}

/**
 * Returns the column of the *Instances* view that a message belongs to. A decision that let a
 * server catch up belongs to the column for that catch-up. Any other message belongs to the first
 * column of its slot that ends after the message was sent.
 */
function findColumnOf(traced: TracedMessage, columns: readonly Column[]): Column | undefined {
  const { message, sentEventIndex, endEventIndex } = traced;
  const lane = getMarkedLane(traced);
  const { category, slots } = describeMessage(message);
  const slot = slots?.[0];
  const ofSlot = columns.filter((column) => column.slot !== undefined && column.slot === slot);
  const isCatchUp = ({ firstStep, lastStep, marks }: Column): boolean =>
    category === 'decided' &&
    endEventIndex !== null &&
    firstStep <= endEventIndex &&
    endEventIndex <= lastStep &&
    marks.length === 1 &&
    marks[0]?.lane === lane;
  return (
    columns.find(isCatchUp) ??
    ofSlot.find(({ lastStep }) => lastStep >= sentEventIndex) ??
    ofSlot.at(-1)
  );
}

/**
 * Applies a slide's highlights to the *Ballots* view. It outlines the markers of the highlighted
 * messages and the highlighted quorums.
 */
function pointAtMarks(
  source: TimelineSource,
  model: ColumnTimeline,
  { messages, quorums }: SlideHighlight,
): ColumnTimeline {
  function isPointedAt({ message }: ColumnMark): boolean {
    const request = message && source.trace.messages[message.id - 1];
    if (!request) return false;
    // One marker represents both a request and its reply.
    return messages.has(request.id) || messages.has(findReply(source, request)?.id ?? -1);
  }
  return mapColumns(model, (column, all) => {
    const marks = column.marks.map((mark) =>
      isPointedAt(mark) ? { ...mark, isEmphasized: true } : mark,
    );
    const quorum = quorums.find(
      (servers) => all.findLast((one) => hasAgreed(one, servers)) === column,
    );
    const isPointed = quorum !== undefined || marks.some(({ isEmphasized }) => isEmphasized);
    return isPointed ? { ...column, marks, quorum, importance: 'pointed' } : column;
  });
}

/** Whether all the given servers have promised or accepted in this column of the timeline. */
const hasAgreed = ({ marks }: Column, servers: readonly Address[]): boolean =>
  servers.every((server) =>
    marks.some(({ lane, kind }) => lane === server && (kind === 'promised' || kind === 'accepted')),
  );
