/* The bands before the open one: narrow, with their own arrows and at most one label. What repeats is one block. */

import { getMessageCategory } from '../../../../cluster/messages';
import { describeMessage } from '../../../../cluster/presenters';
import { isRoutine } from '../../../../narration/facts/traceSelections';
import { isClerk } from '../../../../protocol-api/clerkCalls';
import type { TracedMessage } from '../../../../run/history/runTrace';
import {
  listActionsBetween,
  listBetween,
  listFaultsBetween,
} from '../../../../run/history/traceQueries';
import type { ColumnSource } from '../../columns/model/columnParts';
import { omitParts } from '../../labels/labelRequests';
import { getLaneOf } from '../../model/buildTimelineModel';
import { createArrow } from '../../model/timelineArrows';
import { DEFAULT_STYLE } from '../../model/timelineStyle';
import type { TimelineArrow, TimelineNote } from '../../types';
import type { ClosedBand } from '../types';
import { hasSucceeded } from './activities';
import { isSentToAbsentServer, listStepDowns, selectBandMessages } from './bandMessages';
import { findAttemptResult, listChosenSlots } from './bandResult';
import { describeBand, describeBlock } from './bandTexts';
import type { Band } from './divideIntoBands';
import { getMoment } from './laneMarks';

/** More than the widest window has room for. */
const MAX_CLOSED_BANDS = 7;
/** A promise with more votes has too long a label for a closed band. */
const MAX_NAMED_VOTES = 2;
const MIN_BLOCK = { routine: 3, futile: 2 };

type Repetition = keyof typeof MIN_BLOCK;

interface Series {
  readonly repetition: Repetition | null;
  readonly bands: Band[];
}

/** A closed band has the same arrows on every frame, and naming them is slow. */
const ARROWS = new WeakMap<
  TracedMessage,
  { readonly vocabulary: string; readonly arrow: TimelineArrow }
>();

/** @param isCited whether the caption rests on a message */
export function buildClosedBands(
  source: ColumnSource,
  bands: readonly Band[],
  isCited: (message: TracedMessage) => boolean,
): readonly ClosedBand[] {
  const closed = findSeries(source, bands)
    .slice(-MAX_CLOSED_BANDS)
    .map(({ repetition, bands: members }) =>
      repetition
        ? { ...describeBlock(source, members, repetition === 'futile'), arrows: [], notes: [] }
        : closeBand(source, members[0] as Band, isCited),
    );
  // A message that the user has held in one band and released in another is drawn by the later one.
  const latest = new Map(closed.flatMap(({ arrows }) => arrows).map((arrow) => [arrow.id, arrow]));
  return closed.map((band) => ({
    ...band,
    arrows: band.arrows.filter((arrow) => latest.get(arrow.id) === arrow),
  }));
}

/** Each series is a block, or else a single band. A fault or repair begins a new one. */
function findSeries(source: ColumnSource, bands: readonly Band[]): readonly Series[] {
  const all: Series[] = [];
  for (const band of bands) {
    const repetition = findRepetition(source, band);
    const latest = all.at(-1);
    const followsAction =
      listActionsBetween(source.trace, band.firstStep, band.lastStep).length > 0;
    if (latest?.repetition === repetition && !followsAction) latest.bands.push(band);
    else all.push({ repetition, bands: [band] });
  }
  return all.flatMap((series) => {
    const isBlock = series.repetition && series.bands.length >= MIN_BLOCK[series.repetition];
    return isBlock ? series : series.bands.map((band) => ({ repetition: null, bands: [band] }));
  });
}

function findRepetition(source: ColumnSource, band: Band): Repetition | null {
  const { trace } = source;
  const { subject, others, firstStep, lastStep } = band;
  // A block has no arrows on which a drop could be seen, or between which a crash could stand.
  const wasHit =
    listActionsBetween(trace, firstStep, lastStep).length >
    listFaultsBetween(trace, firstStep, subject.start).length;
  if (subject.kind !== 'attempt' || wasHit) return null;
  const { attempt } = subject;
  const { kind } = findAttemptResult(source, band, attempt);
  const isFirstTry = listBetween(trace.requests, firstStep, subject.start).length > 0;
  if (kind === 'noMajority' && !isFirstTry && listChosenSlots(trace, band).length === 0)
    return 'futile';
  const isPlain =
    attempt.ownValue === attempt.value && others.every((one) => one.kind === 'attempt');
  return kind === 'chosen' && hasSucceeded(attempt) && isPlain ? 'routine' : null;
}

function getArrow(source: ColumnSource, traced: TracedMessage): TimelineArrow {
  const { vocabulary, snapshot, eventIndex } = source;
  const hasEnded = (traced.endEventIndex ?? Infinity) <= eventIndex;
  const known = hasEnded ? ARROWS.get(traced) : undefined;
  if (known?.vocabulary === vocabulary) return known.arrow;
  const context = {
    ...source,
    namesSlots: false,
    style: DEFAULT_STYLE,
    getMoment: (step: number) => getMoment(source, step),
  };
  const arrow = {
    ...createArrow(traced, context, false),
    from: getLaneOf(snapshot, traced.from),
    to: getLaneOf(snapshot, traced.to),
  };
  if (hasEnded) ARROWS.set(traced, { vocabulary, arrow });
  return arrow;
}

function closeBand(
  source: ColumnSource,
  band: Band,
  isCited: (message: TracedMessage) => boolean,
): ClosedBand {
  const { trace } = source;
  const { roles, bundles } = selectBandMessages(source, band);
  function isKept(one: TracedMessage): boolean {
    const role = roles.get(one.id);
    // The rounds beside a catch-up are how the server has learned some of its slots.
    if (role === 'beside' && band.subject.kind !== 'catchUp') return false;
    return role === 'own' || role === 'touched' || !isSentToAbsentServer(source, one);
  }
  const messages = [...roles.keys()]
    .sort((a, b) => a - b)
    .flatMap((id) => trace.messages[id - 1] ?? [])
    .filter(isKept);
  const own = messages.filter(({ id }) => roles.get(id) === 'own');
  const reports = own.filter(({ message }) => {
    const { length } = describeMessage(message).reports;
    return length > 0 && length <= MAX_NAMED_VOTES;
  });
  const labelled =
    reports.find(isCited) ??
    messages.findLast(
      ({ id, endEventIndex }) =>
        roles.get(id) === 'touched' && (endEventIndex ?? Infinity) <= band.lastStep,
    ) ??
    messages.find(({ id }) => bundles.has(id)) ??
    reports.find(({ message }) => !describeMessage(message).coversAllSlots) ??
    own.find(isRetry) ??
    // No title names the request that has made a server catch up.
    own.find(({ from }) => isClerk(from) && band.subject.kind === 'catchUp');

  function toArrow(traced: TracedMessage): TimelineArrow {
    const bundle = bundles.get(traced.id);
    const arrow = { ...getArrow(source, traced), isBundle: bundle !== undefined };
    const role = roles.get(traced.id);
    if (traced !== labelled)
      return { ...arrow, focus: 'past', keepsColor: role !== 'late' && role !== 'beside' };
    if (arrow.status === 'dropped')
      return { ...arrow, focus: 'evidence', lines: omitValues(arrow) };
    const rows = bundle ?? (isRetry(traced) ? ['retry'] : undefined);
    if (rows) return { ...arrow, focus: 'evidence', lines: rows.map((text) => [{ text }]) };
    // In two rows, a label also fits beyond the lane on which its arrow begins or ends.
    const [name = [], ...rest] = omitParts(arrow.lines, 'tag');
    const lines = rest.length > 0 ? [name, rest.flat()] : [name];
    return { ...arrow, focus: isCited(traced) ? 'pointed' : 'evidence', lines };
  }
  return {
    ...describeBand(source, band),
    arrows: messages.map(toArrow),
    notes: [...noteTimeout(source, band), ...noteStepDowns(source, band)],
  };
}

const omitValues = ({ lines }: TimelineArrow): TimelineArrow['lines'] =>
  lines.map((line) => line.filter(({ kind }) => kind !== 'value'));

const isRetry = (traced: TracedMessage): boolean =>
  isClerk(traced.from) && getMessageCategory(traced.message) === 'request' && isRoutine(traced);

function noteTimeout(source: ColumnSource, { subject }: Band): readonly TimelineNote[] {
  // The first election of a run follows no failure.
  const followsFault = (source.trace.actions[0] ?? Infinity) < subject.start;
  if (subject.kind !== 'attempt' || !subject.attempt.followsTimeout || !followsFault) return [];
  return [createNote(source, subject.attempt.server, subject.start, 'timed out')];
}

const noteStepDowns = (source: ColumnSource, band: Band): readonly TimelineNote[] =>
  listStepDowns(source, band).map(({ server, eventIndex }) =>
    createNote(source, server, eventIndex, 'preempted'),
  );

const createNote = (
  source: ColumnSource,
  lane: number,
  step: number,
  text: string,
): TimelineNote => ({
  lane,
  at: getMoment(source, step),
  lines: [[{ text, tone: 'strong' }]],
  kinds: ['decision'],
});
