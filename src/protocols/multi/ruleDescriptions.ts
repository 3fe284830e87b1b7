import { compareBallots, formatBallot, isSameBallot } from '../../paxos/ballot';
import { type PhraseOrString, phrase } from '../../paxos/phrase';
import type { Tally } from '../../paxos/ruleFacts';
import {
  type ContextFacts,
  formatList,
  formatMajority,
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
import type { ElectionReason, MultiRuleFacts } from './ruleFacts';

/**
 * All English descriptions of Multi-Paxos rules. They keep these terms distinct: accepted (one
 * acceptor voted), chosen (a global fact), decided (known to one server) and executed.
 */

export type MultiRuleId = keyof MultiRuleFacts;

type SentenceFor<Rule extends MultiRuleId> = Sentence<MultiRuleFacts[Rule]>;

// ---- descriptions with several cases ----

const adoptBallot: SentenceFor<'acceptor.adopt'> = ({ ballot, before, votes, forgot }, me) => {
  const first = forgot ? 'it has forgotten which one it followed before' : 'its first ballot';
  const why = before ? phrase`above ${formatBallot(before)}, which it followed until now` : first;
  const detail = votes === 0 ? 'no vote' : phrase`its ${votes} vote${votes > 1 ? 's' : ''}`;
  return phrase`${me} follows ${formatBallot(ballot)} from now on, in every slot: ${why}. It reports ${detail}.`;
};

const voteFor: SentenceFor<'acceptor.vote'> = ({ ballot, slot, value, before: earlier }, me) => {
  const what = phrase`${me} accepts ${formatValue(value)} in slot ${slot} at ${formatBallot(ballot)}`;
  if (!earlier) return phrase`${what}: that is the ballot it follows.`;
  if (isSameBallot(earlier.ballot, ballot)) return phrase`${what} once more: nothing changes.`;
  const instead =
    earlier.value === value ? 'as it did at' : phrase`in place of ${formatValue(earlier.value)} at`;
  return phrase`${what}, ${instead} ${formatBallot(earlier.ballot)}.`;
};

const refuseP2A: SentenceFor<'acceptor.refuseP2A'> = ({ ballot, slot, promised }, me) => {
  const what = phrase`${me} does not accept slot ${slot} at ${formatBallot(ballot)}`;
  if (compareBallots(promised, ballot) > 0)
    return phrase`${what}: it follows ${formatBallot(promised)}, which is higher.`;
  return phrase`${what}: it has not adopted that ballot, and follows ${promised ? formatBallot(promised) : 'none'}.`;
};

const elect: SentenceFor<'leader.elect'> = ({ ballot, seen, why }, me) => {
  const asks = phrase`it asks everyone to follow ${formatBallot(ballot)}`;
  const above = seen ? phrase`, above ${formatBallot(seen)}, the highest it has seen` : '';
  const reasons: Record<ElectionReason, PhraseOrString> = {
    alone: phrase`${me} is alone, and runs for leader at once with ${formatBallot(ballot)}.`,
    silence: phrase`${me} has twice heard nothing from a leader: ${asks}${above}.`,
    preempted: phrase`${me} is preempted by ${formatBallot(seen)} and tries again at once: ${asks}.`,
    unled: phrase`${me} knows a majority that hears no leader: ${asks}${above}.`,
    'pause over': phrase`${me} has paused long enough: ${asks}${above}.`,
  };
  return why ? reasons[why] : phrase`${me} runs phase 1: ${asks}${above}.`;
};

const answerPreVote: SentenceFor<'leader.answerFirst'> = ({ from, isLed, leader }, me) => {
  const what = phrase`${me} tells ${formatServer(from)} that it`;
  if (!isLed) return phrase`${what} hears no leader either.`;
  return phrase`${what} ${formatServer(leader) === me ? 'leads' : phrase`has not missed ${formatServer(leader)}`}.`;
};

const countPreVoteReply: SentenceFor<'leader.countUnled'> = (because, me) => {
  const other = formatServer(because.from);
  if (because.isLed) return phrase`${me} hears that ${other} has a leader, and does not count it.`;
  if (!because.counts)
    return phrase`${me} does not count that ${other} hears no leader: the answer comes late.`;
  return phrase`${me} counts that ${other} hears no leader either: ${formatTally(because)}.`;
};

const follow: SentenceFor<'leader.follow'> = ({ ballot: higher, from }, me) => {
  const owner = higher.server;
  const detail = owner === from ? '' : phrase`, as ${formatServer(from)} tells`;
  return phrase`${me} takes ${formatServer(owner)} for the leader: ${formatBallot(higher)} is the highest ballot it has seen${detail}.`;
};

/** Mentions log progress only once something is decided. */
const describeHeartbeat: SentenceFor<'leader.beat'> = ({ decidedUpTo, cleared }, me) => {
  const what = phrase`${me} tells the others that it is alive`;
  if (decidedUpTo === 0) return phrase`${what}.`;
  const executed = cleared > 0 ? phrase`, and that everybody has applied ${upTo(cleared)}` : '';
  return phrase`${what}, that ${upTo(decidedUpTo)} is decided${executed}.`;
};

const lead: SentenceFor<'leader.lead'> = (because, me) => {
  const { open } = because;
  const rest =
    open === 0
      ? phrase`It has nothing to finish; the next command goes to slot ${because.next}.`
      : phrase`It has ${open} open slot${open > 1 ? 's' : ''} to finish first.`;
  return phrase`${me} leads with ${formatBallot(because.ballot)}: ${describeQuorum(because)}, promised to follow it. ${rest}`;
};

const ignorePromise: SentenceFor<'leader.ignorePromise'> = (because, me) => {
  const { from, ballot: answered, promised, present, seen, isCounted } = because;
  const what = phrase`${me} ignores ${formatPossessive(from, me)} P1B for ${formatBallot(answered)}`;
  if (!isSameBallot(promised, answered))
    return phrase`${what}: it is a refusal, ${formatServer(from)} followed ${formatBallot(promised)}.`;
  if (!isSameBallot(answered, present) || !isSameBallot(present, seen) || !isCounted)
    return phrase`${what}: it comes late, ${me} has given that ballot up.`;
  return phrase`${what}: ${formatServer(from)} is counted already.`;
};

const dropRequest: SentenceFor<'leader.dropRequest'> = ({ value, seen }, me) => {
  const owner = seen?.server ?? null;
  const leader =
    owner === null
      ? ' and knows of no leader'
      : phrase`, it takes ${formatServer(owner)} for the leader`;
  return phrase`${me} drops the request for ${formatValue(value)}: it does not lead${formatServer(owner) === me ? '' : leader}.`;
};

const ignoreVote: SentenceFor<'leader.ignoreVote'> = (because, me) => {
  const { from, ballot: answered, slot, accepted, promised, present, seen, cleared } = because;
  const what = phrase`${me} does not count ${formatPossessive(from, me)} P2B for slot ${slot}`;
  if (!present || !isSameBallot(present, seen))
    return phrase`${what}: it answers ${formatBallot(answered)}, which ${me} has given up.`;
  if (!isSameBallot(answered, present))
    return phrase`${what}: it answers the P2A of ${formatBallot(answered)}, and the ballot is ${formatBallot(present)} now.`;
  if (!accepted)
    return phrase`${what}: it is a refusal, ${formatServer(from)} followed ${promised ? formatBallot(promised) : 'no ballot'}.`;
  if (slot <= cleared) return phrase`${what}: that slot is cleared.`;
  return phrase`${what}: ${formatServer(from)} is counted already.`;
};

const noteExecuted: SentenceFor<'leader.noteExecuted'> = (
  { from, executed, bound, cleared },
  me,
) => {
  const what = phrase`${me} hears that ${formatServer(from)} has applied ${upTo(executed)}`;
  return bound > cleared
    ? phrase`${what}: now everybody has applied ${upTo(bound)}.`
    : phrase`${what}.`;
};

const learn: SentenceFor<'learner.decide'> = ({ from, slot, value, byVote }, me) => {
  const what = phrase`${me} knows that ${formatValue(value)} is decided in slot ${slot}`;
  if (formatServer(from) === me) return phrase`${what}.`;
  if (byVote)
    return phrase`${what}: ${formatServer(from)} says it is, and ${me} voted in that ballot.`;
  return phrase`${what}: ${formatServer(from)} tells it so.`;
};

// ---- all rules ----

export const MULTI_RULE_DESCRIPTIONS: RuleDescriptions<MultiRuleFacts> = {
  'acceptor.adopt': { title: 'Adopt a ballot', sentence: adoptBallot },
  'acceptor.promiseAgain': {
    title: 'Promise again',
    sentence: ({ from, ballot }, me) =>
      phrase`${me} tells ${formatServer(from)} once more that it follows ${formatBallot(ballot)}.`,
  },
  'acceptor.refuseP1A': {
    title: 'Refuse the P1A',
    sentence: ({ ballot, promised }, me) =>
      phrase`${me} refuses ${formatBallot(ballot)}: it already follows ${formatBallot(promised)}, which is higher.`,
  },
  'acceptor.vote': { title: 'Accept', sentence: voteFor },
  'acceptor.refuseP2A': { title: 'Refuse the P2A', sentence: refuseP2A },
  'acceptor.ignoreCleared': {
    title: 'Message about a cleared slot',
    sentence: ({ slot, cleared }, me) =>
      phrase`${me} ignores a P2A for slot ${slot}: everything up to slot ${cleared} is cleared.`,
  },

  'leader.miss': {
    title: 'Miss the leader',
    sentence: ({ leader }, me) =>
      phrase`${me} has not heard from ${silentLeader(leader, me)} since its last check: once more, and it runs for leader.`,
  },
  'leader.elect': { title: 'Run phase 1', sentence: elect },
  'leader.askAgain': {
    title: 'Ask again',
    sentence: ({ ballot, silent }, me) =>
      phrase`${me} asks again for ${formatBallot(ballot)}: it has no answer from ${formatServers(silent)}.`,
  },
  'leader.follow': { title: 'Follow a higher ballot', sentence: follow },
  'leader.stepDown': {
    title: 'Step down',
    sentence: ({ ballot, higher, from }, me) =>
      phrase`${me} gives up ${formatBallot(ballot)}: ${formatServer(from)} tells of ${formatBallot(higher)}, which is higher.`,
  },
  'leader.leaveLead': {
    title: 'Leave the lead to others',
    sentence: ({ ballot, from, slot, cleared }, me) =>
      phrase`${me} gives up ${formatBallot(ballot)}: it lacks ${formatSlotRange(slot, cleared)}, which ${formatServer(from)} has applied and cleared. Whoever has applied that much can lead.`,
  },
  'leader.noQuorum': {
    title: 'Give up without a majority',
    sentence: ({ ballot }, me) =>
      phrase`${me} gives up ${formatBallot(ballot)}: it has not heard from a majority in time. Servers that still hear it would otherwise refuse to elect another leader.`,
  },
  'leader.askFirst': {
    title: 'Ask first',
    sentence: ({ leader }, me) =>
      phrase`${me} keeps missing ${silentLeader(leader, me)}: before it runs for leader it asks whether the others hear one.`,
  },
  'leader.answerFirst': { title: 'Say whether it hears a leader', sentence: answerPreVote },
  'leader.countUnled': { title: 'Count who hears no leader', sentence: countPreVoteReply },
  'leader.countPromise': {
    title: 'Count a promise',
    sentence: (because, me) =>
      phrase`${me} counts ${formatPossessive(because.from, me)} promise of ${formatBallot(because.ballot)}: ${formatTally(because)}.`,
  },
  'leader.ignorePromise': { title: 'Ignore a P1B', sentence: ignorePromise },
  'leader.lead': { title: 'Begin to lead', sentence: lead },
  'leader.adopt': {
    title: 'Take over a vote',
    sentence: ({ slot, value, reported, ballot }, me) =>
      phrase`${me} must ask for ${formatValue(value)} in slot ${slot}, now under ${formatBallot(ballot)}: it is the highest vote reported, at ${formatBallot(reported)}, and may be chosen.`,
  },
  'leader.fillGap': {
    title: 'Fill a gap',
    sentence: ({ slot }, me) =>
      phrase`${me} asks for a no-op in slot ${slot}: its majority reports no vote there, and nothing after a gap can be applied.`,
  },
  'leader.propose': {
    title: 'Propose',
    sentence: ({ slot, value, ballot }, me) =>
      phrase`${me} leads, so it asks for ${formatValue(value)} in slot ${slot} under ${formatBallot(ballot)} without another phase 1.`,
  },
  'leader.proposeNothing': {
    title: 'Already proposed',
    sentence: ({ slot, value, decided }, me) =>
      phrase`${me} is asked for ${formatValue(value)} again: it is ${decided ? phrase`decided` : 'proposed'} in slot ${slot ?? 0} already.`,
  },
  'leader.dropRequest': { title: 'Drop a request', sentence: dropRequest },
  'leader.countVote': {
    title: 'Count a vote',
    sentence: (because, me) =>
      phrase`${me} counts that ${who(because.from, me)} accepted slot ${because.slot} at ${formatBallot(because.ballot)}: ${formatTally(because)}.`,
  },
  'leader.decide': {
    title: 'Decide',
    sentence: (because, me) =>
      phrase`${me} now knows that ${describeQuorum(because)}, accepted ${formatValue(because.value)} in slot ${because.slot} at ${formatBallot(because.ballot)}: it is decided.`,
  },
  'leader.ignoreVote': { title: 'Ignore a P2B', sentence: ignoreVote },
  'leader.sendP1A': {
    title: 'Send the P1A again',
    sentence: ({ to, ballot, promised }, me) =>
      phrase`${me} sends ${formatServer(to)} the P1A of ${formatBallot(ballot)} again: ${formatServer(to)} answered that it follows ${promised ? phrase`only ${formatBallot(promised)}` : 'no ballot'}, and cannot vote.`,
  },
  'leader.beat': {
    title: 'Heartbeat',
    sentence: describeHeartbeat,
  },
  'leader.resend': {
    title: 'Ask once more',
    sentence: ({ slots }, me) =>
      phrase`${me} asks once more for votes in ${slotsIn(slots)}: it has no majority there yet.`,
  },
  'leader.noteExecuted': { title: 'Note what is applied', sentence: noteExecuted },
  'leader.teach': {
    title: 'Teach a laggard',
    sentence: ({ to, first, last }, me) =>
      phrase`${me} tells ${formatServer(to)} what is decided in ${formatSlotRange(first, last)}: ${formatServer(to)} answered that it had not applied ${itOrThem(first, last)}.`,
  },

  'learner.decide': { title: 'Learn a decision', sentence: learn },
  'learner.execute': {
    title: 'Apply',
    sentence: ({ first, last }, me) =>
      phrase`${me} applies ${formatSlotRange(first, last)}: everything up to there is decided.`,
  },
  'learner.hole': {
    title: 'Wait for a hole',
    sentence: ({ hole, last }, me) =>
      phrase`${me} must not apply slot ${last} yet: it does not know yet what is decided in slot ${hole}.`,
  },
  'learner.report': {
    title: 'Answer a heartbeat',
    sentence: ({ from, executed }, me) =>
      phrase`${me} answers ${formatServer(from)}’s heartbeat: it has applied ${upTo(executed)}.`,
  },
  'learner.lost': {
    title: 'Lack a cleared slot',
    sentence: ({ from, slot }, me) =>
      phrase`${me} lacks slot ${slot}, which ${formatServer(from)} has cleared: unless somebody still has it, ${me} can never catch up without a snapshot.`,
  },

  'log.clear': {
    title: 'Clear',
    sentence: ({ first, last }, me) =>
      phrase`${me} clears ${formatSlotRange(first, last)}: every server has applied ${itOrThem(first, last)}.`,
  },
};

// ---- helpers ----

/** "2 servers, a majority". Also handles a buggy leader that settles for fewer. */
function describeQuorum(because: Tally & ContextFacts): string {
  const { count, majority } = because;
  if (count >= majority) return formatMajority(because);
  return `${count} server${count > 1 ? 's' : ''}, which it takes for enough`;
}

const who = (from: Address, me: string) => (formatServer(from) === me ? 'it' : formatServer(from));

const upTo = (last: number) => (last > 0 ? `everything up to slot ${last}` : 'nothing yet');

const itOrThem = (first: number, last: number) => (first === last ? 'it' : 'them');

function silentLeader(leader: Address | null, me: string): string {
  return leader !== null && formatServer(leader) !== me ? formatServer(leader) : 'any leader';
}

const slotsIn = (slots: readonly number[]) =>
  `slot${slots.length > 1 ? 's' : ''} ${formatList(slots.map(String))}`;
