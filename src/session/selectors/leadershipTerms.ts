import type { Ballot } from '../../paxos/ballot';
import type { Address } from '../../sim/address';
import type { Micros } from '../../sim/time';
import { createAppendOnlyFilter } from './appendOnlyIndex';
import type { TraceMark } from './runTrace';

/**
 * A period in which a server runs phase 1, or believes it leads, with one ballot. `to` is null
 * while it lasts. Terms can overlap, because a deposed leader only finds out when it sees a higher
 * ballot.
 */
export interface LeadershipTerm {
  readonly server: Address;
  readonly state: 'electing' | 'leading';
  readonly ballot: Ballot;
  readonly from: Micros;
  readonly to: Micros | null;
}

/** The terms up to `eventIndex`, sorted by start. Terms of zero length are omitted. */
export function getLeadershipTerms(
  marks: readonly TraceMark[],
  eventIndex: number,
): readonly LeadershipTerm[] {
  const ended: LeadershipTerm[] = [];
  const open = new Map<Address, LeadershipTerm>();
  for (const { kind, server, at, eventIndex: when, ballot } of getLeadershipMarks(marks)) {
    if (when > eventIndex) break;
    const state = STATE_AFTER[kind];
    const before = open.get(server);
    if (before && before.from < at) ended.push({ ...before, to: at });
    open.delete(server);
    if (state && ballot) open.set(server, { server, state, ballot, from: at, to: null });
  }
  return [...ended, ...open.values()].sort((a, b) => a.from - b.from || a.server - b.server);
}

const STATE_AFTER: Readonly<Partial<Record<TraceMark['kind'], LeadershipTerm['state'] | null>>> = {
  elect: 'electing',
  lead: 'leading',
  stepDown: null,
  crash: null,
};

const getLeadershipMarks = createAppendOnlyFilter(({ kind }: TraceMark) => kind in STATE_AFTER);
