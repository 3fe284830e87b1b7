import type { SlotEvent } from '#engine/history/slotTrace';
import {
  findContest,
  findContestWithElections,
  findOpenElections,
  listDecisions,
  MAX_BALLOTS_IN_VIEW,
} from '#engine/narration/facts/ballots/contest';
import { findRoundEnd } from '#engine/narration/facts/openRound';
import { getHighestSlot } from '#engine/snapshot/logCells';
import { getProtocolLabels } from '#engine/snapshot/protocolLabels';
import { formatAddress } from '#simulator/address';
import type { ColumnsModel } from '../../types/columns.ts';
import type { ColumnTimeline } from '../../types/timelineModel.ts';
import { getLaneState } from '../arrows/laneState.ts';
import type { TimelineSource } from '../selection/timelineSource.ts';
import { buildBallotColumns } from './ballotColumns.ts';
import type { BallotOptions } from './ballotContext.ts';
import { markBrokenRule } from './brokenRules.ts';
import { addCitedElections } from './citedElections.ts';
import { type ColumnSource, goBackTo } from './columnParts.ts';
import { buildInstanceColumns, type InstanceOptions } from './instanceColumns.ts';
import { addMovedColumns } from './movedColumns.ts';
import { addPreemptions } from './preemptions.ts';

// The two views that consist only of columns: *Instances* and *Ballots*.

/**
 * The number of columns to build for the *Instances* view, which is more than the widest window can
 * show.
 */
const MAX_COLUMNS_IN_VIEW = 48;

export const toColumnSource = (source: TimelineSource): ColumnSource => ({
  ...source,
  terms: getProtocolLabels(source.snapshot.protocol, source.vocabulary),
});

/**
 * Builds the timeline's *Instances* view, which shows the whole run with one column for each slot.
 */
export function buildInstancesTimeline(
  source: TimelineSource,
  options: Omit<InstanceOptions, 'minEntries'> = {},
): ColumnTimeline {
  const minEntries = MAX_COLUMNS_IN_VIEW + (options.pannedBy ?? 0);
  return toTimeline(
    source,
    buildInstanceColumns(toColumnSource(source), { ...options, minEntries }),
  );
}

interface ContestOptions extends Omit<BallotOptions, 'namesSlot'> {
  /**
   * Whether to show the details that a slide would explain in its caption instead: the slot's name,
   * the later slots that losing values moved to, preemptions and broken rules.
   */
  readonly isWholeStory?: boolean;
  /**
   * Whether the view begins with the run's first election, instead of the first election that the
   * slot had to wait for.
   */
  readonly showsElections?: boolean;
  /**
   * The ids of the messages that the caption cites. The elections to which they belong are drawn
   * too.
   */
  readonly citedIds?: readonly number[];
}

/**
 * Builds the timeline's *Ballots* view, which shows the phases of all ballots in one slot. With
 * `isWholeStory`, it shows the latest elections until something is proposed in the slot.
 */
export function buildBallotsTimeline(
  source: TimelineSource,
  slot: number,
  options: ContestOptions = {},
): ColumnTimeline {
  // A single server sends no messages, so its ballots leave nothing to draw but their result.
  const isInOtherSlot = (event: SlotEvent): boolean => 'slot' in event && event.slot !== slot;
  const isDecidedAlone =
    source.snapshot.world.nodes.length === 1 && listDecisions(source, slot).length > 0;
  // In *Be the network*, the user may still click a message of any ballot.
  const maxBallots = options.isSteady ? Infinity : MAX_BALLOTS_IN_VIEW + (options.pannedBy ?? 0);
  const recent = findContest(source, slot, 1, maxBallots);
  if (isDecidedAlone && !recent)
    return buildInstancesTimeline(source, { isLeftOut: isInOtherSlot, showsMin: false });
  const seen = toColumnSource(recent ? source : goBackToDecision(source, slot));
  const shownSlot = Math.max(slot, seen.terms.first);
  const ownContest = options.showsElections
    ? findContestWithElections(seen, shownSlot)
    : (recent ?? findContest(seen, slot, 1, maxBallots));
  const drawn = ownContest ?? (options.isWholeStory ? findOpenElections(seen, shownSlot) : null);
  const contest = addCitedElections(seen, shownSlot, drawn, options.citedIds ?? []);
  const namesSlot = options.isWholeStory || getHighestSlot(source.snapshot) > seen.terms.first;
  if (!contest) return toTimeline(source, null);
  const columns = buildBallotColumns(seen, contest, { ...options, namesSlot });
  if (!options.isWholeStory) return toTimeline(source, columns);
  const whole = addMovedColumns(seen, contest, addPreemptions(seen, columns));
  return toTimeline(source, markBrokenRule(seen, contest, whole));
}

/**
 * Returns the run as it was at the end of the round that decided this slot. Ballots are searched
 * for only among recent events, so an old slot has to be shown as it was then.
 */
function goBackToDecision(source: TimelineSource, slot: number): TimelineSource {
  const [decision] = listDecisions(source, slot);
  return decision ? goBackTo(source, findRoundEnd(source, slot, decision.eventIndex)) : source;
}

function toTimeline(
  { snapshot, eventIndex }: TimelineSource,
  columns: ColumnsModel | null,
): ColumnTimeline {
  return {
    view: 'columns',
    lanes: snapshot.world.nodes.map(({ address }) => ({
      id: address,
      name: formatAddress(address),
      state: getLaneState(snapshot, address),
    })),
    currentStep: eventIndex,
    columns,
  };
}
