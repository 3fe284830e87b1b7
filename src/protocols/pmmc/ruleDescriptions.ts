import { compareBallots, formatBallot, isSameBallot } from '../../paxos/ballot';
import { type PhraseOrString, phrase } from '../../paxos/phrase';
import type { Tally } from '../../paxos/ruleFacts';
import {
  formatPossessive,
  formatServer,
  formatServers,
  formatSlotRange,
  formatTally,
  formatValue,
  type RuleDescriptions,
  type Sentence,
} from '../../paxos/ruleText';
import type { Address } from '../../sim/address';
import type { PmmcRuleFacts } from './ruleFacts';

/** All English descriptions of PMMC rules. Roles are named by their server, as in "S1’s scout". */

export type PmmcRuleId = keyof PmmcRuleFacts;

type SentenceFor<Rule extends PmmcRuleId> = Sentence<PmmcRuleFacts[Rule]>;

// ---- descriptions with several cases ----

const sendScouts: SentenceFor<'leader.sendScouts'> = ({ ballot, preemptedBy }, me) => {
  const why = preemptedBy ? phrase`, above ${formatBallot(preemptedBy)}, which preempted it` : '';
  return phrase`${me}’s leader sends out a scout for ${formatBallot(ballot)}${why}.`;
};

const noteProposal: SentenceFor<'leader.note'> = ({ from, slot, value, kept }, me) => {
  const what = phrase`${me}’s leader hears that ${formatPossessive(from, me)} replica wants ${formatValue(value)} in slot ${slot}`;
  return kept === value
    ? phrase`${what}, and notes it.`
    : phrase`${what}, and stays with ${formatValue(kept)}, which it has there already.`;
};

const preempted: SentenceFor<'leader.preempted'> = ({ ballot, higher, next, policy }, me) => {
  const what = phrase`${me}’s leader is preempted: ${formatBallot(higher)} is above its ${formatBallot(ballot)}`;
  const plans: Record<typeof policy, PhraseOrString> = {
    retry: phrase`It tries ${formatBallot(next)} at once.`,
    backoff: phrase`It pauses, and then tries ${formatBallot(next)}.`,
    wait: phrase`It stays passive as long as ${formatServer(higher.server)} answers its pings.`,
  };
  return phrase`${what}. ${plans[policy]}`;
};

const followBallot: SentenceFor<'acceptor.followBallot'> = ({ ballot, before, pvalues }, me) => {
  const why = before
    ? phrase`above ${formatBallot(before)}, which it followed`
    : 'it knows of no earlier ballot';
  return phrase`${me}’s acceptor follows ${formatBallot(ballot)} from now on, in every slot: ${why}. It reports ${reports(pvalues)}.`;
};

const acceptPvalue: SentenceFor<'acceptor.acceptPvalue'> = (
  { ballot, slot, value, before: earlier },
  me,
) => {
  const what = phrase`${me}’s acceptor accepts ${formatValue(value)} in slot ${slot} at ${formatBallot(ballot)}`;
  if (!earlier) return phrase`${what}: that is the ballot it follows.`;
  if (isSameBallot(earlier.ballot, ballot)) return phrase`${what} once more: nothing changes.`;
  const instead =
    earlier.value === value ? 'as it did at' : phrase`after ${formatValue(earlier.value)} at`;
  return phrase`${what}, ${instead} ${formatBallot(earlier.ballot)}.`;
};

const refusePvalue: SentenceFor<'acceptor.refusePvalue'> = ({ ballot, slot, promised }, me) => {
  const what = phrase`${me}’s acceptor does not accept slot ${slot} at ${formatBallot(ballot)}`;
  if (compareBallots(promised, ballot) > 0)
    return phrase`${what}: it follows ${formatBallot(promised)}, which is higher.`;
  return phrase`${what}: it has not adopted that ballot, and follows ${promised ? formatBallot(promised) : 'none'}.`;
};

// ---- all rules ----

export const PMMC_RULE_DESCRIPTIONS: RuleDescriptions<PmmcRuleFacts> = {
  'replica.request': {
    title: 'Take a request',
    sentence: ({ value }, me) =>
      phrase`${me}’s replica takes the request for ${formatValue(value)}.`,
  },
  'replica.ignoreRequest': {
    title: 'Known request',
    sentence: ({ value, slot }, me) =>
      slot > 0
        ? phrase`${me}’s replica ignores the request for ${formatValue(value)}: it is decided in slot ${slot}.`
        : phrase`${me}’s replica ignores the request for ${formatValue(value)}: it has it in hand already.`,
  },
  'replica.leaveRequest': {
    title: 'Leave a request to others',
    sentence: (_, me) =>
      phrase`${me} leaves a request to others: only a replica that holds the lease deals with clients.`,
  },
  'replica.proposeSlot': {
    title: 'Propose for a slot',
    sentence: ({ slot, value, to }, me) =>
      phrase`${me}’s replica proposes ${formatValue(value)} for slot ${slot}, its next free one, to ${leaders(to)}.`,
  },
  'replica.windowFull': {
    title: 'Window full',
    sentence: ({ slotOut, window, waiting }, me) =>
      phrase`${me}’s replica keeps ${requests(waiting)} waiting: it may propose up to slot ${slotOut + window - 1}, the window, until slot ${slotOut} is applied.`,
  },
  'replica.learn': {
    title: 'Learn a decision',
    sentence: ({ from, slot, value }, me) =>
      phrase`${me}’s replica knows that ${formatValue(value)} is decided in slot ${slot}${formatServer(from) === me ? '' : phrase`: ${formatServer(from)} tells it so`}.`,
  },
  'replica.ignoreDecision': {
    title: 'Known decision',
    sentence: ({ slot }, me) =>
      phrase`${me}’s replica hears again what is decided in slot ${slot}.`,
  },
  'replica.hole': {
    title: 'Wait for an earlier slot',
    sentence: ({ hole, last }, me) =>
      phrase`${me}’s replica must not apply slot ${last} yet: it does not know what is decided in slot ${hole}.`,
  },
  'replica.perform': {
    title: 'Perform',
    sentence: ({ slot, value }, me) =>
      phrase`${me}’s replica applies slot ${slot}, ${formatValue(value)}: every earlier slot is applied.`,
  },
  'replica.reconfigure': {
    title: 'Reconfigure',
    sentence: ({ slot, since, acceptors }, me) =>
      phrase`${me}’s replica finds a new configuration in slot ${slot}: from slot ${since} on, ${formatServers(acceptors)} ${acceptors.length === 1 ? 'votes' : 'vote'}.`,
  },
  'replica.putBack': {
    title: 'Lose a slot',
    sentence: ({ slot, value, decided }, me) =>
      phrase`${me}’s replica wanted ${formatValue(value)} in slot ${slot}, where ${decided === value ? 'another replica’s ' : ''}${formatValue(decided)} is decided: ${formatValue(value)} needs another slot.`,
  },
  'replica.askAgain': {
    title: 'Propose again',
    sentence: ({ slot, value }, me) =>
      phrase`${me}’s replica has waited too long for slot ${slot} and proposes ${formatValue(value)} there: whoever knows the decision will tell.`,
  },
  'replica.readLocally': {
    title: 'Answer a read',
    sentence: (_, me) =>
      phrase`${me}’s replica answers a read by itself: it holds the lease, and has applied all that was accepted when it asked.`,
  },
  'replica.report': {
    title: 'Tell how far it is',
    sentence: ({ slotOut }, me) =>
      phrase`${me}’s replica tells everyone that slot ${slotOut} is the next one it will apply.`,
  },
  'replica.teach': {
    title: 'Teach another replica',
    sentence: ({ to, first, last, highest }, me) =>
      phrase`${me}’s replica tells ${formatServer(to)}, which ${highest ? 'reports less than it once did' : 'has reported no progress'}, what is decided in ${formatSlotRange(first, last)}.`,
  },

  'leader.sendScouts': { title: 'Send out a scout', sentence: sendScouts },
  'leader.active': {
    title: 'Become active',
    sentence: ({ ballot }, me) =>
      phrase`${me}’s leader is active: its scout came back, a majority of the acceptors has promised ${formatBallot(ballot)}.`,
  },
  'leader.ignoreAdopted': {
    title: 'Adopted already',
    sentence: ({ ballot }, me) =>
      phrase`${me}’s leader ignores a second report that ${formatBallot(ballot)} is adopted: within one ballot it must not change what it proposes.`,
  },
  'leader.respect': {
    title: 'Respect what was accepted',
    sentence: ({ slot, value, reported, own }, me) => {
      const instead =
        own !== null && own !== value ? phrase`, not ${formatValue(own)} as it wished` : '';
      return phrase`${me}’s leader must ask for ${formatValue(value)} in slot ${slot}${instead}: somebody accepted it at ${formatBallot(reported)}, and it may be chosen.`;
    },
  },
  'leader.note': { title: 'Note a proposal', sentence: noteProposal },
  'leader.answerDecided': {
    title: 'Answer with the decision',
    sentence: ({ from, slot, value }, me) =>
      phrase`${me}’s leader tells ${formatPossessive(from, me)} replica that slot ${slot} is decided: ${formatValue(value)}.`,
  },
  'leader.passOverCleared': {
    title: 'Proposal for a cleared slot',
    sentence: ({ from, slot, cleared }, me) =>
      phrase`${me}’s leader ignores ${formatPossessive(from, me)} proposal for slot ${slot}: everything up to slot ${cleared} is cleared, and other replicas know it.`,
  },
  'leader.preempted': { title: 'Preempted', sentence: preempted },
  'leader.noteHigher': {
    title: 'Note a higher ballot',
    sentence: ({ higher, next }, me) =>
      phrase`${me}’s leader hears of ${formatBallot(higher)}, higher still: its next ballot will be ${formatBallot(next)}.`,
  },
  'leader.ping': {
    title: 'Ping the other leader',
    sentence: ({ to, misses }, me) =>
      misses > 0
        ? phrase`${me}’s leader has no answer from ${formatServer(to)} and pings it once more.`
        : phrase`${me}’s leader pings ${formatServer(to)}, which preempted it: as long as that one lives, it stays passive.`,
  },
  'leader.pong': {
    title: 'Answer a ping',
    sentence: ({ from }, me) => phrase`${me}’s leader answers ${formatServer(from)}: it is alive.`,
  },
  'leader.hearPong': {
    title: 'Hear an answer',
    sentence: ({ from, ballot: reportedBallot, preemptedBy }, me) =>
      compareBallots(reportedBallot, preemptedBy) < 0
        ? phrase`${me}’s leader hears from ${formatServer(from)}, but only of ${formatBallot(reportedBallot)}, which is lower than what it waits for.`
        : phrase`${me}’s leader hears from ${formatServer(from)} that ${formatBallot(reportedBallot)} is in use: it stays passive.`,
  },

  'scout.begin': {
    title: 'Scout',
    sentence: ({ ballot, to }, me) =>
      phrase`${me}’s scout for ${formatBallot(ballot)} asks ${formatServers(to)} to follow that ballot.`,
  },
  'scout.askAgain': {
    title: 'Scout asks again',
    sentence: ({ ballot, to }, me) =>
      phrase`${me}’s scout for ${formatBallot(ballot)} has no answer from ${formatServers(to)} and asks again.`,
  },
  'scout.count': {
    title: 'Count a promise',
    sentence: (because, me) =>
      phrase`${me}’s scout counts ${formatPossessive(because.from, me)} promise of ${formatBallot(because.ballot)}: ${formatTally(because)}.`,
  },
  'scout.adopted': {
    title: 'Adopted',
    sentence: (because, me) =>
      phrase`${me}’s scout returns: ${formatBallot(because.ballot)} is adopted, ${describeQuorum(because)} promised. It brings ${reports(because.pvalues)}.`,
  },
  'scout.preempted': {
    title: 'Scout preempted',
    sentence: ({ from, ballot, higher }, me) =>
      phrase`${me}’s scout for ${formatBallot(ballot)} gives up: ${formatServer(from)} has promised ${formatBallot(higher)}, which is higher.`,
  },
  'scout.stop': {
    title: 'Scout stops',
    sentence: ({ ballot, since }, me) =>
      phrase`${me}’s scout for ${formatBallot(ballot)} stops: the configuration that began at slot ${since} has ended, and all its slots are decided.`,
  },
  'scout.late': {
    title: 'Late promise',
    sentence: ({ from, ballot }, me) =>
      phrase`${me} has no use for ${formatPossessive(from, me)} P1B for ${formatBallot(ballot)}: no scout waits for it any more.`,
  },

  'commander.begin': {
    title: 'Command a slot',
    sentence: ({ slot, value, ballot, to }, me) =>
      phrase`${me}’s commander of slot ${slot} asks ${formatServers(to)} to accept ${formatValue(value)} at ${formatBallot(ballot)}.`,
  },
  'commander.askAgain': {
    title: 'Commander asks again',
    sentence: ({ slot, to }, me) =>
      phrase`${me}’s commander of slot ${slot} has no vote from ${formatServers(to)} and asks again.`,
  },
  'commander.count': {
    title: 'Count a vote',
    sentence: (because, me) =>
      phrase`${me}’s commander of slot ${because.slot} counts that ${who(because.from, me)} accepted at ${formatBallot(because.ballot)}: ${formatTally(because)}.`,
  },
  'commander.decide': {
    title: 'Decide',
    sentence: (because, me) =>
      phrase`${me}’s commander of slot ${because.slot} is done: ${describeQuorum(because)} accepted ${formatValue(because.value)} at ${formatBallot(because.ballot)}. It is decided, and every replica is told.`,
  },
  'commander.preempted': {
    title: 'Commander preempted',
    sentence: ({ from, slot, ballot, higher }, me) =>
      phrase`${me}’s commander of slot ${slot} gives up ${formatBallot(ballot)}: ${formatServer(from)} has promised ${formatBallot(higher)}, which is higher.`,
  },
  'commander.sendP1A': {
    title: 'Send the P1A again',
    sentence: ({ to, ballot, promised }, me) =>
      phrase`${me}’s commander sends ${formatServer(to)} the P1A of ${formatBallot(ballot)}: ${formatServer(to)} could not accept, for it followed ${promised ? phrase`only ${formatBallot(promised)}` : 'no ballot'}.`,
  },
  'commander.stop': {
    title: 'Commander stops',
    sentence: ({ slot }, me) =>
      phrase`${me}’s commander of slot ${slot} stops: that slot is already decided.`,
  },
  'commander.late': {
    title: 'Late vote',
    sentence: ({ from, ballot, slot }, me) =>
      phrase`${me} has no use for ${formatPossessive(from, me)} P2B for slot ${slot} at ${formatBallot(ballot)}: no commander waits for it any more.`,
  },

  'acceptor.followBallot': { title: 'Adopt a ballot', sentence: followBallot },
  'acceptor.followStill': {
    title: 'Promise again',
    sentence: ({ from, ballot }, me) =>
      phrase`${me}’s acceptor tells ${formatServer(from)} once more that it follows ${formatBallot(ballot)}.`,
  },
  'acceptor.refuseBallot': {
    title: 'Refuse a ballot',
    sentence: ({ ballot, promised }, me) =>
      phrase`${me}’s acceptor refuses ${formatBallot(ballot)}: it already follows ${formatBallot(promised)}, which is higher.`,
  },
  'acceptor.acceptPvalue': { title: 'Accept', sentence: acceptPvalue },
  'acceptor.refusePvalue': { title: 'Refuse to accept', sentence: refusePvalue },
  'acceptor.passOverCleared': {
    title: 'P2A for a cleared slot',
    sentence: ({ slot, cleared }, me) =>
      phrase`${me}’s acceptor ignores a P2A for slot ${slot}: everything up to slot ${cleared} is cleared.`,
  },
  'acceptor.refuseCleared': {
    title: 'Refuse a garbage-collected slot',
    sentence: ({ slot, cleared }, me) =>
      phrase`${me}’s acceptor refuses a P2A for slot ${slot}: everything up to slot ${cleared} is decided and garbage-collected.`,
  },
  'acceptor.clearLog': {
    title: 'Clear',
    sentence: ({ first, last }, me) =>
      phrase`${me} clears what was proposed and accepted in ${formatSlotRange(first, last)}: enough replicas have applied that much to teach the others.`,
  },

  'lease.ask': {
    title: 'Ask for the lease',
    sentence: ({ to, isHeld }, me) =>
      phrase`${me}’s replica asks ${formatServers(to)} ${isHeld ? 'to prolong its lease' : 'for the lease'}.`,
  },
  'lease.count': {
    title: 'Hear about the lease',
    sentence: ({ from, granted }, me) =>
      phrase`${me}’s replica hears that ${who(from, me)} ${granted ? 'grants it the lease' : 'has granted the lease to another'}.`,
  },
  'lease.hold': {
    title: 'Hold the lease',
    sentence: (_, me) =>
      phrase`${me}’s replica holds the lease: a majority granted it. It deals with clients now.`,
  },
  'lease.prolong': {
    title: 'Prolong the lease',
    sentence: ({ upTo }, me) =>
      upTo !== null && upTo > 0
        ? phrase`${me}’s replica holds the lease longer, and answers no read by itself before it has applied slot ${upTo}.`
        : phrase`${me}’s replica holds the lease longer.`,
  },
  'lease.lapse': {
    title: 'Lose the lease',
    sentence: (_, me) => phrase`${me}’s replica gives up its lease: by its own clock it is over.`,
  },
  'lease.move': {
    title: 'Move the lease',
    sentence: ({ since, acceptors, length }, me) =>
      phrase`${me}’s replica needs its lease from ${formatServers(acceptors)} now, in the configuration that begins at slot ${since}. It waits at least ${length} ms before it asks, so that no replica still reads under the old lease.`,
  },
  'lease.tooShort': {
    title: 'Lease too short',
    sentence: ({ from, length }, me) =>
      phrase`${me}’s replica gets ${formatPossessive(from, me)} answer only after the ${length} ms lease that it asked for would have ended. If every round trip takes this long, the lease is too short for the network and no client is served: shorten the delay, or raise timers.lease.`,
  },
  'lease.grant': {
    title: 'Grant the lease',
    sentence: ({ from }, me) =>
      phrase`${me} grants the lease to ${formatPossessive(from, me)} replica.`,
  },
  'lease.refuse': {
    title: 'Refuse the lease',
    sentence: ({ from, holder }, me) =>
      phrase`${me} refuses ${formatPossessive(from, me)} replica the lease: it has granted it to ${formatServer(holder) === me ? 'its own' : formatServer(holder)}.`,
  },
  'lease.expire': {
    title: 'Lease over',
    sentence: ({ holder }, me) =>
      phrase`${me} may grant the lease anew: ${formatPossessive(holder, me)} is over by ${me}’s clock.`,
  },
};

// ---- helpers ----

/** "2 acceptors, a majority,". Also handles a buggy role that settles for fewer. */
function describeQuorum({ count, majority }: Tally): string {
  const acceptors = `${count} acceptor${count > 1 ? 's' : ''}`;
  return count >= majority
    ? `${acceptors}, a majority,`
    : `${acceptors}, which it takes for enough,`;
}

const who = (from: Address, me: string) =>
  formatServer(from) === me ? 'its own acceptor' : formatServer(from);

function requests(waiting: number): string {
  return waiting === 1 ? 'one request' : `${waiting} requests`;
}

function reports(pvalues: number): string {
  if (pvalues === 0) return 'nothing accepted';
  return `what is accepted in ${pvalues} slot${pvalues > 1 ? 's' : ''}`;
}

const leaders = (list: readonly Address[]) =>
  `${list.length > 1 ? 'the leaders' : 'leader'} ${formatServers(list)}`;
