import type { GhostFacts } from '../../check/recordFacts';
import { forEachEntry } from '../../lib/intMap';
import type { Value } from '../../paxos/value';
import type { Micros } from '../../sim/time';

/** A value becoming chosen in an instance or slot. */
export interface ChosenEvent {
  readonly seq: number;
  readonly value: Value;
  readonly at: Micros;
  /** Another value was already chosen there, which violates agreement. */
  readonly broken: boolean;
}

/** Sorted by time, between `from` and `to`. Omits a value that a later ballot chooses again. */
export function getChosenEvents(
  facts: GhostFacts,
  from = 0,
  to = Number.POSITIVE_INFINITY,
): ChosenEvent[] {
  const events: ChosenEvent[] = [];
  forEachEntry(facts.instances, ({ chosen }, seq) => {
    chosen.forEach(({ value, at }, i) => {
      if (at >= from && at <= to && chosen.findIndex((one) => one.value === value) === i)
        events.push({ seq, value, at, broken: i > 0 });
    });
  });
  return events.sort((a, b) => a.at - b.at || a.seq - b.seq);
}
