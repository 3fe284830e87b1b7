import type { Value } from '../../shared/value.ts';
import type { Peer } from '../index.ts';
import type { PollResult, ReplicaRules } from './replicaRules.ts';

/**
 * The number of undecided instances after which one poll of Status stops. A limit is needed because
 * an instance may have been started far ahead.
 */
const MAX_UNDECIDED = 1000;

/**
 * Reads Status for every instance that is in use but not applied yet, without sending any message.
 * As in the MIT lab, this is the only way in which a replica learns of decisions.
 */
export function pollStatus(rules: ReplicaRules, peer: Peer, applied: number): PollResult {
  const decided: Value[] = [];
  const ahead: { seq: number; value: Value }[] = [];
  const undecided: number[] = [];
  const taken = rules.getTakenInstances(peer);
  const first = applied + 1;
  const visit = (seq: number) => {
    const value = rules.entryAt(peer, seq);
    if (value === null) undecided.push(seq);
    else if (seq === first + decided.length) decided.push(value);
    else ahead.push({ seq, value });
  };
  for (let seq = first; seq <= taken.max && undecided.length < MAX_UNDECIDED; seq++) visit(seq);
  for (const seq of taken.beyond ?? []) if (seq >= first) visit(seq);
  return { decided, undecided, ahead, ...taken };
}
