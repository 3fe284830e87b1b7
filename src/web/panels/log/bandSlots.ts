/*
 * Tells the log which slots the timeline's bands name. The two diagrams are laid out separately, so this
 * follows the story that the timeline draws, and estimates how many of its bands have room.
 */

import { listActionsBetween } from '#engine/history/traceQueries';
import { listChosenSlots } from '#engine/narration/facts/bands/bandResult';
import {
  type Band,
  divideIntoBands,
  getBandSlot,
  isRecovering,
  type Story,
} from '#engine/narration/facts/bands/divideIntoBands';
import type { Evidence } from '#engine/narration/facts/evidence';
import { getAskedPicture, getShownPicture } from '#engine/session/state/lookBack';
import type { SessionState } from '#engine/session/state/state';
import { getProtocol } from '#protocols/registry/protocols';
import { findSeries, getHomeStep } from '../../diagrams/timeline/model/bands/closedBands';

export interface BandSlots {
  readonly ofOpenBand: readonly number[];
  /** Those of the bands that the timeline gives up last come first. */
  readonly ofClosedBands: readonly number[];
}

/** The most closed bands that fit into a free run's timeline on a laptop, by what the open band holds. */
const MAX_CLOSED_BANDS = { twoPhases: 3, other: 4 };
/** A band's title gives more slots than this as a range, which names none of them singly. */
const MAX_OTHER_SLOTS = 2;

export function listBandSlots(state: SessionState, evidence: Evidence): BandSlots {
  const { trace, eventIndex, lookBack, keepsSending } = state;
  const citedSteps = evidence.citations
    .flatMap(({ ids }) => ids)
    .flatMap((id) => trace.messages[id - 1] ?? [])
    .map((message) => getHomeStep(message, eventIndex));
  const isCited = ({ firstStep, lastStep }: Band): boolean =>
    citedSteps.some((step) => firstStep <= step && step <= lastStep);
  const pickedSlot = lookBack.round?.slot;
  const slot = pickedSlot ?? evidence.slot ?? state.getCurrentSlot();
  const story = divideIntoBands(state, slot, Math.min(...citedSteps));
  const { bands } = story;
  const open = bands.findLast((band) => getBandSlot(band) === pickedSlot) ?? bands.at(-1);
  if (!open) return { ofOpenBand: [], ofClosedBands: [] };

  const others = bands.filter((band) => band !== open);
  const showsMessages =
    getAskedPicture(state) !== 'cluster' && getShownPicture(state, false) === 'messages';
  // A recovery's slots matter in every picture. The routine rounds that stay under Keep sending are in
  // the newest slots, which the log shows anyway.
  const hasClosedBands = (showsMessages && !keepsSending) || isRecovering(state, bands);
  const allSeries = hasClosedBands ? findSeries(state, others, isCited) : [];
  const latest = selectLatest(state, story, open, allSeries);
  // Several rounds in a series are one block, whose title has only their range.
  const singles = latest.filter((series) => series.length === 1).flat();
  const closed = [...others.filter(isCited), ...singles.toReversed()];

  function listOtherSlots(band: Band): readonly number[] {
    const chosen = listChosenSlots(trace, band).filter((one) => one !== getBandSlot(band));
    return chosen.length <= MAX_OTHER_SLOTS ? chosen : [];
  }
  return {
    ofOpenBand: listOwnSlots([open]),
    ofClosedBands: [...listOwnSlots(closed), ...[open, ...closed].flatMap(listOtherSlots)],
  };
}

/** The series of closed bands that have room beside the open band. */
function selectLatest(
  { trace, eventIndex, snapshot }: SessionState,
  { bands, isCut }: Story,
  open: Band,
  allSeries: readonly (readonly Band[])[],
): readonly (readonly Band[])[] {
  const isCatchUp = open.subject.kind === 'catchUp';
  const hasTwoPhases = !isCatchUp && !getProtocol(snapshot.protocol).hasLeader;
  const maxCount = MAX_CLOSED_BANDS[hasTwoPhases ? 'twoPhases' : 'other'];
  const { firstStep } = bands[0] ?? open;
  const [faultStep = firstStep] = listActionsBetween(trace, firstStep, eventIndex);
  // The bands before the first fault are drawn only beside a short story.
  const isShort = allSeries.length < maxCount;
  const latest = allSeries
    .filter((series) => isShort || series.some(({ lastStep }) => lastStep >= faultStep))
    .slice(-maxCount);
  const hasEarlierButton = isCut || faultStep < (latest[0]?.[0] ?? open).firstStep;
  // The button takes the room of one band, unless one is as narrow as a catch-up.
  const hasCatchUp = [open, ...latest.flat()].some(({ subject }) => subject.kind === 'catchUp');
  return hasEarlierButton && !hasCatchUp ? latest.slice(1 - maxCount) : latest;
}

const listOwnSlots = (bands: readonly Band[]): readonly number[] =>
  bands.flatMap((band) => getBandSlot(band) ?? []);
