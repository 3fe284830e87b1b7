import { findLineKind } from './lineKinds';
import type { LogEntry } from './logEntries';

/**
 * Equivalent messages in basic Paxos, which promises per instance, and Multi-Paxos, which promises
 * for all slots.
 */
const EQUIVALENT_KINDS = [
  { basic: 'prepare', multi: 'p1a', isPhase1: true },
  { basic: 'promise', multi: 'p1b', isPhase1: true },
  { basic: 'accept', multi: 'p2a', isPhase1: false },
  { basic: 'accepted', multi: 'p2b', isPhase1: false },
  { basic: 'decided', multi: 'decision', isPhase1: false },
] as const;

const namesOf = ({ fields }: LogEntry) => {
  const name = findLineKind(fields.get('kind'))?.name;
  return EQUIVALENT_KINDS.find(({ basic, multi }) => basic === name || multi === name);
};

/**
 * Renames all messages to the kinds of one protocol. Students' names are unreliable, so the
 * protocol is inferred from whether phase 1 messages name a slot. Without any, basic Paxos is
 * assumed.
 */
export function normalizeProtocolKinds(entries: readonly LogEntry[]): readonly LogEntry[] {
  const seen = entries.map((entry) => [namesOf(entry)?.isPhase1, entry.fields.has('seq')] as const);
  const has = (isPhase1: boolean, hasSlot: boolean) =>
    seen.some(([phase1, placed]) => phase1 === isPhase1 && placed === hasSlot);
  return renamed(entries, has(true, false) && !has(true, true) && has(false, true));
}

/**
 * A promise that names a slot covers only that slot, even if it is called `p1b`. Slot 0 counts as
 * an unset field.
 */
export function convertPerSlotPromises(entries: readonly LogEntry[]): readonly LogEntry[] {
  const isForOne = entries.some(
    (entry) =>
      findLineKind(entry.fields.get('kind'))?.act === 'promise' &&
      namesOf(entry)?.multi === entry.fields.get('kind') &&
      Number(entry.fields.get('slot') ?? entry.fields.get('seq') ?? 0) > 0,
  );
  return isForOne ? renamed(entries, false) : entries;
}

function renamed(entries: readonly LogEntry[], isMulti: boolean): readonly LogEntry[] {
  return entries.map((entry) => {
    const names = namesOf(entry);
    const isRejection = isMulti && findLineKind(entry.fields.get('kind'))?.name === 'reject';
    if (isRejection) return withFields(entry, { kind: 'p1b', ok: false });
    return names ? withFields(entry, { kind: isMulti ? names.multi : names.basic }) : entry;
  });
}

function withFields(entry: LogEntry, fields: Readonly<Record<string, unknown>>): LogEntry {
  return { ...entry, fields: new Map([...entry.fields, ...Object.entries(fields)]) };
}
