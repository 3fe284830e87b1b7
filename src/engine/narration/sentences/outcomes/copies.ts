/* Sentences for a run's closing caption that say what effect a duplicated message had. */

import { isClerk } from '#protocols/api/clerkCalls';
import { getMessageCategory } from '#protocols/registry/messages';
import { hasCategoryTrait } from '#protocols/shared/categoryTraits';
import { encodeOperation } from '#protocols/shared/kv/index';
import { type Phrase, phrase, toPhrase } from '#protocols/shared/phrase';
import { nameValue } from '#protocols/shared/ruleText';
import { formatAddress } from '#simulator/address';
import { getMessageFateAt, type TracedMessage } from '../../../history/runTrace.ts';
import { isUnscripted } from '../../../scenario/runKinds.ts';
import { getMessageSlot } from '../../../snapshot/messageTitles.ts';
import { findReply, isCopy } from '../../facts/ballots/contest.ts';
import { cite, citeMessage } from '../../facts/evidence.ts';
import type { OutcomeScope } from '../../facts/focus/outcomeScope.ts';
import { getMessageNoun } from '../faultWords.ts';
import type { Sentence } from './names.ts';

/** The bug under which a proposer counts messages instead of servers. */
const COUNTS_COPIES = 'count-replies';

const isPromiseOrVote = ({ message }: TracedMessage): boolean =>
  hasCategoryTrait(getMessageCategory(message), 'agreement');

/**
 * If the user's last action duplicated a message, returns the closing-caption sentence that says
 * what effect the duplicate had.
 */
export function describeUsersCopy(scope: OutcomeScope): Sentence {
  const action = scope.actions.at(-1);
  if (action?.event.type !== 'duplicate' || !action.message) return null;
  return describeArrivals(scope, action.message);
}

/**
 * If the network conditions that the user set have duplicated a promise or a vote, returns the
 * closing-caption sentence that says what effect the first such duplicate had.
 */
export function describeNetworksCopy(scope: OutcomeScope): Sentence {
  if (!isUnscripted(scope.run.scenario)) return null;
  const copy = scope.request?.round?.messages.find((one) => isCopy(one) && isPromiseOrVote(one));
  return copy ? describeArrivals(scope, copy) : null;
}

/**
 * Returns a sentence saying that a server received a message more than once, and what effect that
 * had. Returns null unless the message and at least one duplicate of it have arrived.
 */
function describeArrivals(scope: OutcomeScope, traced: TracedMessage): Sentence {
  const { trace, eventIndex } = scope;
  const { from, to, message } = traced;
  const arrivals = trace.messages.filter(
    (one) =>
      one.message === message && one.to === to && getMessageFateAt(one, eventIndex) === 'received',
  );
  const copy = arrivals.find(isCopy);
  if (!copy || arrivals.length < 2) return null;
  const times = arrivals.length === 2 ? 'twice' : `${arrivals.length} times`;
  const noun =
    getMessageCategory(message) === 'accepted' ? 'vote' : toPhrase(getMessageNoun(message));
  const receipt = phrase`${formatAddress(to)} received ${formatAddress(from)}’s ${noun} ${times}`;
  const effect = describeEffect(scope, copy);
  return cite(effect ? phrase`${receipt}, ${effect}` : receipt, {
    server: isClerk(to) ? null : to,
    slot: getMessageSlot(message) ?? null,
    citations: [...citeMessage(copy, 'copy'), ...citeMessage(arrivals.find((one) => !isCopy(one)))],
  });
}

/**
 * Returns a clause that says how the receiver handled a duplicate, such as "but it counts only
 * once". Returns null if there is nothing to report.
 */
function describeEffect(scope: OutcomeScope, copy: TracedMessage): Phrase | null {
  const { message } = copy;
  if (isPromiseOrVote(copy))
    return scope.snapshot.world.broken?.includes(COUNTS_COPIES)
      ? null
      : phrase`but it counts only once`;
  if (message.kind === 'request') {
    const isAnswered = scope.request?.answer !== undefined;
    const isSafeWrite = message.operation.op !== 'get' && !scope.hasBug;
    const value = nameValue(encodeOperation(message.operation));
    return isAnswered && isSafeWrite ? phrase`but ${value} was applied only once` : null;
  }
  const reply = findReply(scope, copy);
  const answer = reply && getMessageCategory(reply.message);
  if (answer === 'reject') return phrase`and rejected the copy`;
  return reply && isPromiseOrVote(reply) ? phrase`and answered the copy too` : null;
}
