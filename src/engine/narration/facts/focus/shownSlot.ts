import { getPresenter } from '#protocols/registry/presenters';
import { isProposingInSlot } from '#protocols/registry/serverQueries';
import type { Branch } from '../../../history/branch.ts';
import type { RunTrace } from '../../../history/runTrace.ts';
import { getFirstChosenSlot } from '../../../safety/recordFacts.ts';
import type { Snapshot } from '../../../scenario/run.ts';
import { getHighestSlot } from '../../../snapshot/logCells.ts';
import { getMessageSlot } from '../../../snapshot/messageTitles.ts';
import { getProtocolLabels } from '../../../snapshot/protocolLabels.ts';
import type { SelectionTarget } from '../../../snapshot/selectionTarget.ts';
import type { EventLookup } from '../highlight.ts';
import { findCurrentSlot } from './currentSlot.ts';
import type { PictureName } from './pictures.ts';

/**
 * Returns the slot that the cluster diagram, the state machines and the log show. This is the
 * selected slot, or else the slot that the caption refers to, or else the slot that the timeline's
 * current view shows.
 */
export function getShownSlot(
  selection: SelectionTarget | null,
  branch: Branch,
  getCitedSlot: () => number | null = () => null,
  picture: PictureName = 'messages',
): number {
  const { snapshot, trace, eventAt } = branch;
  const selected =
    selection?.kind === 'call'
      ? getFirstChosenSlot(snapshot.facts, selection)
      : (selectedInstance(selection, snapshot, trace, eventAt) ?? -1);
  if (selected >= 0) return selected;
  const slot = isFollowingLesson(branch)
    ? getNewestActiveSlot(snapshot)
    : (getCitedSlot() ?? findCurrentSlot({ ...branch, records: branch }, picture));
  return Math.max(getProtocolLabels(snapshot.protocol).first, slot ?? getHighestSlot(snapshot));
}

const isFollowingLesson = ({ run: { scenario }, departures, eventIndex }: Branch): boolean =>
  scenario.playback?.step === 'beats' &&
  (scenario.challenge !== undefined || (departures[0] ?? Infinity) > eventIndex);

function selectedInstance(
  selection: SelectionTarget | null,
  { protocol }: Snapshot,
  trace: RunTrace,
  eventAt: EventLookup,
): number | null {
  switch (selection?.kind) {
    case 'cell':
    case 'instance':
      return selection.seq;
    case 'message':
      return messageInstance(trace, selection.id);
    case 'event': {
      const event = eventAt(selection.depth);
      if (event && 'wire' in event) return messageInstance(trace, event.wire);
      return (event && getPresenter(protocol).events.getEventSlot?.(event)) ?? null;
    }
    default:
      return null;
  }
}

function messageInstance(trace: RunTrace, id: number): number | null {
  const traced = trace.messages[id - 1];
  return traced ? getMessageSlot(traced.message) : null;
}

/**
 * Returns the newest slot in which a server is proposing. A lesson's captions assume that this slot
 * is shown.
 */
function getNewestActiveSlot(snapshot: Snapshot): number | null {
  const highest = getHighestSlot(snapshot);
  for (let seq = highest; seq >= 0 && seq > highest - 50; seq--)
    if (snapshot.world.nodes.some(({ state }) => state && isProposingInSlot(state, seq)))
      return seq;
  return null;
}
