import { range } from 'd3-array';
import { NO_OP } from '#protocols/shared/value';
import type { BranchRecords } from '../../history/branchRecords.ts';
import { getStanding, listBetween } from '../../history/traceQueries.ts';
import { explainRun } from '../../narration/facts/explainRun.ts';
import { countSlots, type SlotRange } from '../../narration/facts/slots/slotRanges.ts';
import { skipsSlotInUse } from '../../narration/sentences/milestoneWords.ts';
import type { MilestonePart } from '../../narration/stops/milestoneParts.ts';
import type { SessionState } from '../state/state.ts';
import { resolveCaption } from './caption.ts';

/** The slots that the caption is about, the most important first. */
export function listNamedSlots(state: SessionState): readonly number[] {
  const { captionTopic, getCurrentSlot, playing, records } = state;
  // At full speed no caption can be read, and explaining each frame would cost time.
  if (captionTopic === 'event' && playing) return [getCurrentSlot()];
  if (captionTopic === 'routine') return [getCurrentSlot()];
  const parts = typeof captionTopic === 'object' ? captionTopic.parts : [];
  // A `min` part has the first slot that is kept, and its caption names the last that is forgotten.
  const ofParts = parts.flatMap(({ kind, slot, step }) => {
    if (slot === undefined) return [];
    if (kind === 'prepare' && skipsSlotInUse(step, slot)) return [slot, slot - 1];
    return kind === 'min' ? slot - 1 : slot;
  });
  const chosen = explainRun(state).choices.map(({ slot }) => slot);
  const ofEvent = captionTopic === 'event' ? listEventSlots(records, state.eventIndex) : [];
  // The current slot is never one that all have forgotten, although the caption may be about one.
  const { evidence } = resolveCaption(state);
  const cited = evidence.slot ?? getCurrentSlot();
  const allHoles = evidence.holes ?? parts.flatMap((part) => listHolesOf(state, part));
  const holes =
    countSlots(allHoles) <= MAX_HOLES
      ? allHoles.flatMap(([first, last]) => range(first, last + 1))
      : [];
  return [...new Set([...holes, ...ofParts, cited, getCurrentSlot(), ...ofEvent, ...chosen])];
}

/**
 * The maximum number of holes that are listed as slots which the caption is about. With more, the
 * holes stay collapsed in the log diagram, because as full cells they would crowd out every other
 * slot.
 */
const MAX_HOLES = 3;

/**
 * Returns the holes that one event of a caption reports, or the slots in which that event proposes
 * or decides a no-op.
 */
function listHolesOf({ trace }: SessionState, { kind, step }: MilestonePart): readonly SlotRange[] {
  const { eventIndex, outcome } = step;
  const holes = getStanding({ trace }, eventIndex).servers[(outcome.node ?? 0) - 1]?.holes;
  if (kind === 'hole' && holes) return [holes];
  return listBetween(trace.slotEvents, eventIndex, eventIndex).flatMap((event): SlotRange[] =>
    'value' in event && event.value === NO_OP ? [[event.slot, event.slot]] : [],
  );
}

/** The fields of a fired rule's data that hold a slot number. */
const SLOT_FACTS = ['slot', 'seq', 'hole', 'last', 'executed', 'decidedUpTo', 'bound', 'cleared'];
/**
 * The maximum number of slots that are taken from a single event. More would crowd the newest slots
 * out of a narrow log diagram.
 */
const MAX_EVENT_SLOTS = 2;

function listEventSlots(records: BranchRecords, eventIndex: number): readonly number[] {
  const explanations = records.recordAt(eventIndex)?.explanations ?? [];
  return explanations
    .flatMap(({ because }) => SLOT_FACTS.map((name) => because[name]))
    .filter((fact) => typeof fact === 'number')
    .slice(0, MAX_EVENT_SLOTS);
}
