import { deleteKeysBelow, forEachEntry } from '#lib/intMap';
import type { Effect } from '#simulator/actor';
import type { Address } from '#simulator/address';
import type { BasicMessage } from './messages.ts';
import type { Peer } from './peer.ts';
import type { PeerRules } from './peerRules.ts';
import type { ProposerState } from './proposer.ts';
import { getRetryTimerName } from './proposerActions.ts';
import { getUnackedServers } from './resendDecision.ts';
import { explainRule } from './ruleFacts.ts';

type Effects = Effect<BasicMessage>[];

/**
 * Records the Done values in a message, which say up to which instance servers have applied the
 * log. It then garbage-collects the instances that all servers have applied.
 */
export function receiveDone(
  rules: PeerRules,
  before: Peer,
  from: Address,
  { done: seq, allDone = NO_DONE }: Pick<BasicMessage, 'done' | 'allDone'>,
  effects: Effects,
): Peer {
  const heard = withDone(rules, before, from, seq);
  const done = withAllDone(before, heard, allDone);
  if (done === before.done) return before;
  const min = rules.minOf(done);
  if (heard !== before.done && from !== before.self)
    effects.push(explainRule('library.hearDone', { from, seq, min }));
  if (done !== heard) effects.push(explainRule('library.hearAllDone', { from, seq: allDone, min }));
  return forget(rules, before, { ...before, done, min }, effects);
}

type DoneValues = Peer['done'];

const NO_DONE = -1;

function withDone(
  rules: PeerRules,
  { servers, done }: Peer,
  from: Address,
  seq: number,
): DoneValues {
  const index = servers.indexOf(from);
  return rules.replacesDone(done[index] ?? seq, seq) ? done.with(index, seq) : done;
}

/**
 * Raises the recorded Done value (highest applied instance) of every other server to `seq`, which a
 * message's sender knows all servers to have reached. This server's own value is never raised,
 * because after losing its disk, its application may need every instance again.
 */
function withAllDone({ self, servers }: Peer, done: DoneValues, seq: number): DoneValues {
  const isHigher = (known: number, i: number) => known < seq && servers[i] !== self;
  return done.some(isHigher) ? done.map((known, i) => (isHigher(known, i) ? seq : known)) : done;
}

/**
 * Drops all instances below the garbage-collection point (Min) and cancels their proposers' timers.
 */
function forget(rules: PeerRules, before: Peer, peer: Peer, effects: Effects): Peer {
  const from = rules.firstRetainedInstance(peer);
  const fromBefore = rules.firstRetainedInstance(before);
  if (from === fromBefore) return peer;
  forEachEntry(peer.instances, ({ proposer }, seq) => {
    if (seq < from && isWaiting(proposer))
      effects.push({ type: 'cancelTimer', name: getRetryTimerName(seq) });
  });
  effects.push(
    explainRule('library.forget', { before: fromBefore, min: from, isEarly: from > peer.min }),
  );
  const trimmed = { ...peer, instances: deleteKeysBelow(peer.instances, from) };
  const max = rules.maxAfterForgetting(trimmed);
  return max === trimmed.max ? trimmed : { ...trimmed, max };
}

/** Whether the proposer has a timer running. */
function isWaiting({ value, context }: ProposerState): boolean {
  if (value === 'decided') return getUnackedServers(context).length > 0;
  return value !== 'idle';
}
