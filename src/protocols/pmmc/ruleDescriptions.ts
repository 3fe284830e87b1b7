import type { Address } from '#simulator/address';
import { compareBallots, formatBallot, isSameBallot } from '../shared/ballot.ts';
import { type PhraseOrString, phrase } from '../shared/phrase.ts';
import type { Tally } from '../shared/ruleFacts.ts';
import {
  type ContextFacts,
  explainAction,
  formatAnyServer,
  formatMajority,
  formatPossessive,
  formatServer,
  formatServers,
  formatSlotRange,
  formatTally,
  isDoubtfulMajority,
  nameNewValue,
  nameValue,
  pluralize,
  type RuleDescriptions,
  type Sentence,
} from '../shared/ruleText.ts';
import type { PmmcRuleFacts } from './ruleFacts.ts';

/**
 * The id of a rule of PMMC. This file has an English description for each, in which roles are named
 * by their server, as in "S1’s scout".
 */

export type PmmcRuleId = keyof PmmcRuleFacts;

type SentenceFor<Rule extends PmmcRuleId> = Sentence<PmmcRuleFacts[Rule]>;

// ---- descriptions with several cases ----

const sendScouts: SentenceFor<'leader.sendScouts'> = (because, me) => {
  const { ballot, preemptedBy, isRivalSilent } = because;
  if (preemptedBy && isRivalSilent)
    return phrase`${me}’s leader has timed out on ${formatServer(preemptedBy.server)}, and spawns a scout for ${formatBallot(ballot)}.`;
  const why = preemptedBy ? phrase`, above ${formatBallot(preemptedBy)}, which preempted it` : '';
  return phrase`${me}’s leader spawns a scout for ${formatBallot(ballot)}${why}.`;
};

const noteProposal: SentenceFor<'leader.note'> = ({ from, slot, value, kept }, me) => {
  const what = phrase`${me}’s leader learns that ${formatPossessive(from, me)} replica proposes ${nameNewValue(value)} in slot ${slot}`;
  return kept === value
    ? phrase`${what}, and holds that proposal.`
    : phrase`${what}, but keeps ${nameValue(kept)}, which it already has for that slot.`;
};

const preempted: SentenceFor<'leader.preempted'> = ({ ballot, higher, next, policy }, me) => {
  const what = phrase`${me}’s leader is preempted: ${formatBallot(higher)} is above its ${formatBallot(ballot)}`;
  const plans: Record<typeof policy, PhraseOrString> = {
    retry: phrase`It retries with ${formatBallot(next)} immediately.`,
    backoff: phrase`It backs off, and then retries with ${formatBallot(next)}.`,
    wait:
      higher.server === ballot.server
        ? phrase`That is its own ballot from before it lost its disk, so it tries ${formatBallot(next)}.`
        : phrase`It stays passive as long as ${formatServer(higher.server)} answers its pings.`,
  };
  return phrase`${what}. ${plans[policy]}`;
};

const hearPong: SentenceFor<'leader.hearPong'> = ({ from, ballot, preemptedBy }, me) => {
  if (compareBallots(ballot, preemptedBy) < 0)
    return phrase`${me}’s leader gets a pong from ${formatServer(from)}, but for ${formatBallot(ballot)}, which is lower than the ballot that preempted it.`;
  return formatServer(ballot.server) === me
    ? phrase`${me}’s leader learns that ${formatServer(from)} is waiting for ${formatBallot(ballot)}, its own ballot from before it lost its disk: it stops waiting.`
    : phrase`${me}’s leader learns from ${formatServer(from)} that ${formatBallot(ballot)} is in use: it stays passive.`;
};

const followBallot: SentenceFor<'acceptor.followBallot'> = ({ ballot, before, pvalues }, me) => {
  const why = before
    ? `, above its previous promise, ${formatBallot(before)}`
    : ': it knows of no earlier ballot';
  return phrase`${me}’s acceptor promises ${formatBallot(ballot)} for every slot${why}. ${me} reports ${reports(pvalues)}.`;
};

const acceptPvalue: SentenceFor<'acceptor.acceptPvalue'> = (because, me) => {
  const { ballot, slot, value, before: earlier } = because;
  const vote = phrase`${nameValue(value)} in slot ${slot} at ${formatBallot(ballot)}`;
  const isSecondValue = earlier && isSameBallot(earlier.ballot, ballot) && earlier.value !== value;
  if (isSecondValue)
    return phrase`${me}’s acceptor replies that it accepts ${vote}, but keeps ${nameValue(earlier.value)}.`;
  const what = phrase`${me}’s acceptor accepts ${vote}`;
  if (!earlier) return explainAction(because, what, phrase`: that is the ballot it promised`);
  if (isSameBallot(earlier.ballot, ballot)) return phrase`${what} again, which changes nothing.`;
  const instead =
    earlier.value === value ? 'as it did at' : phrase`replacing ${nameValue(earlier.value)} at`;
  return phrase`${what}, ${instead} ${formatBallot(earlier.ballot)}.`;
};

const refusePvalue: SentenceFor<'acceptor.refusePvalue'> = ({ ballot, slot, promised }, me) => {
  const what = phrase`${me}’s acceptor rejects the accept for slot ${slot} at ${formatBallot(ballot)}`;
  if (compareBallots(promised, ballot) > 0)
    return phrase`${what}: it has promised ${formatBallot(promised)}, which is higher.`;
  return phrase`${what}: it has promised ${promised ? `only ${formatBallot(promised)}, not that ballot` : 'no ballot'}.`;
};

const learn: SentenceFor<'replica.learn'> = ({ from, slot, value, hasBug }, me) => {
  if (hasBug) return phrase`${me}’s replica takes ${nameValue(value)} for decided in slot ${slot}.`;
  const source = formatServer(from) === me ? '' : phrase`: ${formatServer(from)} sent the decision`;
  return phrase`${me}’s replica knows that ${nameValue(value)} is decided in slot ${slot}${source}.`;
};

const respect: SentenceFor<'leader.respect'> = ({ slot, value, reported, own, hasBug }, me) => {
  const instead = own !== null && own !== value ? phrase` instead of ${nameNewValue(own)}` : '';
  const proposal = phrase`${nameValue(value)} in slot ${slot}${instead}`;
  return hasBug
    ? phrase`${me}’s leader proposes ${proposal}.`
    : phrase`${me}’s leader must propose ${proposal}: that value has a vote at ${formatBallot(reported)}, and may be chosen.`;
};

const reportAdopted: SentenceFor<'scout.adopted'> = (because, me) => {
  const scout = `${me}’s scout for ${formatBallot(because.ballot)}`;
  return isDoubtfulQuorum(because)
    ? phrase`${scout} ends phase 1, and reports ${reports(because.pvalues)}.`
    : phrase`${scout} has promises from ${describeQuorum(because)}. The scout reports ${reports(because.pvalues)}.`;
};

const decide: SentenceFor<'commander.decide'> = (because, me) => {
  const commander = phrase`${me}’s commander of slot ${because.slot}`;
  const vote = phrase`${nameValue(because.value)} at ${formatBallot(because.ballot)}`;
  return isDoubtfulQuorum(because)
    ? phrase`${commander} decides ${vote}, and tells every replica.`
    : phrase`${commander} has votes for ${vote} from ${describeQuorum(because)}. It sends the decision to every replica.`;
};

// ---- all rules ----

export const PMMC_RULE_DESCRIPTIONS: RuleDescriptions<PmmcRuleFacts> = {
  'replica.request': ({ value }, me) =>
    phrase`${me}’s replica queues the request for ${nameValue(value)}.`,
  'replica.ignoreRequest': ({ value, slot }, me) =>
    slot > 0
      ? phrase`${me}’s replica ignores the request for ${nameValue(value)}, which is decided in slot ${slot}.`
      : phrase`${me}’s replica ignores the request for ${nameValue(value)}, which is already pending.`,
  'replica.leaveRequest': (_, me) =>
    phrase`${me} ignores a request: only a replica that holds the lease serves clients.`,
  'replica.proposeSlot': ({ slot, value, to }, me) =>
    phrase`${me}’s replica proposes ${nameNewValue(value)} for slot ${slot} to ${to.length > 1 ? 'every possible leader' : formatServers(to)}.`,
  'replica.windowFull': ({ slotOut, window, waiting }, me) =>
    phrase`${me}’s replica keeps ${requests(waiting)} waiting: its window ends at slot ${slotOut + window - 1} until slot ${slotOut} is applied.`,
  'replica.learn': learn,
  'replica.ignoreDecision': ({ slot }, me) =>
    phrase`${me}’s replica receives a repeated decision for slot ${slot}.`,
  'replica.hole': ({ hole, last }, me) =>
    phrase`${me}’s replica must not apply slot ${last} yet: it does not know what is decided in slot ${hole}.`,
  'replica.perform': ({ slot, value, ...context }, me) =>
    explainAction(
      context,
      phrase`${me}’s replica applies slot ${slot}, ${nameValue(value)}`,
      phrase`: every earlier slot is applied`,
    ),
  'replica.reconfigure': ({ slot, since, acceptors }, me) =>
    phrase`${me}’s replica finds a new configuration in slot ${slot}: from slot ${since} on, ${formatServers(acceptors)} ${acceptors.length === 1 ? 'votes' : 'vote'}.`,
  'replica.putBack': ({ slot, value, decided }, me) =>
    phrase`${me}’s replica proposed ${nameValue(value)} in slot ${slot}, where ${decided === value ? 'another replica’s ' : ''}${nameValue(decided)} is decided: ${nameValue(value)} needs another slot.`,
  'replica.askAgain': ({ slot, value }, me) =>
    phrase`${me}’s replica still has no decision for slot ${slot}, so it proposes ${nameNewValue(value)} there.`,
  'replica.readLocally': (because, me) =>
    explainAction(
      because,
      `${me}’s replica answers a read locally`,
      phrase`: it holds the lease, and has applied every slot that had a vote when it requested the lease`,
    ),
  'replica.report': ({ slotOut }, me) =>
    phrase`${me}’s replica reports to all servers that slot ${slotOut} is the next one it will apply.`,
  'replica.teach': ({ to, first, last, highest }, me) =>
    phrase`${me}’s replica tells ${formatServer(to)}, which ${highest ? 'reports less progress than before' : 'has reported no progress'}, what is decided in ${formatSlotRange(first, last)}.`,

  'leader.sendScouts': sendScouts,
  'leader.active': (because, me) =>
    explainAction(
      because,
      `${me}’s leader is active`,
      phrase`: its scout reports that a majority of the acceptors has promised ${formatBallot(because.ballot)}`,
    ),
  'leader.ignoreAdopted': (because, me) =>
    explainAction(
      because,
      `${me}’s leader ignores a second report`,
      phrase` that a majority promised ${formatBallot(because.ballot)}: within one ballot, a leader must not change what it proposes`,
    ),
  'leader.respect': respect,
  'leader.note': noteProposal,
  'leader.answerDecided': ({ from, slot, value }, me) =>
    phrase`${me}’s leader tells ${formatPossessive(from, me)} replica that slot ${slot} is decided: ${nameValue(value)}.`,
  'leader.passOverCleared': ({ from, slot, cleared }, me) =>
    phrase`${me}’s leader ignores ${formatPossessive(from, me)} proposal for slot ${slot}: everything up to slot ${cleared} is cleared, and other replicas know it.`,
  'leader.preempted': preempted,
  'leader.noteHigher': ({ higher, next }, me) =>
    phrase`${me}’s leader learns of an even higher ballot, ${formatBallot(higher)}: its next ballot will be ${formatBallot(next)}.`,
  'leader.ping': ({ to, misses }, me) =>
    misses > 0
      ? phrase`${me}’s leader has no reply from ${formatServer(to)} and pings it again.`
      : phrase`${me}’s leader pings ${formatServer(to)}, which preempted it: it stays passive while that leader responds.`,
  'leader.pong': ({ from }, me) =>
    phrase`${me}’s leader answers ${formatServer(from)}: it is alive.`,
  'leader.hearPong': hearPong,

  'scout.begin': ({ ballot, to }, me) =>
    phrase`${me}’s scout for ${formatBallot(ballot)} asks ${formatServers(to)} to promise that ballot.`,
  'scout.askAgain': ({ ballot, to }, me) =>
    phrase`${me}’s scout for ${formatBallot(ballot)} has no reply from ${formatAnyServer(to)} and retransmits.`,
  'scout.count': (because, me) =>
    phrase`${me}’s scout counts ${formatPossessive(because.from, me)} promise of ${formatBallot(because.ballot)}: ${formatTally(because)}.`,
  'scout.adopted': reportAdopted,
  'scout.preempted': ({ from, ballot, higher }, me) =>
    phrase`${me}’s scout for ${formatBallot(ballot)} gives up: ${formatServer(from)} has promised ${formatBallot(higher)}, which is higher.`,
  'scout.stop': ({ ballot, since }, me) =>
    phrase`${me}’s scout for ${formatBallot(ballot)} stops: the configuration that began at slot ${since} has ended, and all its slots are decided.`,
  'scout.late': ({ from, ballot }, me) =>
    phrase`${me} ignores ${formatPossessive(from, me)} reply to prepare ${formatBallot(ballot)}: no scout is waiting for it.`,

  'commander.begin': ({ slot, value, ballot, to }, me) =>
    phrase`${me}’s commander of slot ${slot} asks ${formatServers(to)} to accept ${nameValue(value)} at ${formatBallot(ballot)}.`,
  'commander.askAgain': ({ slot, to }, me) =>
    phrase`${me}’s commander of slot ${slot} has no vote from ${formatAnyServer(to)} and retransmits.`,
  'commander.count': (because, me) =>
    phrase`${me}’s commander of slot ${because.slot} counts ${formatPossessive(because.from, me)} vote at ${formatBallot(because.ballot)}: ${formatTally(because)}.`,
  'commander.decide': decide,
  'commander.preempted': ({ from, slot, ballot, higher }, me) =>
    phrase`${me}’s commander of slot ${slot} abandons ${formatBallot(ballot)}: ${formatServer(from)} has promised ${compareBallots(higher, ballot) > 0 ? `${formatBallot(higher)}, which is higher` : 'nothing higher, but rejected it'}.`,
  'commander.sendP1A': ({ to, ballot, promised }, me) =>
    phrase`${me}’s commander sends ${formatServer(to)} the prepare of ${formatBallot(ballot)}: ${formatServer(to)} could not accept, because it had promised ${promised ? phrase`only ${formatBallot(promised)}` : 'no ballot'}.`,
  'commander.stop': ({ slot }, me) =>
    phrase`${me}’s commander of slot ${slot} stops: that slot is already decided.`,
  'commander.late': ({ from, ballot, slot }, me) =>
    phrase`${me} ignores ${formatPossessive(from, me)} reply to the accept for slot ${slot} at ${formatBallot(ballot)}: no commander is waiting for it.`,

  'acceptor.followBallot': followBallot,
  'acceptor.followStill': ({ from, ballot }, me) =>
    phrase`${me}’s acceptor tells ${formatServer(from)} again that it has promised ${formatBallot(ballot)}.`,
  'acceptor.refuseBallot': ({ ballot, promised }, me) =>
    phrase`${me}’s acceptor rejects ${formatBallot(ballot)}: it has already promised ${formatBallot(promised)}, which is higher.`,
  'acceptor.acceptPvalue': acceptPvalue,
  'acceptor.refusePvalue': refusePvalue,
  'acceptor.passOverCleared': ({ slot, cleared }, me) =>
    phrase`${me}’s acceptor ignores an accept for slot ${slot}: everything up to slot ${cleared} is cleared.`,
  'acceptor.refuseCleared': ({ slot, cleared }, me) =>
    phrase`${me}’s acceptor rejects an accept for slot ${slot}: everything up to slot ${cleared} is decided and cleared.`,
  'acceptor.clearLog': ({ first, last, ...context }, me) =>
    explainAction(
      context,
      phrase`${me} clears the proposals and accepted values of ${formatSlotRange(first, last)}`,
      phrase`: enough replicas have applied that much to help the others catch up`,
    ),

  'lease.ask': ({ to, isHeld }, me) =>
    phrase`${me}’s replica asks ${formatServers(to)} ${isHeld ? 'to renew its lease' : 'for the lease'}.`,
  'lease.count': ({ from, granted }, me) =>
    phrase`${me}’s replica learns that ${who(from, me)} ${granted ? 'grants it the lease' : 'has granted the lease to another replica'}.`,
  'lease.hold': (_, me) =>
    phrase`${me}’s replica has the lease from a majority, and now serves clients.`,
  'lease.prolong': ({ upTo }, me) =>
    upTo !== null && upTo > 0
      ? phrase`${me}’s replica has renewed the lease, and answers no read locally until it has applied slot ${upTo}.`
      : phrase`${me}’s replica has renewed the lease.`,
  'lease.lapse': (_, me) =>
    phrase`${me}’s replica gives up its lease, which has expired by ${me}’s clock.`,
  'lease.move': ({ since, acceptors, length }, me) =>
    phrase`${me}’s replica needs its lease from ${formatServers(acceptors)} now, in the configuration that begins at slot ${since}. It waits at least ${length} ms before it asks, so that no replica still reads under the old lease.`,
  'lease.tooShort': ({ from, length }, me) =>
    phrase`${me}’s replica gets ${formatPossessive(from, me)} answer only after the ${length} ms lease that it asked for would have ended. If every round trip takes this long, the lease is too short for the network and no client is served: shorten the delay, or raise timers.lease.`,
  'lease.grant': ({ from }, me) =>
    phrase`${me} grants the lease to ${formatPossessive(from, me)} replica.`,
  'lease.refuse': ({ from, holder }, me) =>
    phrase`${me} denies ${formatPossessive(from, me)} replica the lease, having granted it to ${formatPossessive(holder, me)} replica.`,
  'lease.expire': ({ holder }, me) =>
    phrase`${me} may grant the lease again: its grant to ${formatPossessive(holder, me)} replica has expired by ${me}’s clock.`,
};

// ---- helpers ----

/**
 * Describes the acceptors that replied, such as "2 acceptors, a majority". The cluster's size is
 * left out, because a configuration may have fewer acceptors.
 */
const describeQuorum = ({ count, majority }: Tally): string =>
  formatMajority({ count, majority }, pluralize(count, 'acceptor'));

/**
 * Whether a bug may have made the counted replies pass for a majority that they are not. Unlike
 * `isDoubtfulMajority`, it ignores the cluster's size, because a configuration may have fewer
 * acceptors.
 */
const isDoubtfulQuorum = ({ count, majority, hasBug = false }: Tally & ContextFacts): boolean =>
  isDoubtfulMajority({ count, majority, hasBug });

const who = (from: Address, me: string) =>
  formatServer(from) === me ? 'its own acceptor' : formatServer(from);

function requests(waiting: number): string {
  return waiting === 1 ? 'one request' : `${waiting} requests`;
}

function reports(pvalues: number): string {
  if (pvalues === 0) return 'no accepted values';
  return `accepted values for ${pvalues} slot${pvalues > 1 ? 's' : ''}`;
}
