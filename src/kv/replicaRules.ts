import { getAt, keysFrom, lastKeyWhere } from '../base/intMap';
import type { Instance, Peer, Settings } from '../protocol/basic';
import type { Value } from '../protocol/value';
import { NO_OP, type Operation, readOperation, sameOperation } from './operation';
import type { Look, Pending, ReplicaContext, Taken } from './replica';
import { answered, type KvState, type Session, sessionsWith } from './store';

/** The decisions of a replica in which correctness hides; its machine and its server are built from them. */
export interface ReplicaRules {
  /** The answer that it can give at once, without the log; null when there is none. */
  knownAnswer(replica: ReplicaContext, operation: Operation): Session | null;
  /** The entry of the log that it reads in this instance; null while it must wait for it. */
  entryAt(peer: Peer, seq: number): Value | null;
  /** The instances that an operation does not go to, and that a replica waits for. */
  takenIn(peer: Peer): Taken;
  /** The instance that makes a resting replica look again; null while nothing new was heard of. */
  news(peer: Peer, before: Peer | null, applied: number): number | null;
  /** Whether this operation stood earlier in the log, and changes nothing here. */
  isRepeated(before: KvState, operation: Operation): boolean;
  /** Whether this entry of the log is what the request waits for. */
  isOutcome(pending: Pending, seq: number, entry: Operation | null): boolean;
  /** Whether it may answer a request whose entry is decided, and not applied. */
  answersUnapplied(): boolean;
  /** The answers that are kept when one more operation is applied. */
  sessionsWith(sessions: readonly Session[], latest: Session): readonly Session[];
  /** The argument of Done after a look. */
  doneAfter(applied: number, look: Look): number;
  /** Whether it has waited long enough for the next instance to fill it. */
  losesPatience(replica: ReplicaContext): boolean;
  /** What it fills a hole with. */
  filler(replica: ReplicaContext): Value;
}

export const REPLICA_RULES: ReplicaRules = {
  /** Only what was applied before: everything else, gets too, goes through the log. */
  knownAnswer: answered,

  /** What the library's Status says; a hole stays a hole. */
  entryAt: (peer, seq) => getAt(peer.instances, seq)?.learner.context.value ?? null,

  /** Every one up to the highest: a Start far ahead is waited for, and what is before it is filled with no-ops. */
  takenIn: ({ max }) => ({ max }),

  news: ({ max }, before, applied) => (max > applied && max !== before?.max ? max : null),

  /** Judged when applying: an operation may stand in the log twice, and counts once. */
  isRepeated: (before, operation) => answered(before, operation) !== null,

  /** The very operation, and not whatever was decided in its instance. */
  isOutcome: ({ operation }, _seq, entry) => sameOperation(entry, operation),

  /** Not before all that stands before it is applied. */
  answersUnapplied: () => false,

  /** The latest answer of each clerk. */
  sessionsWith,

  /** Only of what was applied: the library forgets the rest for ever. */
  doneAfter: (applied) => applied,

  /** Not too eagerly: an instance may belong to an operation still in flight. */
  losesPatience: ({ waitedMs, patienceMs }) => waitedMs >= patienceMs,

  filler: () => NO_OP,
};

const valueIn = ({ learner }: Instance): Value | null => learner.context.value;
const holdsOperation = (instance: Instance) => readOperation(valueIn(instance) ?? '') !== null;
const isOpen = (instance: Instance) => valueIn(instance) === null;

/**
 * Replicas put their operations one behind the other, so what is before an operation is theirs and may have been missed.
 * What somebody else started far ahead says nothing of the instances before it: they are free.
 */
const SECOND_EDITION: Partial<ReplicaRules> = {
  takenIn({ instances }) {
    const max = lastKeyWhere(instances, holdsOperation);
    return { max, beyond: keysFrom(instances, max + 1) };
  },

  news({ instances }, _before, applied) {
    const last = lastKeyWhere(instances, (one) => isOpen(one) || holdsOperation(one));
    if (last > applied) return last;
    const next = getAt(instances, applied + 1);
    return next && !isOpen(next) ? applied + 1 : null;
  },
};

/** The right rules of this edition. */
export function replicaRules(edition: Settings['edition']): ReplicaRules {
  return edition >= 2 ? { ...REPLICA_RULES, ...SECOND_EDITION } : REPLICA_RULES;
}
