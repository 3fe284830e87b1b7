import type { Because } from '../../base/actor';
import type { Json } from '../../base/json';
import { compareBallots } from '../ballot';
import { type Said, say } from '../saying';
import {
  at,
  ballot,
  count,
  listed,
  majority,
  type RuleWording,
  range as rangeOf,
  server,
  tally,
  text,
  vote,
  whose,
} from '../sentences';

/**
 * Every English sentence about the rules of Multi-Paxos, and the only place to translate them. Strictly apart: accepted
 * (one acceptor voted), chosen (a fact of the world), decided (what one server knows to be chosen), executed.
 */

/** The rules that an `explain` of this protocol can name. */
export type MultiRuleId =
  | 'acceptor.adopt'
  | 'acceptor.promiseAgain'
  | 'acceptor.refuseP1A'
  | 'acceptor.vote'
  | 'acceptor.refuseP2A'
  | 'acceptor.ignoreCleared'
  | 'leader.miss'
  | 'leader.elect'
  | 'leader.askAgain'
  | 'leader.follow'
  | 'leader.stepDown'
  | 'leader.leaveLead'
  | 'leader.noQuorum'
  | 'leader.askFirst'
  | 'leader.answerFirst'
  | 'leader.countUnled'
  | 'leader.countPromise'
  | 'leader.ignorePromise'
  | 'leader.lead'
  | 'leader.adopt'
  | 'leader.fillGap'
  | 'leader.propose'
  | 'leader.proposeNothing'
  | 'leader.dropRequest'
  | 'leader.countVote'
  | 'leader.decide'
  | 'leader.ignoreVote'
  | 'leader.sendP1A'
  | 'leader.beat'
  | 'leader.resend'
  | 'leader.noteExecuted'
  | 'leader.teach'
  | 'learner.decide'
  | 'learner.execute'
  | 'learner.hole'
  | 'learner.report'
  | 'learner.lost'
  | 'log.clear';

export const MULTI_RULES: Readonly<Record<MultiRuleId, RuleWording>> = {
  'acceptor.adopt': { title: 'Adopt a ballot', sentence: adoptBallot },
  'acceptor.promiseAgain': {
    title: 'Promise again',
    sentence: ({ from, ballot: asked }, me) =>
      say`${me} tells ${server(from)} once more that it follows ${at(asked)}.`,
  },
  'acceptor.refuseP1A': {
    title: 'Refuse the P1A',
    sentence: ({ ballot: asked, promised }, me) =>
      say`${me} refuses ${at(asked)}: it already follows ${at(promised)}, which is higher.`,
  },
  'acceptor.vote': { title: 'Accept', sentence: voteFor },
  'acceptor.refuseP2A': { title: 'Refuse the P2A', sentence: refuseP2A },
  'acceptor.ignoreCleared': {
    title: 'Message about a cleared slot',
    sentence: ({ slot, cleared }, me) =>
      say`${me} ignores a P2A for slot ${count(slot)}: everything up to slot ${count(cleared)} is cleared.`,
  },

  'leader.miss': {
    title: 'Miss the leader',
    sentence: ({ leader }, me) =>
      say`${me} has not heard from ${silentLeader(leader, me)} since its last check: once more, and it runs for leader.`,
  },
  'leader.elect': { title: 'Run phase 1', sentence: elect },
  'leader.askAgain': {
    title: 'Ask again',
    sentence: ({ ballot: mine, silent }, me) =>
      say`${me} asks again for ${at(mine)}: it has no answer from ${servers(silent)}.`,
  },
  'leader.follow': { title: 'Follow a higher ballot', sentence: follow },
  'leader.stepDown': {
    title: 'Step down',
    sentence: ({ ballot: mine, higher, from }, me) =>
      say`${me} gives up ${at(mine)}: ${server(from)} tells of ${at(higher)}, which is higher.`,
  },
  'leader.leaveLead': {
    title: 'Leave the lead to others',
    sentence: ({ ballot: mine, from, slot, cleared }, me) =>
      say`${me} gives up ${at(mine)}: it lacks ${range(slot, cleared)}, which ${server(from)} has applied and cleared. Whoever has applied that much can lead.`,
  },
  'leader.noQuorum': {
    title: 'Give up without a majority',
    sentence: ({ ballot: mine }, me) =>
      say`${me} gives up ${at(mine)}: it has not heard from a majority in time. Servers that still hear it would otherwise refuse to elect another leader.`,
  },
  'leader.askFirst': {
    title: 'Ask first',
    sentence: ({ leader }, me) =>
      say`${me} keeps missing ${silentLeader(leader, me)}: before it runs for leader it asks whether the others hear one.`,
  },
  'leader.answerFirst': { title: 'Say whether it hears a leader', sentence: answerFirst },
  'leader.countUnled': { title: 'Count who hears no leader', sentence: countUnled },
  'leader.countPromise': {
    title: 'Count a promise',
    sentence: (because, me) =>
      say`${me} counts ${whose(because.from, me)} promise of ${at(because.ballot)}: ${tally(because)}.`,
  },
  'leader.ignorePromise': { title: 'Ignore a P1B', sentence: ignorePromise },
  'leader.lead': { title: 'Begin to lead', sentence: lead },
  'leader.adopt': {
    title: 'Take over a vote',
    sentence: ({ slot, value, reported, ballot: mine }, me) =>
      say`${me} must ask for ${text(value)} in slot ${count(slot)}, now under ${at(mine)}: it is the highest vote reported, at ${at(reported)}, and may be chosen.`,
  },
  'leader.fillGap': {
    title: 'Fill a gap',
    sentence: ({ slot }, me) =>
      say`${me} asks for a no-op in slot ${count(slot)}: its majority reports no vote there, and nothing after a gap can be applied.`,
  },
  'leader.propose': {
    title: 'Propose',
    sentence: ({ slot, value, ballot: mine }, me) =>
      say`${me} leads, so it asks for ${text(value)} in slot ${count(slot)} under ${at(mine)} without another phase 1.`,
  },
  'leader.proposeNothing': {
    title: 'Already proposed',
    sentence: ({ slot, value, decided }, me) =>
      say`${me} is asked for ${text(value)} again: it is ${decided ? say`decided` : 'proposed'} in slot ${count(slot)} already.`,
  },
  'leader.dropRequest': { title: 'Drop a request', sentence: dropRequest },
  'leader.countVote': {
    title: 'Count a vote',
    sentence: (because, me) =>
      say`${me} counts that ${who(because.from, me)} accepted slot ${count(because.slot)} at ${at(because.ballot)}: ${tally(because)}.`,
  },
  'leader.decide': {
    title: 'Decide',
    sentence: (because, me) =>
      say`${me} now knows that ${enough(because)}, accepted ${text(because.value)} in slot ${count(because.slot)} at ${at(because.ballot)}: it is decided.`,
  },
  'leader.ignoreVote': { title: 'Ignore a P2B', sentence: ignoreVote },
  'leader.sendP1A': {
    title: 'Send the P1A again',
    sentence: ({ to, ballot: mine, promised }, me) =>
      say`${me} sends ${server(to)} the P1A of ${at(mine)} again: ${server(to)} answered that it follows ${ballot(promised) ? say`only ${at(promised)}` : 'no ballot'}, and cannot vote.`,
  },
  'leader.beat': {
    title: 'Heartbeat',
    sentence: beat,
  },
  'leader.resend': {
    title: 'Ask once more',
    sentence: ({ slots: asked }, me) =>
      say`${me} asks once more for votes in ${slotsIn(asked)}: it has no majority there yet.`,
  },
  'leader.noteExecuted': { title: 'Note what is applied', sentence: noteExecuted },
  'leader.teach': {
    title: 'Teach a laggard',
    sentence: ({ to, first, last }, me) =>
      say`${me} tells ${server(to)} what is decided in ${range(first, last)}: ${server(to)} answered that it had not applied ${itOrThem(first, last)}.`,
  },

  'learner.decide': { title: 'Learn a decision', sentence: learn },
  'learner.execute': {
    title: 'Apply',
    sentence: ({ first, last }, me) =>
      say`${me} applies ${range(first, last)}: everything up to there is decided.`,
  },
  'learner.hole': {
    title: 'Wait for a hole',
    sentence: ({ hole, last }, me) =>
      say`${me} must not apply slot ${count(last)} yet: it does not know yet what is decided in slot ${count(hole)}.`,
  },
  'learner.report': {
    title: 'Answer a heartbeat',
    sentence: ({ from, executed }, me) =>
      say`${me} answers ${server(from)}’s heartbeat: it has applied ${upTo(executed)}.`,
  },
  'learner.lost': {
    title: 'Lack a cleared slot',
    sentence: ({ from, slot }, me) =>
      say`${me} lacks slot ${count(slot)}, which ${server(from)} has cleared: unless somebody still has it, ${me} can never catch up without a snapshot.`,
  },

  'log.clear': {
    title: 'Clear',
    sentence: ({ first, last }, me) =>
      say`${me} clears ${range(first, last)}: every server has applied ${itOrThem(first, last)}.`,
  },
};

// ---- sentences that tell several cases apart ------------------------------------------------------------------------

function adoptBallot({ ballot: asked, before, votes, forgot }: Because, me: string): Said {
  const held = ballot(before);
  const first =
    forgot === true ? 'it has forgotten which one it followed before' : 'its first ballot';
  const why = held ? say`above ${at(before)}, which it followed until now` : first;
  const told =
    count(votes) === 0 ? 'no vote' : say`its ${count(votes)} vote${count(votes) > 1 ? 's' : ''}`;
  return say`${me} follows ${at(asked)} from now on, in every slot: ${why}. It reports ${told}.`;
}

function voteFor({ ballot: asked, slot, value, before }: Because, me: string): Said {
  const earlier = vote(before);
  const what = say`${me} accepts ${text(value)} in slot ${count(slot)} at ${at(asked)}`;
  if (!earlier) return say`${what}: that is the ballot it follows.`;
  if (compareBallots(earlier.ballot, ballot(asked)) === 0)
    return say`${what} once more: nothing changes.`;
  const instead =
    earlier.value === value ? 'as it did at' : say`in place of ${text(earlier.value)} at`;
  return say`${what}, ${instead} ${at(earlier.ballot as Json)}.`;
}

function refuseP2A({ ballot: asked, slot, promised }: Because, me: string): Said {
  const [mine, other] = [ballot(promised), ballot(asked)];
  const what = say`${me} does not accept slot ${count(slot)} at ${at(asked)}`;
  if (mine && compareBallots(mine, other) > 0)
    return say`${what}: it follows ${at(promised)}, which is higher.`;
  return say`${what}: it has not adopted that ballot, and follows ${mine ? at(promised) : 'none'}.`;
}

function elect({ ballot: mine, seen, why }: Because, me: string): Said {
  const asks = say`it asks everyone to follow ${at(mine)}`;
  const above = ballot(seen) ? say`, above ${at(seen)}, the highest it has seen` : '';
  const reasons: Record<string, Said> = {
    alone: say`${me} is alone, and runs for leader at once with ${at(mine)}.`,
    silence: say`${me} has twice heard nothing from a leader: ${asks}${above}.`,
    preempted: say`${me} is preempted by ${at(seen)} and tries again at once: ${asks}.`,
    unled: say`${me} knows a majority that hears no leader: ${asks}${above}.`,
    'pause over': say`${me} has paused long enough: ${asks}${above}.`,
  };
  return reasons[text(why)] ?? say`${me} runs phase 1: ${asks}${above}.`;
}

function answerFirst({ from, isLed, leader }: Because, me: string): Said {
  const what = say`${me} tells ${server(from)} that it`;
  if (isLed !== true) return say`${what} hears no leader either.`;
  return say`${what} ${server(leader) === me ? 'leads' : say`has not missed ${server(leader)}`}.`;
}

function countUnled(because: Because, me: string): Said {
  const other = server(because.from);
  if (because.isLed === true)
    return say`${me} hears that ${other} has a leader, and does not count it.`;
  if (because.counts !== true)
    return say`${me} does not count that ${other} hears no leader: the answer comes late.`;
  return say`${me} counts that ${other} hears no leader either: ${tally(because)}.`;
}

function follow({ ballot: higher, from }: Because, me: string): Said {
  const owner = ballot(higher)?.server;
  const told = owner === from ? '' : say`, as ${server(from)} tells`;
  return say`${me} takes ${server(owner)} for the leader: ${at(higher)} is the highest ballot it has seen${told}.`;
}

/** A heartbeat says how far the log is, once there is one. */
function beat({ decidedUpTo, cleared }: Because, me: string): Said {
  const what = say`${me} tells the others that it is alive`;
  if (count(decidedUpTo) === 0) return say`${what}.`;
  const executed = count(cleared) > 0 ? say`, and that everybody has applied ${upTo(cleared)}` : '';
  return say`${what}, that ${upTo(decidedUpTo)} is decided${executed}.`;
}

function lead(because: Because, me: string): Said {
  const open = count(because.open);
  const rest =
    open === 0
      ? say`It has nothing to finish; the next command goes to slot ${count(because.next)}.`
      : say`It has ${open} open slot${open > 1 ? 's' : ''} to finish first.`;
  return say`${me} leads with ${at(because.ballot)}: ${enough(because)}, promised to follow it. ${rest}`;
}

function ignorePromise(because: Because, me: string): Said {
  const { from, ballot: answered, promised, present, seen, isCounted } = because;
  const what = say`${me} ignores ${whose(from, me)} P1B for ${at(answered)}`;
  if (at(promised) !== at(answered))
    return say`${what}: it is a refusal, ${server(from)} followed ${at(promised)}.`;
  if (at(answered) !== at(present) || at(present) !== at(seen) || isCounted === false)
    return say`${what}: it comes late, ${me} has given that ballot up.`;
  return say`${what}: ${server(from)} is counted already.`;
}

function dropRequest({ value, seen }: Because, me: string): Said {
  const owner = ballot(seen)?.server;
  const leader =
    owner === undefined
      ? ' and knows of no leader'
      : say`, it takes ${server(owner)} for the leader`;
  return say`${me} drops the request for ${text(value)}: it does not lead${server(owner) === me ? '' : leader}.`;
}

function ignoreVote(because: Because, me: string): Said {
  const { from, ballot: answered, slot, accepted, promised, present, seen, cleared } = because;
  const what = say`${me} does not count ${whose(from, me)} P2B for slot ${count(slot)}`;
  if (!ballot(present) || at(present) !== at(seen))
    return say`${what}: it answers ${at(answered)}, which ${me} has given up.`;
  if (at(answered) !== at(present))
    return say`${what}: it answers the P2A of ${at(answered)}, and the ballot is ${at(present)} now.`;
  if (accepted === false)
    return say`${what}: it is a refusal, ${server(from)} followed ${ballot(promised) ? at(promised) : 'no ballot'}.`;
  if (count(slot) <= count(cleared)) return say`${what}: that slot is cleared.`;
  return say`${what}: ${server(from)} is counted already.`;
}

function noteExecuted({ from, executed, bound, cleared }: Because, me: string): Said {
  const what = say`${me} hears that ${server(from)} has applied ${upTo(executed)}`;
  return count(bound) > count(cleared)
    ? say`${what}: now everybody has applied ${upTo(bound)}.`
    : say`${what}.`;
}

function learn({ from, slot, value, byVote }: Because, me: string): Said {
  const what = say`${me} knows that ${text(value)} is decided in slot ${count(slot)}`;
  if (server(from) === me) return say`${what}.`;
  if (byVote === true)
    return say`${what}: ${server(from)} says it is, and ${me} voted in that ballot.`;
  return say`${what}: ${server(from)} tells it so.`;
}

// ---- parts of sentences ---------------------------------------------------------------------------------------------

/** "2 servers, a majority": true also of a leader that is content with fewer. */
function enough(because: Because): string {
  const known = count(because.count);
  if (known >= count(because.majority)) return majority(because);
  return `${known} server${known > 1 ? 's' : ''}, which it takes for enough`;
}

const range = (first: Json | undefined, last: Json | undefined) =>
  rangeOf(count(first), count(last));

const who = (from: Json | undefined, me: string) => (server(from) === me ? 'it' : server(from));

const upTo = (last: Json | undefined) =>
  count(last) > 0 ? `everything up to slot ${count(last)}` : 'nothing yet';

const itOrThem = (first: Json | undefined, last: Json | undefined) =>
  count(first) === count(last) ? 'it' : 'them';

function silentLeader(leader: Json | undefined, me: string): string {
  return typeof leader === 'number' && server(leader) !== me ? server(leader) : 'any leader';
}

function slotsIn(list: Json | undefined): string {
  const numbers = Array.isArray(list) ? list.map(String) : [];
  return `slot${numbers.length > 1 ? 's' : ''} ${listed(numbers)}`;
}

function servers(list: Json | undefined): string {
  return Array.isArray(list) ? listed(list.map(server)) : 'others';
}
