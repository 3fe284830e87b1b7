import type { Json } from '../../lib/json';
import { compareBallots } from '../../paxos/ballot';
import { type PhraseOrString, say } from '../../paxos/phrase';
import {
  ballotText,
  formatList,
  formatMajority,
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

/**
 * All English descriptions of Multi-Paxos rules. They keep these terms distinct: accepted (one
 * acceptor voted), chosen (a global fact), decided (known to one server) and executed.
 */

/** The rule ids this protocol passes to `explain`. */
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

export const MULTI_RULE_DESCRIPTIONS: Readonly<Record<MultiRuleId, RuleDescription>> = {
  'acceptor.adopt': { title: 'Adopt a ballot', sentence: adoptBallot },
  'acceptor.promiseAgain': {
    title: 'Promise again',
    sentence: ({ from, ballot: asked }, me) =>
      say`${me} tells ${serverText(from)} once more that it follows ${ballotText(asked)}.`,
  },
  'acceptor.refuseP1A': {
    title: 'Refuse the P1A',
    sentence: ({ ballot: asked, promised }, me) =>
      say`${me} refuses ${ballotText(asked)}: it already follows ${ballotText(promised)}, which is higher.`,
  },
  'acceptor.vote': { title: 'Accept', sentence: voteFor },
  'acceptor.refuseP2A': { title: 'Refuse the P2A', sentence: refuseP2A },
  'acceptor.ignoreCleared': {
    title: 'Message about a cleared slot',
    sentence: ({ slot, cleared }, me) =>
      say`${me} ignores a P2A for slot ${readNumber(slot)}: everything up to slot ${readNumber(cleared)} is cleared.`,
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
      say`${me} asks again for ${ballotText(mine)}: it has no answer from ${servers(silent)}.`,
  },
  'leader.follow': { title: 'Follow a higher ballot', sentence: follow },
  'leader.stepDown': {
    title: 'Step down',
    sentence: ({ ballot: mine, higher, from }, me) =>
      say`${me} gives up ${ballotText(mine)}: ${serverText(from)} tells of ${ballotText(higher)}, which is higher.`,
  },
  'leader.leaveLead': {
    title: 'Leave the lead to others',
    sentence: ({ ballot: mine, from, slot, cleared }, me) =>
      say`${me} gives up ${ballotText(mine)}: it lacks ${range(slot, cleared)}, which ${serverText(from)} has applied and cleared. Whoever has applied that much can lead.`,
  },
  'leader.noQuorum': {
    title: 'Give up without a majority',
    sentence: ({ ballot: mine }, me) =>
      say`${me} gives up ${ballotText(mine)}: it has not heard from a majority in time. Servers that still hear it would otherwise refuse to elect another leader.`,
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
      say`${me} counts ${formatPossessive(because.from, me)} promise of ${ballotText(because.ballot)}: ${formatTally(because)}.`,
  },
  'leader.ignorePromise': { title: 'Ignore a P1B', sentence: ignorePromise },
  'leader.lead': { title: 'Begin to lead', sentence: lead },
  'leader.adopt': {
    title: 'Take over a vote',
    sentence: ({ slot, value, reported, ballot: mine }, me) =>
      say`${me} must ask for ${valueText(value)} in slot ${readNumber(slot)}, now under ${ballotText(mine)}: it is the highest vote reported, at ${ballotText(reported)}, and may be chosen.`,
  },
  'leader.fillGap': {
    title: 'Fill a gap',
    sentence: ({ slot }, me) =>
      say`${me} asks for a no-op in slot ${readNumber(slot)}: its majority reports no vote there, and nothing after a gap can be applied.`,
  },
  'leader.propose': {
    title: 'Propose',
    sentence: ({ slot, value, ballot: mine }, me) =>
      say`${me} leads, so it asks for ${valueText(value)} in slot ${readNumber(slot)} under ${ballotText(mine)} without another phase 1.`,
  },
  'leader.proposeNothing': {
    title: 'Already proposed',
    sentence: ({ slot, value, decided }, me) =>
      say`${me} is asked for ${valueText(value)} again: it is ${decided ? say`decided` : 'proposed'} in slot ${readNumber(slot)} already.`,
  },
  'leader.dropRequest': { title: 'Drop a request', sentence: dropRequest },
  'leader.countVote': {
    title: 'Count a vote',
    sentence: (because, me) =>
      say`${me} counts that ${who(because.from, me)} accepted slot ${readNumber(because.slot)} at ${ballotText(because.ballot)}: ${formatTally(because)}.`,
  },
  'leader.decide': {
    title: 'Decide',
    sentence: (because, me) =>
      say`${me} now knows that ${describeQuorum(because)}, accepted ${valueText(because.value)} in slot ${readNumber(because.slot)} at ${ballotText(because.ballot)}: it is decided.`,
  },
  'leader.ignoreVote': { title: 'Ignore a P2B', sentence: ignoreVote },
  'leader.sendP1A': {
    title: 'Send the P1A again',
    sentence: ({ to, ballot: mine, promised }, me) =>
      say`${me} sends ${serverText(to)} the P1A of ${ballotText(mine)} again: ${serverText(to)} answered that it follows ${readBallot(promised) ? say`only ${ballotText(promised)}` : 'no ballot'}, and cannot vote.`,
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
      say`${me} tells ${serverText(to)} what is decided in ${range(first, last)}: ${serverText(to)} answered that it had not applied ${itOrThem(first, last)}.`,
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
      say`${me} must not apply slot ${readNumber(last)} yet: it does not know yet what is decided in slot ${readNumber(hole)}.`,
  },
  'learner.report': {
    title: 'Answer a heartbeat',
    sentence: ({ from, executed }, me) =>
      say`${me} answers ${serverText(from)}’s heartbeat: it has applied ${upTo(executed)}.`,
  },
  'learner.lost': {
    title: 'Lack a cleared slot',
    sentence: ({ from, slot }, me) =>
      say`${me} lacks slot ${readNumber(slot)}, which ${serverText(from)} has cleared: unless somebody still has it, ${me} can never catch up without a snapshot.`,
  },

  'log.clear': {
    title: 'Clear',
    sentence: ({ first, last }, me) =>
      say`${me} clears ${range(first, last)}: every server has applied ${itOrThem(first, last)}.`,
  },
};

// ---- descriptions with several cases ----

function adoptBallot(
  { ballot: asked, before, votes, forgot }: RuleFacts,
  me: string,
): PhraseOrString {
  const held = readBallot(before);
  const first =
    forgot === true ? 'it has forgotten which one it followed before' : 'its first ballot';
  const why = held ? say`above ${ballotText(before)}, which it followed until now` : first;
  const detail =
    readNumber(votes) === 0
      ? 'no vote'
      : say`its ${readNumber(votes)} vote${readNumber(votes) > 1 ? 's' : ''}`;
  return say`${me} follows ${ballotText(asked)} from now on, in every slot: ${why}. It reports ${detail}.`;
}

function voteFor({ ballot: asked, slot, value, before }: RuleFacts, me: string): PhraseOrString {
  const earlier = readVote(before);
  const what = say`${me} accepts ${valueText(value)} in slot ${readNumber(slot)} at ${ballotText(asked)}`;
  if (!earlier) return say`${what}: that is the ballot it follows.`;
  if (compareBallots(earlier.ballot, readBallot(asked)) === 0)
    return say`${what} once more: nothing changes.`;
  const instead =
    earlier.value === value ? 'as it did at' : say`in place of ${valueText(earlier.value)} at`;
  return say`${what}, ${instead} ${ballotText(earlier.ballot as Json)}.`;
}

function refuseP2A({ ballot: asked, slot, promised }: RuleFacts, me: string): PhraseOrString {
  const [mine, other] = [readBallot(promised), readBallot(asked)];
  const what = say`${me} does not accept slot ${readNumber(slot)} at ${ballotText(asked)}`;
  if (mine && compareBallots(mine, other) > 0)
    return say`${what}: it follows ${ballotText(promised)}, which is higher.`;
  return say`${what}: it has not adopted that ballot, and follows ${mine ? ballotText(promised) : 'none'}.`;
}

function elect({ ballot: mine, seen, why }: RuleFacts, me: string): PhraseOrString {
  const asks = say`it asks everyone to follow ${ballotText(mine)}`;
  const above = readBallot(seen) ? say`, above ${ballotText(seen)}, the highest it has seen` : '';
  const reasons: Record<string, PhraseOrString> = {
    alone: say`${me} is alone, and runs for leader at once with ${ballotText(mine)}.`,
    silence: say`${me} has twice heard nothing from a leader: ${asks}${above}.`,
    preempted: say`${me} is preempted by ${ballotText(seen)} and tries again at once: ${asks}.`,
    unled: say`${me} knows a majority that hears no leader: ${asks}${above}.`,
    'pause over': say`${me} has paused long enough: ${asks}${above}.`,
  };
  return reasons[valueText(why)] ?? say`${me} runs phase 1: ${asks}${above}.`;
}

function answerFirst({ from, isLed, leader }: RuleFacts, me: string): PhraseOrString {
  const what = say`${me} tells ${serverText(from)} that it`;
  if (isLed !== true) return say`${what} hears no leader either.`;
  return say`${what} ${serverText(leader) === me ? 'leads' : say`has not missed ${serverText(leader)}`}.`;
}

function countUnled(because: RuleFacts, me: string): PhraseOrString {
  const other = serverText(because.from);
  if (because.isLed === true)
    return say`${me} hears that ${other} has a leader, and does not count it.`;
  if (because.counts !== true)
    return say`${me} does not count that ${other} hears no leader: the answer comes late.`;
  return say`${me} counts that ${other} hears no leader either: ${formatTally(because)}.`;
}

function follow({ ballot: higher, from }: RuleFacts, me: string): PhraseOrString {
  const owner = readBallot(higher)?.server;
  const detail = owner === from ? '' : say`, as ${serverText(from)} tells`;
  return say`${me} takes ${serverText(owner)} for the leader: ${ballotText(higher)} is the highest ballot it has seen${detail}.`;
}

/** Mentions log progress only once something is decided. */
function beat({ decidedUpTo, cleared }: RuleFacts, me: string): PhraseOrString {
  const what = say`${me} tells the others that it is alive`;
  if (readNumber(decidedUpTo) === 0) return say`${what}.`;
  const executed =
    readNumber(cleared) > 0 ? say`, and that everybody has applied ${upTo(cleared)}` : '';
  return say`${what}, that ${upTo(decidedUpTo)} is decided${executed}.`;
}

function lead(because: RuleFacts, me: string): PhraseOrString {
  const open = readNumber(because.open);
  const rest =
    open === 0
      ? say`It has nothing to finish; the next command goes to slot ${readNumber(because.next)}.`
      : say`It has ${open} open slot${open > 1 ? 's' : ''} to finish first.`;
  return say`${me} leads with ${ballotText(because.ballot)}: ${describeQuorum(because)}, promised to follow it. ${rest}`;
}

function ignorePromise(because: RuleFacts, me: string): PhraseOrString {
  const { from, ballot: answered, promised, present, seen, isCounted } = because;
  const what = say`${me} ignores ${formatPossessive(from, me)} P1B for ${ballotText(answered)}`;
  if (ballotText(promised) !== ballotText(answered))
    return say`${what}: it is a refusal, ${serverText(from)} followed ${ballotText(promised)}.`;
  if (
    ballotText(answered) !== ballotText(present) ||
    ballotText(present) !== ballotText(seen) ||
    isCounted === false
  )
    return say`${what}: it comes late, ${me} has given that ballot up.`;
  return say`${what}: ${serverText(from)} is counted already.`;
}

function dropRequest({ value, seen }: RuleFacts, me: string): PhraseOrString {
  const owner = readBallot(seen)?.server;
  const leader =
    owner === undefined
      ? ' and knows of no leader'
      : say`, it takes ${serverText(owner)} for the leader`;
  return say`${me} drops the request for ${valueText(value)}: it does not lead${serverText(owner) === me ? '' : leader}.`;
}

function ignoreVote(because: RuleFacts, me: string): PhraseOrString {
  const { from, ballot: answered, slot, accepted, promised, present, seen, cleared } = because;
  const what = say`${me} does not count ${formatPossessive(from, me)} P2B for slot ${readNumber(slot)}`;
  if (!readBallot(present) || ballotText(present) !== ballotText(seen))
    return say`${what}: it answers ${ballotText(answered)}, which ${me} has given up.`;
  if (ballotText(answered) !== ballotText(present))
    return say`${what}: it answers the P2A of ${ballotText(answered)}, and the ballot is ${ballotText(present)} now.`;
  if (accepted === false)
    return say`${what}: it is a refusal, ${serverText(from)} followed ${readBallot(promised) ? ballotText(promised) : 'no ballot'}.`;
  if (readNumber(slot) <= readNumber(cleared)) return say`${what}: that slot is cleared.`;
  return say`${what}: ${serverText(from)} is counted already.`;
}

function noteExecuted({ from, executed, bound, cleared }: RuleFacts, me: string): PhraseOrString {
  const what = say`${me} hears that ${serverText(from)} has applied ${upTo(executed)}`;
  return readNumber(bound) > readNumber(cleared)
    ? say`${what}: now everybody has applied ${upTo(bound)}.`
    : say`${what}.`;
}

function learn({ from, slot, value, byVote }: RuleFacts, me: string): PhraseOrString {
  const what = say`${me} knows that ${valueText(value)} is decided in slot ${readNumber(slot)}`;
  if (serverText(from) === me) return say`${what}.`;
  if (byVote === true)
    return say`${what}: ${serverText(from)} says it is, and ${me} voted in that ballot.`;
  return say`${what}: ${serverText(from)} tells it so.`;
}

// ---- helpers ----

/** "2 servers, a majority". Also handles a buggy leader that settles for fewer. */
function describeQuorum(because: RuleFacts): string {
  const known = readNumber(because.count);
  if (known >= readNumber(because.majority)) return formatMajority(because);
  return `${known} server${known > 1 ? 's' : ''}, which it takes for enough`;
}

const range = (first: Json | undefined, last: Json | undefined) =>
  rangeOf(readNumber(first), readNumber(last));

const who = (from: Json | undefined, me: string) =>
  serverText(from) === me ? 'it' : serverText(from);

const upTo = (last: Json | undefined) =>
  readNumber(last) > 0 ? `everything up to slot ${readNumber(last)}` : 'nothing yet';

const itOrThem = (first: Json | undefined, last: Json | undefined) =>
  readNumber(first) === readNumber(last) ? 'it' : 'them';

function silentLeader(leader: Json | undefined, me: string): string {
  return typeof leader === 'number' && serverText(leader) !== me
    ? serverText(leader)
    : 'any leader';
}

function slotsIn(list: Json | undefined): string {
  const numbers = Array.isArray(list) ? list.map(String) : [];
  return `slot${numbers.length > 1 ? 's' : ''} ${formatList(numbers)}`;
}

function servers(list: Json | undefined): string {
  return Array.isArray(list) ? formatList(list.map(serverText)) : 'others';
}
