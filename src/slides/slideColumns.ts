import type { TimelineSource } from '../diagram-models/timeline/buildTimelineModel';
import {
  buildBallotsTimeline,
  buildInstancesTimeline,
} from '../diagram-models/timeline/columnTimeline';
import { isBeforePaxos } from '../scenario/course/isBeforePaxos';
import { matchesMessage } from '../scenario/stepEvents';
import { choosePicture } from '../session/explanation/choosePicture';
import { findLatestContest, findReply } from '../session/explanation/contest';
import type { TracedMessage } from '../session/indexes/runTrace';
import { type SlideOptions, showsChosen } from '../session/lesson/slideOptions';
import { getHighestSlot } from '../session/queries/logCells';
import type { SlideHighlight } from '../session/queries/slideHighlight';
import type { Address } from '../sim/address';
import type { Column, ColumnMark } from '../ui/diagrams/columns/model';
import type { TimelineModel } from '../ui/diagrams/timeline/model';

/**
 * A slide's timeline as columns, if its keys ask for them; otherwise null. A what-if also gets
 * *Ballots* once a rival begins, as the sandbox does.
 * @param leftAtEvent where a what-if or an exercise began
 */
export function buildSlideColumns(
  source: TimelineSource,
  options: SlideOptions,
  highlight: SlideHighlight | null,
  leftAtEvent: number | null,
): TimelineModel | null {
  if (options.picture === 'instances') {
    const showsMin = options.introducedParts.includes('min');
    const model = buildInstancesTimeline(source, { showsMin, hidesOwnValues: !options.showsNotes });
    return pointAtSlot(model, highlight);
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
  const { contestedSlot } = choosePicture(source);
  const contest = contestedSlot === null ? null : findLatestContest(source);
  const hasNewBallot = contest?.ballots.some(({ startedAt }) => startedAt >= leftAtEvent);
  return hasNewBallot ? contestedSlot : null;
}

function mapColumns(
  model: TimelineModel,
  change: (column: Column, all: readonly Column[]) => Column,
): TimelineModel {
  if (!model.columns) return model;
  const all = model.columns.columns;
  return {
    ...model,
    columns: { ...model.columns, columns: all.map((column) => change(column, all)) },
  };
}

/** The column of the slot that the slide points at stays in view. */
const pointAtSlot = (model: TimelineModel, highlight: SlideHighlight | null): TimelineModel =>
  mapColumns(model, (column) => {
    const isPointed = column.slot !== undefined && column.slot === highlight?.seq;
    return isPointed ? { ...column, importance: 'pointed' } : column;
  });

/** Outlines the marks of the messages that the slide points at, and frames its quorums. */
function pointAtMarks(
  source: TimelineSource,
  model: TimelineModel,
  { messages, quorums }: SlideHighlight,
): TimelineModel {
  function isPointedAt({ message }: ColumnMark): boolean {
    const request = message && source.trace.messages[message.id - 1];
    if (!request) return false;
    // A mark stands for a request and its reply.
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
    return { ...column, marks, quorum, importance: isPointed ? 'pointed' : column.importance };
  });
}

/** Whether all these servers have promised or accepted in a column. */
const hasAgreed = ({ marks }: Column, servers: readonly Address[]): boolean =>
  servers.every((server) =>
    marks.some(({ lane, kind }) => lane === server && (kind === 'promised' || kind === 'accepted')),
  );
