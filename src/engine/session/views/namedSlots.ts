import type { BranchRecords } from '../../history/branchRecords';
import { explainRun } from '../../narration/facts/explainRun';
import { skipsSlotInUse } from '../../narration/sentences/milestoneWords';
import type { SessionState } from '../state/state';
import { resolveCaption } from './caption';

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
  const cited = resolveCaption(state).evidence.slot ?? getCurrentSlot();
  return [...new Set([...ofParts, cited, getCurrentSlot(), ...ofEvent, ...chosen])];
}

/** The facts of a rule that hold a slot's number. */
const SLOT_FACTS = ['slot', 'seq', 'hole', 'last', 'executed', 'decidedUpTo', 'bound', 'cleared'];
/** More would crowd the newest slots out of a narrow log. */
const MAX_EVENT_SLOTS = 2;

function listEventSlots(records: BranchRecords, eventIndex: number): readonly number[] {
  const explanations = records.recordAt(eventIndex)?.explanations ?? [];
  return explanations
    .flatMap(({ because }) => SLOT_FACTS.map((name) => because[name]))
    .filter((fact) => typeof fact === 'number')
    .slice(0, MAX_EVENT_SLOTS);
}
