import { createExplanation, type Explain } from '#simulator/actor';
import type { Address } from '#simulator/address';
import type { Value } from '../value.ts';
import type { OperationKind } from './operation.ts';

type Servers = readonly Address[];
/** An operation, encoded as in the log. */
type Call = { operation: Value };
type OutstandingCall = { operation: Value | null };

/** The facts that each rule of the clerks and key/value servers reports. */
export type KvRuleFacts = {
  'clerk.call': Call & { to: Servers; among: Servers };
  'clerk.queue': { op: OperationKind; key: string; waiting: number; isCalling: boolean };
  'clerk.retry': OutstandingCall & { silent: Servers; to: Servers; attempt: number };
  'clerk.return': OutstandingCall & { from: Address; result: string | null };
  'clerk.ignoreReply': { from: Address; id: number; present: number | null };
  'replica.propose': Call & { seq: number };
  'replica.proposeAgain': Call & { lost: number; seq: number };
  'replica.pending': Call;
  /**
   * A replica recognizes a request as a duplicate. `source` says where its reply came from:
   * normally the cache, but a bug can use the store or an undecided proposal. Those bugs report
   * this same rule, because a new rule id would change the hash that identifies a run.
   */
  'replica.duplicate': Call & { isLatest: boolean; source?: 'cache' | 'store' | 'proposal' };
  'replica.heard': { max: number; applied: number };
  'replica.poll': { waitsFor: number; pollMs: number; max: number };
  'replica.apply': Call & { seq: number };
  'replica.skipRepeated': Call & { seq: number };
  'replica.fillHole': { seq: number; waitedMs: number };
  /**
   * A leader takes a client's request. Only a bug sets `repliesEarly`. The same holds for
   * `isUnanswered` in the rule `service.duplicate`.
   */
  'service.take': Call & { repliesEarly?: boolean };
  'service.duplicate': Call & { isLatest: boolean; isUnanswered?: boolean };
  'service.apply': Call & { slot: number };
  /**
   * A server skips a command that appeared earlier in the log. `appliedAgain` means that a bug
   * applied it anyway. That bug reports this same rule, because a new rule id would change the hash
   * that identifies a run.
   */
  'service.skipRepeated': Call & { slot: number; appliedAgain?: boolean };
};

export const explainRule: Explain<KvRuleFacts> = createExplanation;
