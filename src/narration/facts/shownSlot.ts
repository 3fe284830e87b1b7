import { getFirstChosenSlot } from '../../check/recordFacts';
import { getMessageSlots } from '../../cluster/messages';
import { getPresenter } from '../../cluster/presenters';
import { isProposingInSlot } from '../../cluster/serverQueries';
import type { Branch } from '../../run/history/branch';
import type { RunTrace } from '../../run/history/runTrace';
import { getLessonPosition } from '../../run/history/slides';
import { getHighestSlot } from '../../run/snapshot/logCells';
import { getMessageSlot } from '../../run/snapshot/messageTitles';
import { getProtocolLabels } from '../../run/snapshot/protocolLabels';
import type { SelectionTarget } from '../../run/snapshot/selectionTarget';
import type { Snapshot } from '../../scenario/run';
import { findCurrentSlot } from './currentSlot';
import type { EventLookup } from './highlight';
import type { PictureName } from './pictures';
import { resolveSlideHighlight } from './slideHighlight';

/**
 * The slot that the cluster, the state machines and the log show: the selected one, otherwise the one
 * that the caption and the timeline's picture are about.
 * @param eventIndex the event that the caption describes, if it describes one
 */
export function getShownSlot(
  selection: SelectionTarget | null,
  branch: Branch,
  eventIndex?: number,
  picture: PictureName = 'messages',
): number {
  const { snapshot, trace, eventAt } = branch;
  const selected =
    selection?.kind === 'call'
      ? getFirstChosenSlot(snapshot.facts, selection)
      : (selectedInstance(selection, snapshot, trace, eventAt) ?? getPointedSlot(branch) ?? -1);
  if (selected >= 0) return selected;
  const slot = isFollowingLesson(branch)
    ? getNewestActiveSlot(snapshot)
    : (getEventSlot(branch, eventIndex) ??
      findCurrentSlot({ ...branch, records: branch }, picture));
  return Math.max(getProtocolLabels(snapshot.protocol).first, slot ?? getHighestSlot(snapshot));
}

const isFollowingLesson = ({ run: { scenario }, departures, eventIndex }: Branch): boolean =>
  scenario.playback?.step === 'beats' &&
  (scenario.challenge !== undefined || (departures[0] ?? Infinity) > eventIndex);

/** The one slot of the first message that the event sent or delivered. */
function getEventSlot({ recordAt }: Branch, eventIndex = 0): number | undefined {
  const { posted = [], ended } = recordAt(eventIndex) ?? {};
  const slots = [...posted, ...(ended ? [ended] : [])].map(({ wire }) =>
    getMessageSlots(wire.message),
  );
  return slots.find((range) => range && range[0] === range[1])?.[0];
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

/** A lesson's captions rely on the newest slot being shown. */
function getNewestActiveSlot(snapshot: Snapshot): number | null {
  const highest = getHighestSlot(snapshot);
  for (let seq = highest; seq >= 0 && seq > highest - 50; seq--)
    if (snapshot.world.nodes.some(({ state }) => state && isProposingInSlot(state, seq)))
      return seq;
  return null;
}
