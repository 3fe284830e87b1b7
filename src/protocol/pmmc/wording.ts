import type { Because } from '../../base/actor';
import type { Json } from '../../base/json';
import { compareBallots } from '../ballot';
import { type Said, say } from '../saying';
import {
  at,
  ballot,
  count,
  listed,
  type RuleWording,
  range as rangeOf,
  server,
  tally,
  text,
  vote,
  whose,
} from '../sentences';

/**
 * Every English sentence about the rules of PMMC, and the only place to translate them. A role is spoken of by its server:
 * "S1’s scout".
 */

/** The rules that an `explain` of this protocol can name. */
export type PmmcRuleId =
  | 'replica.request'
  | 'replica.ignoreRequest'
  | 'replica.leaveRequest'
  | 'replica.proposeSlot'
  | 'replica.windowFull'
  | 'replica.learn'
  | 'replica.ignoreDecision'
  | 'replica.hole'
  | 'replica.perform'
  | 'replica.reconfigure'
  | 'replica.putBack'
  | 'replica.askAgain'
  | 'replica.readLocally'
  | 'replica.report'
  | 'replica.teach'
  | 'leader.sendScouts'
  | 'leader.active'
  | 'leader.ignoreAdopted'
  | 'leader.respect'
  | 'leader.note'
  | 'leader.answerDecided'
  | 'leader.passOverCleared'
  | 'leader.preempted'
  | 'leader.noteHigher'
  | 'leader.ping'
  | 'leader.pong'
  | 'leader.hearPong'
  | 'scout.begin'
  | 'scout.askAgain'
  | 'scout.count'
  | 'scout.adopted'
  | 'scout.preempted'
  | 'scout.stop'
  | 'scout.late'
  | 'commander.begin'
  | 'commander.askAgain'
  | 'commander.count'
  | 'commander.decide'
  | 'commander.preempted'
  | 'commander.sendP1A'
  | 'commander.stop'
  | 'commander.late'
  | 'acceptor.followBallot'
  | 'acceptor.followStill'
  | 'acceptor.refuseBallot'
  | 'acceptor.acceptPvalue'
  | 'acceptor.refusePvalue'
  | 'acceptor.passOverCleared'
  | 'acceptor.refuseCleared'
  | 'acceptor.clearLog'
  | 'lease.ask'
  | 'lease.count'
  | 'lease.hold'
  | 'lease.prolong'
  | 'lease.lapse'
  | 'lease.move'
  | 'lease.tooShort'
  | 'lease.grant'
  | 'lease.refuse'
  | 'lease.expire';

export const PMMC_RULES: Readonly<Record<PmmcRuleId, RuleWording>> = {
  'replica.request': {
    title: 'Take a request',
    sentence: ({ value }, me) => say`${me}’s replica takes the request for ${text(value)}.`,
  },
  'replica.ignoreRequest': {
    title: 'Known request',
    sentence: ({ value, slot }, me) =>
      count(slot) > 0
        ? say`${me}’s replica ignores the request for ${text(value)}: it is decided in slot ${count(slot)}.`
        : say`${me}’s replica ignores the request for ${text(value)}: it has it in hand already.`,
  },
  'replica.leaveRequest': {
    title: 'Leave a request to others',
    sentence: (_, me) =>
      say`${me} leaves a request to others: only a replica that holds the lease deals with clients.`,
  },
  'replica.proposeSlot': {
    title: 'Propose for a slot',
    sentence: ({ slot, value, to }, me) =>
      say`${me}’s replica proposes ${text(value)} for slot ${count(slot)}, its next free one, to ${leaders(to)}.`,
  },
  'replica.windowFull': {
    title: 'Window full',
    sentence: ({ slotOut, window, waiting }, me) =>
      say`${me}’s replica keeps ${requests(waiting)} waiting: it may propose up to slot ${count(slotOut) + count(window) - 1}, the window, until slot ${count(slotOut)} is applied.`,
  },
  'replica.learn': {
    title: 'Learn a decision',
    sentence: ({ from, slot, value }, me) =>
      say`${me}’s replica knows that ${text(value)} is decided in slot ${count(slot)}${server(from) === me ? '' : say`: ${server(from)} tells it so`}.`,
  },
  'replica.ignoreDecision': {
    title: 'Known decision',
    sentence: ({ slot }, me) =>
      say`${me}’s replica hears again what is decided in slot ${count(slot)}.`,
  },
  'replica.hole': {
    title: 'Wait for an earlier slot',
    sentence: ({ hole, last }, me) =>
      say`${me}’s replica must not apply slot ${count(last)} yet: it does not know what is decided in slot ${count(hole)}.`,
  },
  'replica.perform': {
    title: 'Perform',
    sentence: ({ slot, value }, me) =>
      say`${me}’s replica applies slot ${count(slot)}, ${text(value)}: every earlier slot is applied.`,
  },
  'replica.reconfigure': {
    title: 'Reconfigure',
    sentence: ({ slot, since, acceptors }, me) =>
      say`${me}’s replica finds a new configuration in slot ${count(slot)}: from slot ${count(since)} on, ${servers(acceptors)} ${Array.isArray(acceptors) && acceptors.length === 1 ? 'votes' : 'vote'}.`,
  },
  'replica.putBack': {
    title: 'Lose a slot',
    sentence: ({ slot, value, decided }, me) =>
      say`${me}’s replica wanted ${text(value)} in slot ${count(slot)}, where ${decided === value ? 'another replica’s ' : ''}${text(decided)} is decided: ${text(value)} needs another slot.`,
  },
  'replica.askAgain': {
    title: 'Propose again',
    sentence: ({ slot, value }, me) =>
      say`${me}’s replica has waited too long for slot ${count(slot)} and proposes ${text(value)} there: whoever knows the decision will tell.`,
  },
  'replica.readLocally': {
    title: 'Answer a read',
    sentence: (_, me) =>
      say`${me}’s replica answers a read by itself: it holds the lease, and has applied all that was accepted when it asked.`,
  },
  'replica.report': {
    title: 'Tell how far it is',
    sentence: ({ slotOut }, me) =>
      say`${me}’s replica tells everyone that slot ${count(slotOut)} is the next one it will apply.`,
  },
  'replica.teach': {
    title: 'Teach another replica',
    sentence: ({ to, first, last, highest }, me) =>
      say`${me}’s replica tells ${server(to)}, which ${highest ? 'reports less than it once did' : 'has reported no progress'}, what is decided in ${range(first, last)}.`,
  },

  'leader.sendScouts': { title: 'Send out a scout', sentence: sendScouts },
  'leader.active': {
    title: 'Become active',
    sentence: ({ ballot: mine }, me) =>
      say`${me}’s leader is active: its scout came back, a majority of the acceptors has promised ${at(mine)}.`,
  },
  'leader.ignoreAdopted': {
    title: 'Adopted already',
    sentence: ({ ballot: mine }, me) =>
      say`${me}’s leader ignores a second report that ${at(mine)} is adopted: within one ballot it must not change what it proposes.`,
  },
  'leader.respect': {
    title: 'Respect what was accepted',
    sentence: ({ slot, value, reported, own }, me) => {
      const instead =
        typeof own === 'string' && own !== value ? say`, not ${text(own)} as it wished` : '';
      return say`${me}’s leader must ask for ${text(value)} in slot ${count(slot)}${instead}: somebody accepted it at ${at(reported)}, and it may be chosen.`;
    },
  },
  'leader.note': { title: 'Note a proposal', sentence: noteProposal },
  'leader.answerDecided': {
    title: 'Answer with the decision',
    sentence: ({ from, slot, value }, me) =>
      say`${me}’s leader tells ${whose(from, me)} replica that slot ${count(slot)} is decided: ${text(value)}.`,
  },
  'leader.passOverCleared': {
    title: 'Proposal for a cleared slot',
    sentence: ({ from, slot, cleared }, me) =>
      say`${me}’s leader ignores ${whose(from, me)} proposal for slot ${count(slot)}: everything up to slot ${count(cleared)} is cleared, and other replicas know it.`,
  },
  'leader.preempted': { title: 'Preempted', sentence: preempted },
  'leader.noteHigher': {
    title: 'Note a higher ballot',
    sentence: ({ higher, next }, me) =>
      say`${me}’s leader hears of ${at(higher)}, higher still: its next ballot will be ${at(next)}.`,
  },
  'leader.ping': {
    title: 'Ping the other leader',
    sentence: ({ to, misses }, me) =>
      count(misses) > 0
        ? say`${me}’s leader has no answer from ${server(to)} and pings it once more.`
        : say`${me}’s leader pings ${server(to)}, which preempted it: as long as that one lives, it stays passive.`,
  },
  'leader.pong': {
    title: 'Answer a ping',
    sentence: ({ from }, me) => say`${me}’s leader answers ${server(from)}: it is alive.`,
  },
  'leader.hearPong': {
    title: 'Hear an answer',
    sentence: ({ from, ballot: told, preemptedBy }, me) =>
      compareBallots(ballot(told), ballot(preemptedBy)) < 0
        ? say`${me}’s leader hears from ${server(from)}, but only of ${at(told)}, which is lower than what it waits for.`
        : say`${me}’s leader hears from ${server(from)} that ${at(told)} is in use: it stays passive.`,
  },

  'scout.begin': {
    title: 'Scout',
    sentence: ({ ballot: mine, to }, me) =>
      say`${me}’s scout for ${at(mine)} asks ${servers(to)} to follow that ballot.`,
  },
  'scout.askAgain': {
    title: 'Scout asks again',
    sentence: ({ ballot: mine, to }, me) =>
      say`${me}’s scout for ${at(mine)} has no answer from ${servers(to)} and asks again.`,
  },
  'scout.count': {
    title: 'Count a promise',
    sentence: (because, me) =>
      say`${me}’s scout counts ${whose(because.from, me)} promise of ${at(because.ballot)}: ${tally(because)}.`,
  },
  'scout.adopted': {
    title: 'Adopted',
    sentence: (because, me) =>
      say`${me}’s scout returns: ${at(because.ballot)} is adopted, ${enough(because)} promised. It brings ${reports(because.pvalues)}.`,
  },
  'scout.preempted': {
    title: 'Scout preempted',
    sentence: ({ from, ballot: mine, higher }, me) =>
      say`${me}’s scout for ${at(mine)} gives up: ${server(from)} has promised ${at(higher)}, which is higher.`,
  },
  'scout.stop': {
    title: 'Scout stops',
    sentence: ({ ballot: mine, since }, me) =>
      say`${me}’s scout for ${at(mine)} stops: the configuration that began at slot ${count(since)} has ended, and all its slots are decided.`,
  },
  'scout.late': {
    title: 'Late promise',
    sentence: ({ from, ballot: mine }, me) =>
      say`${me} has no use for ${whose(from, me)} P1B for ${at(mine)}: no scout waits for it any more.`,
  },

  'commander.begin': {
    title: 'Command a slot',
    sentence: ({ slot, value, ballot: mine, to }, me) =>
      say`${me}’s commander of slot ${count(slot)} asks ${servers(to)} to accept ${text(value)} at ${at(mine)}.`,
  },
  'commander.askAgain': {
    title: 'Commander asks again',
    sentence: ({ slot, to }, me) =>
      say`${me}’s commander of slot ${count(slot)} has no vote from ${servers(to)} and asks again.`,
  },
  'commander.count': {
    title: 'Count a vote',
    sentence: (because, me) =>
      say`${me}’s commander of slot ${count(because.slot)} counts that ${who(because.from, me)} accepted at ${at(because.ballot)}: ${tally(because)}.`,
  },
  'commander.decide': {
    title: 'Decide',
    sentence: (because, me) =>
      say`${me}’s commander of slot ${count(because.slot)} is done: ${enough(because)} accepted ${text(because.value)} at ${at(because.ballot)}. It is decided, and every replica is told.`,
  },
  'commander.preempted': {
    title: 'Commander preempted',
    sentence: ({ from, slot, ballot: mine, higher }, me) =>
      say`${me}’s commander of slot ${count(slot)} gives up ${at(mine)}: ${server(from)} has promised ${at(higher)}, which is higher.`,
  },
  'commander.sendP1A': {
    title: 'Send the P1A again',
    sentence: ({ to, ballot: mine, promised }, me) =>
      say`${me}’s commander sends ${server(to)} the P1A of ${at(mine)}: ${server(to)} could not accept, for it followed ${ballot(promised) ? say`only ${at(promised)}` : 'no ballot'}.`,
  },
  'commander.stop': {
    title: 'Commander stops',
    sentence: ({ slot }, me) =>
      say`${me}’s commander of slot ${count(slot)} stops: that slot is already decided.`,
  },
  'commander.late': {
    title: 'Late vote',
    sentence: ({ from, ballot: mine, slot }, me) =>
      say`${me} has no use for ${whose(from, me)} P2B for slot ${count(slot)} at ${at(mine)}: no commander waits for it any more.`,
  },

  'acceptor.followBallot': { title: 'Adopt a ballot', sentence: followBallot },
  'acceptor.followStill': {
    title: 'Promise again',
    sentence: ({ from, ballot: asked }, me) =>
      say`${me}’s acceptor tells ${server(from)} once more that it follows ${at(asked)}.`,
  },
  'acceptor.refuseBallot': {
    title: 'Refuse a ballot',
    sentence: ({ ballot: asked, promised }, me) =>
      say`${me}’s acceptor refuses ${at(asked)}: it already follows ${at(promised)}, which is higher.`,
  },
  'acceptor.acceptPvalue': { title: 'Accept', sentence: acceptPvalue },
  'acceptor.refusePvalue': { title: 'Refuse to accept', sentence: refusePvalue },
  'acceptor.passOverCleared': {
    title: 'P2A for a cleared slot',
    sentence: ({ slot, cleared }, me) =>
      say`${me}’s acceptor ignores a P2A for slot ${count(slot)}: everything up to slot ${count(cleared)} is cleared.`,
  },
  'acceptor.refuseCleared': {
    title: 'Refuse a garbage-collected slot',
    sentence: ({ slot, cleared }, me) =>
      say`${me}’s acceptor refuses a P2A for slot ${count(slot)}: everything up to slot ${count(cleared)} is decided and garbage-collected.`,
  },
  'acceptor.clearLog': {
    title: 'Clear',
    sentence: ({ first, last }, me) =>
      say`${me} clears what was proposed and accepted in ${range(first, last)}: enough replicas have applied that much to teach the others.`,
  },

  'lease.ask': {
    title: 'Ask for the lease',
    sentence: ({ to, isHeld }, me) =>
      say`${me}’s replica asks ${servers(to)} ${isHeld === true ? 'to prolong its lease' : 'for the lease'}.`,
  },
  'lease.count': {
    title: 'Hear about the lease',
    sentence: ({ from, granted }, me) =>
      say`${me}’s replica hears that ${who(from, me)} ${granted === true ? 'grants it the lease' : 'has granted the lease to another'}.`,
  },
  'lease.hold': {
    title: 'Hold the lease',
    sentence: (_, me) =>
      say`${me}’s replica holds the lease: a majority granted it. It deals with clients now.`,
  },
  'lease.prolong': {
    title: 'Prolong the lease',
    sentence: ({ upTo }, me) =>
      count(upTo) > 0
        ? say`${me}’s replica holds the lease longer, and answers no read by itself before it has applied slot ${count(upTo)}.`
        : say`${me}’s replica holds the lease longer.`,
  },
  'lease.lapse': {
    title: 'Lose the lease',
    sentence: (_, me) => say`${me}’s replica gives up its lease: by its own clock it is over.`,
  },
  'lease.move': {
    title: 'Move the lease',
    sentence: ({ since, acceptors, length }, me) =>
      say`${me}’s replica needs its lease from ${servers(acceptors)} now, in the configuration that begins at slot ${count(since)}. It waits at least ${count(length)} ms before it asks, so that no replica still reads under the old lease.`,
  },
  'lease.tooShort': {
    title: 'Lease too short',
    sentence: ({ from, length }, me) =>
      say`${me}’s replica gets ${whose(from, me)} answer only after the ${count(length)} ms lease that it asked for would have ended. If every round trip takes this long, the lease is too short for the network and no client is served: shorten the delay, or raise timers.lease.`,
  },
  'lease.grant': {
    title: 'Grant the lease',
    sentence: ({ from }, me) => say`${me} grants the lease to ${whose(from, me)} replica.`,
  },
  'lease.refuse': {
    title: 'Refuse the lease',
    sentence: ({ from, holder }, me) =>
      say`${me} refuses ${whose(from, me)} replica the lease: it has granted it to ${server(holder) === me ? 'its own' : server(holder)}.`,
  },
  'lease.expire': {
    title: 'Lease over',
    sentence: ({ holder }, me) =>
      say`${me} may grant the lease anew: ${whose(holder, me)} is over by ${me}’s clock.`,
  },
};

// ---- sentences that tell several cases apart ------------------------------------------------------------------------

function sendScouts({ ballot: mine, preemptedBy }: Because, me: string): Said {
  const why = ballot(preemptedBy) ? say`, above ${at(preemptedBy)}, which preempted it` : '';
  return say`${me}’s leader sends out a scout for ${at(mine)}${why}.`;
}

function noteProposal({ from, slot, value, kept }: Because, me: string): Said {
  const what = say`${me}’s leader hears that ${whose(from, me)} replica wants ${text(value)} in slot ${count(slot)}`;
  return kept === value
    ? say`${what}, and notes it.`
    : say`${what}, and stays with ${text(kept)}, which it has there already.`;
}

function preempted({ ballot: mine, higher, next, policy }: Because, me: string): Said {
  const what = say`${me}’s leader is preempted: ${at(higher)} is above its ${at(mine)}`;
  const plans: Record<string, Said> = {
    retry: say`It tries ${at(next)} at once.`,
    backoff: say`It pauses, and then tries ${at(next)}.`,
    wait: say`It stays passive as long as ${server(ballot(higher)?.server)} answers its pings.`,
  };
  const plan = plans[text(policy)];
  return plan ? say`${what}. ${plan}` : say`${what}.`;
}

function followBallot({ ballot: asked, before, pvalues }: Because, me: string): Said {
  const why = ballot(before)
    ? say`above ${at(before)}, which it followed`
    : 'it knows of no earlier ballot';
  return say`${me}’s acceptor follows ${at(asked)} from now on, in every slot: ${why}. It reports ${reports(pvalues)}.`;
}

function acceptPvalue({ ballot: asked, slot, value, before }: Because, me: string): Said {
  const earlier = vote(before);
  const what = say`${me}’s acceptor accepts ${text(value)} in slot ${count(slot)} at ${at(asked)}`;
  if (!earlier) return say`${what}: that is the ballot it follows.`;
  if (compareBallots(earlier.ballot, ballot(asked)) === 0)
    return say`${what} once more: nothing changes.`;
  const instead = earlier.value === value ? 'as it did at' : say`after ${text(earlier.value)} at`;
  return say`${what}, ${instead} ${at(earlier.ballot as Json)}.`;
}

function refusePvalue({ ballot: asked, slot, promised }: Because, me: string): Said {
  const what = say`${me}’s acceptor does not accept slot ${count(slot)} at ${at(asked)}`;
  if (compareBallots(ballot(promised), ballot(asked)) > 0)
    return say`${what}: it follows ${at(promised)}, which is higher.`;
  return say`${what}: it has not adopted that ballot, and follows ${ballot(promised) ? at(promised) : 'none'}.`;
}

// ---- parts of sentences ---------------------------------------------------------------------------------------------

/** "2 of 3 acceptors"; also true of one that is content with fewer than a majority. */
function enough({ count: known, majority }: Because): string {
  const counted = count(known);
  const acceptors = `${counted} acceptor${counted > 1 ? 's' : ''}`;
  return counted >= count(majority)
    ? `${acceptors}, a majority,`
    : `${acceptors}, which it takes for enough,`;
}

const range = (first: Json | undefined, last: Json | undefined) =>
  rangeOf(count(first), count(last));

const who = (from: Json | undefined, me: string) =>
  server(from) === me ? 'its own acceptor' : server(from);

function requests(waiting: Json | undefined): string {
  return count(waiting) === 1 ? 'one request' : `${count(waiting)} requests`;
}

function reports(pvalues: Json | undefined): string {
  if (count(pvalues) === 0) return 'nothing accepted';
  return `what is accepted in ${count(pvalues)} slot${count(pvalues) > 1 ? 's' : ''}`;
}

const servers = (list: Json | undefined) =>
  Array.isArray(list) ? listed(list.map(server)) : 'others';

const leaders = (list: Json | undefined) =>
  Array.isArray(list) && list.length > 1
    ? `the leaders ${servers(list)}`
    : `leader ${servers(list)}`;
