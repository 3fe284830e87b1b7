import type { Json } from '../../lib/json';
import { compareBallots } from '../../paxos/ballot';
import { type PhraseOrString, say } from '../../paxos/phrase';
import {
  ballotText,
  formatList,
  formatPossessive,
  formatTally,
  type RuleDescription,
  formatSlotRange as rangeOf,
  readBallot,
  readNumber,
  readVote,
  serverText,
  valueText,
} from '../../paxos/ruleText';
import type { RuleFacts } from '../../sim/actor';

/** All English descriptions of PMMC rules. Roles are named by their server, as in "S1’s scout". */

/** The rule ids this protocol passes to `explain`. */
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

export const PMMC_RULE_DESCRIPTIONS: Readonly<Record<PmmcRuleId, RuleDescription>> = {
  'replica.request': {
    title: 'Take a request',
    sentence: ({ value }, me) => say`${me}’s replica takes the request for ${valueText(value)}.`,
  },
  'replica.ignoreRequest': {
    title: 'Known request',
    sentence: ({ value, slot }, me) =>
      readNumber(slot) > 0
        ? say`${me}’s replica ignores the request for ${valueText(value)}: it is decided in slot ${readNumber(slot)}.`
        : say`${me}’s replica ignores the request for ${valueText(value)}: it has it in hand already.`,
  },
  'replica.leaveRequest': {
    title: 'Leave a request to others',
    sentence: (_, me) =>
      say`${me} leaves a request to others: only a replica that holds the lease deals with clients.`,
  },
  'replica.proposeSlot': {
    title: 'Propose for a slot',
    sentence: ({ slot, value, to }, me) =>
      say`${me}’s replica proposes ${valueText(value)} for slot ${readNumber(slot)}, its next free one, to ${leaders(to)}.`,
  },
  'replica.windowFull': {
    title: 'Window full',
    sentence: ({ slotOut, window, waiting }, me) =>
      say`${me}’s replica keeps ${requests(waiting)} waiting: it may propose up to slot ${readNumber(slotOut) + readNumber(window) - 1}, the window, until slot ${readNumber(slotOut)} is applied.`,
  },
  'replica.learn': {
    title: 'Learn a decision',
    sentence: ({ from, slot, value }, me) =>
      say`${me}’s replica knows that ${valueText(value)} is decided in slot ${readNumber(slot)}${serverText(from) === me ? '' : say`: ${serverText(from)} tells it so`}.`,
  },
  'replica.ignoreDecision': {
    title: 'Known decision',
    sentence: ({ slot }, me) =>
      say`${me}’s replica hears again what is decided in slot ${readNumber(slot)}.`,
  },
  'replica.hole': {
    title: 'Wait for an earlier slot',
    sentence: ({ hole, last }, me) =>
      say`${me}’s replica must not apply slot ${readNumber(last)} yet: it does not know what is decided in slot ${readNumber(hole)}.`,
  },
  'replica.perform': {
    title: 'Perform',
    sentence: ({ slot, value }, me) =>
      say`${me}’s replica applies slot ${readNumber(slot)}, ${valueText(value)}: every earlier slot is applied.`,
  },
  'replica.reconfigure': {
    title: 'Reconfigure',
    sentence: ({ slot, since, acceptors }, me) =>
      say`${me}’s replica finds a new configuration in slot ${readNumber(slot)}: from slot ${readNumber(since)} on, ${servers(acceptors)} ${Array.isArray(acceptors) && acceptors.length === 1 ? 'votes' : 'vote'}.`,
  },
  'replica.putBack': {
    title: 'Lose a slot',
    sentence: ({ slot, value, decided }, me) =>
      say`${me}’s replica wanted ${valueText(value)} in slot ${readNumber(slot)}, where ${decided === value ? 'another replica’s ' : ''}${valueText(decided)} is decided: ${valueText(value)} needs another slot.`,
  },
  'replica.askAgain': {
    title: 'Propose again',
    sentence: ({ slot, value }, me) =>
      say`${me}’s replica has waited too long for slot ${readNumber(slot)} and proposes ${valueText(value)} there: whoever knows the decision will tell.`,
  },
  'replica.readLocally': {
    title: 'Answer a read',
    sentence: (_, me) =>
      say`${me}’s replica answers a read by itself: it holds the lease, and has applied all that was accepted when it asked.`,
  },
  'replica.report': {
    title: 'Tell how far it is',
    sentence: ({ slotOut }, me) =>
      say`${me}’s replica tells everyone that slot ${readNumber(slotOut)} is the next one it will apply.`,
  },
  'replica.teach': {
    title: 'Teach another replica',
    sentence: ({ to, first, last, highest }, me) =>
      say`${me}’s replica tells ${serverText(to)}, which ${highest ? 'reports less than it once did' : 'has reported no progress'}, what is decided in ${range(first, last)}.`,
  },

  'leader.sendScouts': { title: 'Send out a scout', sentence: sendScouts },
  'leader.active': {
    title: 'Become active',
    sentence: ({ ballot: mine }, me) =>
      say`${me}’s leader is active: its scout came back, a majority of the acceptors has promised ${ballotText(mine)}.`,
  },
  'leader.ignoreAdopted': {
    title: 'Adopted already',
    sentence: ({ ballot: mine }, me) =>
      say`${me}’s leader ignores a second report that ${ballotText(mine)} is adopted: within one ballot it must not change what it proposes.`,
  },
  'leader.respect': {
    title: 'Respect what was accepted',
    sentence: ({ slot, value, reported, own }, me) => {
      const instead =
        typeof own === 'string' && own !== value ? say`, not ${valueText(own)} as it wished` : '';
      return say`${me}’s leader must ask for ${valueText(value)} in slot ${readNumber(slot)}${instead}: somebody accepted it at ${ballotText(reported)}, and it may be chosen.`;
    },
  },
  'leader.note': { title: 'Note a proposal', sentence: noteProposal },
  'leader.answerDecided': {
    title: 'Answer with the decision',
    sentence: ({ from, slot, value }, me) =>
      say`${me}’s leader tells ${formatPossessive(from, me)} replica that slot ${readNumber(slot)} is decided: ${valueText(value)}.`,
  },
  'leader.passOverCleared': {
    title: 'Proposal for a cleared slot',
    sentence: ({ from, slot, cleared }, me) =>
      say`${me}’s leader ignores ${formatPossessive(from, me)} proposal for slot ${readNumber(slot)}: everything up to slot ${readNumber(cleared)} is cleared, and other replicas know it.`,
  },
  'leader.preempted': { title: 'Preempted', sentence: preempted },
  'leader.noteHigher': {
    title: 'Note a higher ballot',
    sentence: ({ higher, next }, me) =>
      say`${me}’s leader hears of ${ballotText(higher)}, higher still: its next ballot will be ${ballotText(next)}.`,
  },
  'leader.ping': {
    title: 'Ping the other leader',
    sentence: ({ to, misses }, me) =>
      readNumber(misses) > 0
        ? say`${me}’s leader has no answer from ${serverText(to)} and pings it once more.`
        : say`${me}’s leader pings ${serverText(to)}, which preempted it: as long as that one lives, it stays passive.`,
  },
  'leader.pong': {
    title: 'Answer a ping',
    sentence: ({ from }, me) => say`${me}’s leader answers ${serverText(from)}: it is alive.`,
  },
  'leader.hearPong': {
    title: 'Hear an answer',
    sentence: ({ from, ballot: reportedBallot, preemptedBy }, me) =>
      compareBallots(readBallot(reportedBallot), readBallot(preemptedBy)) < 0
        ? say`${me}’s leader hears from ${serverText(from)}, but only of ${ballotText(reportedBallot)}, which is lower than what it waits for.`
        : say`${me}’s leader hears from ${serverText(from)} that ${ballotText(reportedBallot)} is in use: it stays passive.`,
  },

  'scout.begin': {
    title: 'Scout',
    sentence: ({ ballot: mine, to }, me) =>
      say`${me}’s scout for ${ballotText(mine)} asks ${servers(to)} to follow that ballot.`,
  },
  'scout.askAgain': {
    title: 'Scout asks again',
    sentence: ({ ballot: mine, to }, me) =>
      say`${me}’s scout for ${ballotText(mine)} has no answer from ${servers(to)} and asks again.`,
  },
  'scout.count': {
    title: 'Count a promise',
    sentence: (because, me) =>
      say`${me}’s scout counts ${formatPossessive(because.from, me)} promise of ${ballotText(because.ballot)}: ${formatTally(because)}.`,
  },
  'scout.adopted': {
    title: 'Adopted',
    sentence: (because, me) =>
      say`${me}’s scout returns: ${ballotText(because.ballot)} is adopted, ${describeQuorum(because)} promised. It brings ${reports(because.pvalues)}.`,
  },
  'scout.preempted': {
    title: 'Scout preempted',
    sentence: ({ from, ballot: mine, higher }, me) =>
      say`${me}’s scout for ${ballotText(mine)} gives up: ${serverText(from)} has promised ${ballotText(higher)}, which is higher.`,
  },
  'scout.stop': {
    title: 'Scout stops',
    sentence: ({ ballot: mine, since }, me) =>
      say`${me}’s scout for ${ballotText(mine)} stops: the configuration that began at slot ${readNumber(since)} has ended, and all its slots are decided.`,
  },
  'scout.late': {
    title: 'Late promise',
    sentence: ({ from, ballot: mine }, me) =>
      say`${me} has no use for ${formatPossessive(from, me)} P1B for ${ballotText(mine)}: no scout waits for it any more.`,
  },

  'commander.begin': {
    title: 'Command a slot',
    sentence: ({ slot, value, ballot: mine, to }, me) =>
      say`${me}’s commander of slot ${readNumber(slot)} asks ${servers(to)} to accept ${valueText(value)} at ${ballotText(mine)}.`,
  },
  'commander.askAgain': {
    title: 'Commander asks again',
    sentence: ({ slot, to }, me) =>
      say`${me}’s commander of slot ${readNumber(slot)} has no vote from ${servers(to)} and asks again.`,
  },
  'commander.count': {
    title: 'Count a vote',
    sentence: (because, me) =>
      say`${me}’s commander of slot ${readNumber(because.slot)} counts that ${who(because.from, me)} accepted at ${ballotText(because.ballot)}: ${formatTally(because)}.`,
  },
  'commander.decide': {
    title: 'Decide',
    sentence: (because, me) =>
      say`${me}’s commander of slot ${readNumber(because.slot)} is done: ${describeQuorum(because)} accepted ${valueText(because.value)} at ${ballotText(because.ballot)}. It is decided, and every replica is told.`,
  },
  'commander.preempted': {
    title: 'Commander preempted',
    sentence: ({ from, slot, ballot: mine, higher }, me) =>
      say`${me}’s commander of slot ${readNumber(slot)} gives up ${ballotText(mine)}: ${serverText(from)} has promised ${ballotText(higher)}, which is higher.`,
  },
  'commander.sendP1A': {
    title: 'Send the P1A again',
    sentence: ({ to, ballot: mine, promised }, me) =>
      say`${me}’s commander sends ${serverText(to)} the P1A of ${ballotText(mine)}: ${serverText(to)} could not accept, for it followed ${readBallot(promised) ? say`only ${ballotText(promised)}` : 'no ballot'}.`,
  },
  'commander.stop': {
    title: 'Commander stops',
    sentence: ({ slot }, me) =>
      say`${me}’s commander of slot ${readNumber(slot)} stops: that slot is already decided.`,
  },
  'commander.late': {
    title: 'Late vote',
    sentence: ({ from, ballot: mine, slot }, me) =>
      say`${me} has no use for ${formatPossessive(from, me)} P2B for slot ${readNumber(slot)} at ${ballotText(mine)}: no commander waits for it any more.`,
  },

  'acceptor.followBallot': { title: 'Adopt a ballot', sentence: followBallot },
  'acceptor.followStill': {
    title: 'Promise again',
    sentence: ({ from, ballot: asked }, me) =>
      say`${me}’s acceptor tells ${serverText(from)} once more that it follows ${ballotText(asked)}.`,
  },
  'acceptor.refuseBallot': {
    title: 'Refuse a ballot',
    sentence: ({ ballot: asked, promised }, me) =>
      say`${me}’s acceptor refuses ${ballotText(asked)}: it already follows ${ballotText(promised)}, which is higher.`,
  },
  'acceptor.acceptPvalue': { title: 'Accept', sentence: acceptPvalue },
  'acceptor.refusePvalue': { title: 'Refuse to accept', sentence: refusePvalue },
  'acceptor.passOverCleared': {
    title: 'P2A for a cleared slot',
    sentence: ({ slot, cleared }, me) =>
      say`${me}’s acceptor ignores a P2A for slot ${readNumber(slot)}: everything up to slot ${readNumber(cleared)} is cleared.`,
  },
  'acceptor.refuseCleared': {
    title: 'Refuse a garbage-collected slot',
    sentence: ({ slot, cleared }, me) =>
      say`${me}’s acceptor refuses a P2A for slot ${readNumber(slot)}: everything up to slot ${readNumber(cleared)} is decided and garbage-collected.`,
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
      readNumber(upTo) > 0
        ? say`${me}’s replica holds the lease longer, and answers no read by itself before it has applied slot ${readNumber(upTo)}.`
        : say`${me}’s replica holds the lease longer.`,
  },
  'lease.lapse': {
    title: 'Lose the lease',
    sentence: (_, me) => say`${me}’s replica gives up its lease: by its own clock it is over.`,
  },
  'lease.move': {
    title: 'Move the lease',
    sentence: ({ since, acceptors, length }, me) =>
      say`${me}’s replica needs its lease from ${servers(acceptors)} now, in the configuration that begins at slot ${readNumber(since)}. It waits at least ${readNumber(length)} ms before it asks, so that no replica still reads under the old lease.`,
  },
  'lease.tooShort': {
    title: 'Lease too short',
    sentence: ({ from, length }, me) =>
      say`${me}’s replica gets ${formatPossessive(from, me)} answer only after the ${readNumber(length)} ms lease that it asked for would have ended. If every round trip takes this long, the lease is too short for the network and no client is served: shorten the delay, or raise timers.lease.`,
  },
  'lease.grant': {
    title: 'Grant the lease',
    sentence: ({ from }, me) =>
      say`${me} grants the lease to ${formatPossessive(from, me)} replica.`,
  },
  'lease.refuse': {
    title: 'Refuse the lease',
    sentence: ({ from, holder }, me) =>
      say`${me} refuses ${formatPossessive(from, me)} replica the lease: it has granted it to ${serverText(holder) === me ? 'its own' : serverText(holder)}.`,
  },
  'lease.expire': {
    title: 'Lease over',
    sentence: ({ holder }, me) =>
      say`${me} may grant the lease anew: ${formatPossessive(holder, me)} is over by ${me}’s clock.`,
  },
};

// ---- descriptions with several cases ----

function sendScouts({ ballot: mine, preemptedBy }: RuleFacts, me: string): PhraseOrString {
  const why = readBallot(preemptedBy)
    ? say`, above ${ballotText(preemptedBy)}, which preempted it`
    : '';
  return say`${me}’s leader sends out a scout for ${ballotText(mine)}${why}.`;
}

function noteProposal({ from, slot, value, kept }: RuleFacts, me: string): PhraseOrString {
  const what = say`${me}’s leader hears that ${formatPossessive(from, me)} replica wants ${valueText(value)} in slot ${readNumber(slot)}`;
  return kept === value
    ? say`${what}, and notes it.`
    : say`${what}, and stays with ${valueText(kept)}, which it has there already.`;
}

function preempted({ ballot: mine, higher, next, policy }: RuleFacts, me: string): PhraseOrString {
  const what = say`${me}’s leader is preempted: ${ballotText(higher)} is above its ${ballotText(mine)}`;
  const plans: Record<string, PhraseOrString> = {
    retry: say`It tries ${ballotText(next)} at once.`,
    backoff: say`It pauses, and then tries ${ballotText(next)}.`,
    wait: say`It stays passive as long as ${serverText(readBallot(higher)?.server)} answers its pings.`,
  };
  const plan = plans[valueText(policy)];
  return plan ? say`${what}. ${plan}` : say`${what}.`;
}

function followBallot({ ballot: asked, before, pvalues }: RuleFacts, me: string): PhraseOrString {
  const why = readBallot(before)
    ? say`above ${ballotText(before)}, which it followed`
    : 'it knows of no earlier ballot';
  return say`${me}’s acceptor follows ${ballotText(asked)} from now on, in every slot: ${why}. It reports ${reports(pvalues)}.`;
}

function acceptPvalue(
  { ballot: asked, slot, value, before }: RuleFacts,
  me: string,
): PhraseOrString {
  const earlier = readVote(before);
  const what = say`${me}’s acceptor accepts ${valueText(value)} in slot ${readNumber(slot)} at ${ballotText(asked)}`;
  if (!earlier) return say`${what}: that is the ballot it follows.`;
  if (compareBallots(earlier.ballot, readBallot(asked)) === 0)
    return say`${what} once more: nothing changes.`;
  const instead =
    earlier.value === value ? 'as it did at' : say`after ${valueText(earlier.value)} at`;
  return say`${what}, ${instead} ${ballotText(earlier.ballot as Json)}.`;
}

function refusePvalue({ ballot: asked, slot, promised }: RuleFacts, me: string): PhraseOrString {
  const what = say`${me}’s acceptor does not accept slot ${readNumber(slot)} at ${ballotText(asked)}`;
  if (compareBallots(readBallot(promised), readBallot(asked)) > 0)
    return say`${what}: it follows ${ballotText(promised)}, which is higher.`;
  return say`${what}: it has not adopted that ballot, and follows ${readBallot(promised) ? ballotText(promised) : 'none'}.`;
}

// ---- helpers ----

/** "2 acceptors, a majority,". Also handles a buggy role that settles for fewer. */
function describeQuorum({ count: known, majority }: RuleFacts): string {
  const counted = readNumber(known);
  const acceptors = `${counted} acceptor${counted > 1 ? 's' : ''}`;
  return counted >= readNumber(majority)
    ? `${acceptors}, a majority,`
    : `${acceptors}, which it takes for enough,`;
}

const range = (first: Json | undefined, last: Json | undefined) =>
  rangeOf(readNumber(first), readNumber(last));

const who = (from: Json | undefined, me: string) =>
  serverText(from) === me ? 'its own acceptor' : serverText(from);

function requests(waiting: Json | undefined): string {
  return readNumber(waiting) === 1 ? 'one request' : `${readNumber(waiting)} requests`;
}

function reports(pvalues: Json | undefined): string {
  if (readNumber(pvalues) === 0) return 'nothing accepted';
  return `what is accepted in ${readNumber(pvalues)} slot${readNumber(pvalues) > 1 ? 's' : ''}`;
}

const servers = (list: Json | undefined) =>
  Array.isArray(list) ? formatList(list.map(serverText)) : 'others';

const leaders = (list: Json | undefined) =>
  Array.isArray(list) && list.length > 1
    ? `the leaders ${servers(list)}`
    : `leader ${servers(list)}`;
