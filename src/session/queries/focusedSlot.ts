import { getFirstChosenSlot } from '../../check/recordFacts';
import { getMessageSlots } from '../../cluster/messages';
import { getPresenter } from '../../cluster/presenters';
import { isProposingInSlot } from '../../cluster/serverQueries';
import type { Snapshot } from '../../scenario/run';
import type { Branch } from '../branches/branch';
import type { RunTrace } from '../indexes/runTrace';
import { getLessonPosition } from '../lesson/slides';
import { getMessageSlot } from '../narration/messageTitles';
import { getProtocolLabels } from '../narration/protocolLabels';
import type { EventLookup } from './highlight';
import { getHighestSlot } from './logCells';
import type { SelectionTarget } from './selectionTarget';
import { resolveSlideHighlight } from './slideHighlight';

const MAX_EVENTS_BACK = 60;

/**
 * The slot shown on the server cards: the selected one, otherwise the one that the caption points at,
 * otherwise the newest still in progress, otherwise the one that the latest message was about.
 */
export function getFocusedSlot(selection: SelectionTarget | null, branch: Branch): number {
  const { snapshot, trace, eventAt } = branch;
  if (selection?.kind === 'call') {
    const chosenIn = getFirstChosenSlot(snapshot.facts, selection);
    return chosenIn >= 0 ? chosenIn : newestActive(branch);
  }
  return (
    selectedInstance(selection, snapshot, trace, eventAt) ??
    getPointedSlot(branch) ??
    newestActive(branch)
  );
}

/** A presentation resolves its slides' targets itself. */
function getPointedSlot(branch: Branch): number | null {
  if (branch.run.scenario.playback?.step === 'beats') return null;
  const { point, slide, slides, isAtSlideStart, leftAtEvent } = getLessonPosition(branch, 'events');
  if (leftAtEvent !== null || (!isAtSlideStart && slide < slides - 1)) return null;
  return resolveSlideHighlight(branch.snapshot, point)?.seq ?? null;
}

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

function newestActive(branch: Branch): number {
  const { snapshot } = branch;
  const highest = getHighestSlot(snapshot);
  for (let seq = highest; seq >= 0 && seq > highest - 50; seq--) {
    const isActive = snapshot.world.nodes.some(
      ({ state }) => state && isProposingInSlot(state, seq),
    );
    if (isActive) return seq;
  }
  // A lesson's captions rely on the newest slot being shown.
  const latest = branch.run.scenario.playback?.step === 'beats' ? null : latestMessageSlot(branch);
  return Math.max(getProtocolLabels(snapshot.protocol).first, latest ?? highest);
}

function latestMessageSlot({ eventIndex, eventAt, trace }: Branch): number | null {
  for (let index = eventIndex; index > Math.max(0, eventIndex - MAX_EVENTS_BACK); index--) {
    const event = eventAt(index);
    const message = event && 'wire' in event ? trace.messages[event.wire - 1]?.message : undefined;
    const slots = message && getMessageSlots(message);
    if (slots && slots[0] === slots[1]) return slots[0];
  }
  return null;
}
