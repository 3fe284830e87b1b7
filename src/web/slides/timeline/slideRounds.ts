/*
 * Adds titles and results to the rounds in a slide's timeline, worded as in the sandbox. It leaves
 * out any value or result that the slide hides.
 */

import { sort } from 'd3-array';
import { hasSucceeded, isMessageOf } from '#engine/narration/facts/bands/activities';
import {
  type Band,
  countTries,
  divideIntoBands,
  getBandSlot,
} from '#engine/narration/facts/bands/divideIntoBands';
import { showsChosen } from '#engine/session/lesson/slideOptions';
import { getMessageSlot } from '#engine/snapshot/messageTitles';
import { concludePhase, describeBand } from '../../diagrams/timeline/model/bands/bandTexts.ts';
import { getRoundPhases } from '../../diagrams/timeline/model/bands/roundPhases.ts';
import { toColumnSource } from '../../diagrams/timeline/model/columns/columnTimeline.ts';
import type { TimelineSlide } from '../../diagrams/timeline/model/selection/slideMessages.ts';
import type { TimelineBand } from '../../diagrams/timeline/types/bands.ts';
import type {
  Label,
  TimelineArrow,
  TimelineNote,
  TimelinePhase,
} from '../../diagrams/timeline/types/marks.ts';
import { omitParts } from '../../diagrams/timeline/types/marks.ts';
import type { ArrowTimeline } from '../../diagrams/timeline/types/timelineModel.ts';

const contains = ({ firstStep, lastStep }: Band, step: number): boolean =>
  step >= firstStep && step < lastStep + 1;

export function withRounds(model: ArrowTimeline, slide: TimelineSlide): ArrowTimeline {
  const getArrows = (band: Band): readonly TimelineArrow[] =>
    model.arrows.filter(({ sent }) => contains(band, sent.step));
  const bands = divideIntoBands(slide, null, 0)
    .bands.filter((band) => getArrows(band).length > 0)
    .map((band) => markIfRunning(band, slide));
  const latest = bands.findLast(({ subject }) => subject.kind === 'attempt');
  const phases = latest ? listPhases(latest, getArrows(latest), slide) : [];
  const worded = slide.options.namesSlots ? model : omitTitledSlots(model, bands, slide);
  const stars = phases.flatMap((phase) => markChoosingVote(phase, model));
  return {
    ...worded,
    notes: sort([...worded.notes, ...stars], ({ at }) => at.step),
    rounds: bands.map((band) => describeRound(band, slide)),
    phases,
  };
}

/**
 * Marks the timeline's section for one Paxos round as still running if the round has a message in
 * flight. A script may deliver that message at any time, so the round has not failed yet.
 */
function markIfRunning(band: Band, { snapshot }: TimelineSlide): Band {
  const { subject } = band;
  if (subject.kind !== 'attempt') return band;
  const isRunning = snapshot.world.wires.some(({ message }) =>
    isMessageOf(subject.attempt, message),
  );
  return { ...band, subject: { ...subject, isRunning } };
}

function showsResult(band: Band, { options }: TimelineSlide): boolean {
  const slot = getBandSlot(band);
  return slot === null || showsChosen(options, slot);
}

const omitValue = (title: Label): Label => title.filter(({ kind }) => kind !== 'value');

function describeRound(band: Band, slide: TimelineSlide): TimelineBand {
  const { subject } = band;
  const round = describeBand(toColumnSource(slide), band);
  // Until an accept carries the value, it is only the proposer's intention, so it is hidden along
  // with the notes.
  const isPreparing =
    subject.kind === 'attempt' && subject.attempt.value === null && !round.hasFailed;
  const hidesValue = isPreparing && !slide.options.showsNotes;
  return {
    ...round,
    titles: hidesValue ? round.titles.map(omitValue) : round.titles,
    result: showsResult(band, slide) ? round.result : [],
  };
}

function listPhases(
  band: Band,
  arrows: readonly TimelineArrow[],
  slide: TimelineSlide,
): readonly TimelinePhase[] {
  const { subject } = band;
  const round = describeRound(band, slide);
  // The log shows a hole as filled only once the proposer has counted the votes.
  const isOver = subject.kind === 'attempt' && hasSucceeded(subject.attempt);
  // A phase keeps its name when its arrows turn pale.
  const strong = arrows.map((arrow) => ({ ...arrow, focus: undefined }));
  return getRoundPhases(toColumnSource(slide), getBandSlot(band), strong).map((phase) => ({
    ...(isOver ? concludePhase(phase, round, countTries(band)) : phase),
    keepsLabels: true,
    hidesTally: phase.kind === 'prepare' ? awaitsPromise(phase, arrows) : !showsResult(band, slide),
  }));
}

/**
 * Returns a ★ annotation for the vote that completes an accept phase's majority, even if the slide
 * does not highlight that vote. The annotation has no text, so it appears only together with the
 * phase's vote count.
 */
function markChoosingVote(
  { kind, tally }: TimelinePhase,
  { arrows, notes }: ArrowTimeline,
): readonly TimelineNote[] {
  const step = tally.steps[tally.majority - 1];
  const accept = arrows.find(({ end }) => end.step === step);
  const hasNote = notes.some(({ at }) => at.step === step);
  if (kind !== 'accept' || !accept || hasNote) return [];
  return [{ lane: accept.to, at: accept.end, lines: [], kinds: ['chosen'] }];
}

/**
 * Whether to hide a prepare phase's vote count because replies are still in flight. A caption
 * counts a promise when it is made, but the count includes it only when it arrives, so the two
 * would disagree.
 */
const awaitsPromise = (
  { tally, messageIds }: TimelinePhase,
  arrows: readonly TimelineArrow[],
): boolean =>
  tally.isInProgress &&
  arrows.some(({ id, status }) => messageIds.includes(id) && status === 'pending');

/**
 * Removes the slot number from the labels of arrows and annotations, where the title of their Paxos
 * round already names it.
 */
function omitTitledSlots(
  model: ArrowTimeline,
  bands: readonly Band[],
  { trace, eventIndex }: TimelineSlide,
): ArrowTimeline {
  function shortenArrow(arrow: TimelineArrow): TimelineArrow {
    const traced = trace.messages[arrow.id - 1];
    const band = bands.find((one) => contains(one, arrow.sent.step));
    if (!traced || !band) return arrow;
    const staysInBand = contains(band, Math.min(arrow.end.step, eventIndex));
    const isOfBand =
      getBandSlot(band) !== null && getBandSlot(band) === getMessageSlot(traced.message);
    return staysInBand && isOfBand ? { ...arrow, lines: omitParts(arrow.lines, 'slot') } : arrow;
  }
  function shortenNote(note: TimelineNote): TimelineNote {
    const beginsRound = bands.some(
      ({ subject }) => subject.kind === 'attempt' && subject.start === note.at.step,
    );
    return beginsRound ? { ...note, lines: omitParts(note.lines, 'slot') } : note;
  }
  return { ...model, arrows: model.arrows.map(shortenArrow), notes: model.notes.map(shortenNote) };
}
