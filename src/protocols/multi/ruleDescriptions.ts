import type { Address } from '#simulator/address';
import { compareBallots, formatBallot, isSameBallot } from '../shared/ballot.ts';
import { type PhraseOrString, phrase } from '../shared/phrase.ts';
import {
  explainAction,
  formatAnyServer,
  formatList,
  formatMajority,
  formatPossessive,
  formatServer,
  formatSlotRange,
  formatTally,
  isDoubtfulMajority,
  nameNewValue,
  nameValue,
  pluralize,
  type RuleDescriptions,
  type Sentence,
} from '../shared/ruleText.ts';
import type { ElectionReason, MultiRuleFacts } from './ruleFacts.ts';

/**
 * The id of a rule of Multi-Paxos. This file has an English description for each. The descriptions
 * keep these terms distinct: accepted (one acceptor voted), chosen (a global fact), decided (known
 * to one server) and executed.
 */

export type MultiRuleId = keyof MultiRuleFacts;

type SentenceFor<Rule extends MultiRuleId> = Sentence<MultiRuleFacts[Rule]>;

// ---- descriptions with several cases ----

const adoptBallot: SentenceFor<'acceptor.adopt'> = ({ ballot, before, votes, forgot }, me) => {
  const first = forgot ? ': it has lost its earlier promise' : ': it had promised nothing before';
  const why = before ? `, above its previous promise, ${formatBallot(before)}` : first;
  const detail =
    votes === 0 ? 'no accepted values' : phrase`${votes} accepted value${votes > 1 ? 's' : ''}`;
  return phrase`${me} promises ${formatBallot(ballot)} for every slot${why}. ${me} reports ${detail}.`;
};

const voteFor: SentenceFor<'acceptor.vote'> = (because, me) => {
  const { ballot, slot, value, stored, before: earlier } = because;
  const vote = phrase`${nameValue(value)} in slot ${slot} at ${formatBallot(ballot)}`;
  if (stored !== value)
    return phrase`${me} replies that it accepts ${vote}, but keeps ${nameValue(stored)}.`;
  const what = phrase`${me} accepts ${vote}`;
  if (!earlier) return explainAction(because, what, phrase`: that is the ballot it promised`);
  if (isSameBallot(earlier.ballot, ballot)) return phrase`${what} again, which changes nothing.`;
  const instead =
    earlier.value === value ? 'as it did at' : phrase`replacing ${nameValue(earlier.value)} at`;
  return phrase`${what}, ${instead} ${formatBallot(earlier.ballot)}.`;
};

const refuseP2A: SentenceFor<'acceptor.refuseP2A'> = ({ ballot, slot, promised }, me) => {
  const what = phrase`${me} rejects the accept for slot ${slot} at ${formatBallot(ballot)}`;
  if (compareBallots(promised, ballot) > 0)
    return phrase`${what}: it has promised ${formatBallot(promised)}, which is higher.`;
  return phrase`${what}: it has promised ${promised ? `only ${formatBallot(promised)}, not that ballot` : 'no ballot'}.`;
};

const elect: SentenceFor<'leader.elect'> = ({ ballot, seen, why, hasBug }, me) => {
  const asks = phrase`it sends prepare with ballot ${formatBallot(ballot)}`;
  const reasons: Record<ElectionReason, PhraseOrString> = {
    alone: phrase`${me} is the only server, so it starts an election immediately with ${formatBallot(ballot)}.`,
    silence: phrase`${me} has heard from no leader in two checks and starts an election: ${asks}.`,
    preempted: phrase`${me} is preempted by ${formatBallot(seen)} and retries immediately: ${asks}.`,
    unled: phrase`${me} has pre-votes from a majority and starts an election: ${asks}.`,
    'pause over': phrase`${me} ends its backoff and starts an election: ${asks}.`,
  };
  return why && !hasBug ? reasons[why] : phrase`${me} runs phase 1: ${asks}.`;
};

const answerPreVote: SentenceFor<'leader.answerFirst'> = ({ from, isLed, leader }, me) => {
  const what = phrase`${me} tells ${formatServer(from)} that it`;
  if (!isLed) return phrase`${what} has not heard from a leader either.`;
  return phrase`${what} ${formatServer(leader) === me ? 'leads' : phrase`has not timed out on ${formatServer(leader)}`}.`;
};

const countPreVoteReply: SentenceFor<'leader.countUnled'> = (because, me) => {
  const other = formatServer(because.from);
  if (because.isLed)
    return phrase`${other} still has a leader, so ${me} does not get that pre-vote.`;
  if (!because.counts) return phrase`${me} ignores ${other}’s pre-vote, which arrives too late.`;
  return phrase`${other} has not heard from a leader either, so ${me} counts that pre-vote: ${formatTally(because)}.`;
};

const follow: SentenceFor<'leader.follow'> = ({ ballot: higher, from }, me) => {
  const owner = higher.server;
  const detail = owner === from ? '' : phrase`, reported by ${formatServer(from)}`;
  return phrase`${me} now treats ${formatServer(owner)} as the leader: ${formatBallot(higher)} is the highest ballot it has seen${detail}.`;
};

/**
 * Describes a leader sending a heartbeat. It mentions the log's progress only once something is
 * decided.
 */
const describeHeartbeat: SentenceFor<'leader.beat'> = ({ decidedUpTo, cleared }, me) => {
  if (decidedUpTo === 0) return phrase`${me} sends a heartbeat: it is alive.`;
  const says = phrase`${me}’s heartbeat says that the log is decided`;
  if (cleared === decidedUpTo) return phrase`${says} and applied everywhere up to slot ${cleared}.`;
  const applied = cleared > 0 ? phrase`, and applied everywhere up to slot ${cleared}` : '';
  return phrase`${says} up to slot ${decidedUpTo}${applied}.`;
};

const lead: SentenceFor<'leader.lead'> = (because, me) => {
  const { open } = because;
  const rest =
    open === 0
      ? `The next command goes to slot ${because.next}.`
      : phrase`It has ${open} open slot${open > 1 ? 's' : ''} to finish first.`;
  const promises = isDoubtfulMajority(because)
    ? ''
    : phrase`: it has promises from ${formatMajority(because)}`;
  return phrase`${me} leads with ${formatBallot(because.ballot)}${promises}. ${rest}`;
};

const adoptValue: SentenceFor<'leader.adopt'> = (because, me) => {
  const { slot, value, reported, ballot } = because;
  const proposal = phrase`${nameValue(value)} in slot ${slot}, now with ${formatBallot(ballot)}`;
  return because.hasBug
    ? phrase`${me} proposes ${proposal}.`
    : phrase`${me} must propose ${proposal}: that value has the highest-ballot vote reported, at ${formatBallot(reported)}, and may be chosen.`;
};

const decide: SentenceFor<'leader.decide'> = (because, me) => {
  const { from, slot, ballot, value } = because;
  if (!because.accepted)
    return phrase`${me} wrongly counts ${formatPossessive(from, me)} rejection as a vote, and takes ${nameValue(value)} for decided in slot ${slot}.`;
  const entry = phrase`${nameValue(value)} in slot ${slot}`;
  return isDoubtfulMajority(because)
    ? phrase`${me} decides ${entry}.`
    : phrase`${me} has votes for ${entry} at ${formatBallot(ballot)} from ${formatMajority(because)}. ${me} decides that value.`;
};

const ignorePromise: SentenceFor<'leader.ignorePromise'> = (because, me) => {
  const { from, ballot: answered, promised, present, seen, isCounted } = because;
  const what = phrase`${me} ignores ${formatPossessive(from, me)} reply to prepare ${formatBallot(answered)}`;
  if (!isSameBallot(promised, answered))
    return phrase`${what}: ${formatServer(from)} rejected that ballot, having promised ${formatBallot(promised)}.`;
  if (!isSameBallot(answered, present) || !isSameBallot(present, seen) || !isCounted)
    return phrase`${what}: ${me} has abandoned that ballot.`;
  return phrase`${what}: ${formatServer(from)} has already been counted.`;
};

const dropRequest: SentenceFor<'leader.dropRequest'> = ({ value, seen }, me) => {
  const owner = seen?.server ?? null;
  const leader =
    owner === null
      ? ' and knows of no leader'
      : phrase` and believes that ${formatServer(owner)} does`;
  return phrase`${me} drops the request for ${nameValue(value)}: it does not lead${formatServer(owner) === me ? '' : leader}.`;
};

const ignoreVote: SentenceFor<'leader.ignoreVote'> = (because, me) => {
  const { from, ballot: answered, slot, accepted, promised, present, seen, cleared } = because;
  const what = phrase`${me} does not count ${formatPossessive(from, me)} reply to the accept for slot ${slot}`;
  if (!present || !isSameBallot(present, seen))
    return phrase`${what}: that reply is for ${formatBallot(answered)}, which ${me} has abandoned.`;
  if (!isSameBallot(answered, present))
    return phrase`${what}: that reply is for ${formatBallot(answered)}, but ${me}’s ballot is now ${formatBallot(present)}.`;
  if (!accepted)
    return phrase`${what}: ${formatServer(from)} rejected the accept, having promised ${promised ? formatBallot(promised) : 'no ballot'}.`;
  if (slot <= cleared) return phrase`${what}: that slot is cleared.`;
  return phrase`${what}: ${formatServer(from)} has already been counted.`;
};

const noteExecuted: SentenceFor<'leader.noteExecuted'> = (because, me) => {
  const { from, executed, bound, cleared } = because;
  const what = phrase`${me} learns that ${formatServer(from)} has applied ${upTo(executed)}`;
  return bound > cleared
    ? explainAction(because, what, phrase`: now every server has applied ${upTo(bound)}`)
    : phrase`${what}.`;
};

const learn: SentenceFor<'learner.decide'> = ({ from, slot, value, byVote, hasBug }, me) => {
  if (hasBug) return phrase`${me} takes ${nameValue(value)} for decided in slot ${slot}.`;
  const what = phrase`${me} knows that ${nameValue(value)} is decided in slot ${slot}`;
  if (formatServer(from) === me) return phrase`${what}.`;
  if (byVote)
    return phrase`${what}: ${formatServer(from)} says so, and ${me} accepted that value in ${formatServer(from)}’s ballot.`;
  return phrase`${what}: ${formatServer(from)} sent the decision.`;
};

// ---- all rules ----

export const MULTI_RULE_DESCRIPTIONS: RuleDescriptions<MultiRuleFacts> = {
  'acceptor.adopt': adoptBallot,
  'acceptor.promiseAgain': ({ from, ballot, hasBug }, me) =>
    phrase`${me} tells ${formatServer(from)}${hasBug ? '' : ' again'} that it has promised ${formatBallot(ballot)}.`,
  'acceptor.refuseP1A': ({ ballot, promised }, me) =>
    phrase`${me} rejects ${formatBallot(ballot)}: it has already promised ${formatBallot(promised)}, which is higher.`,
  'acceptor.vote': voteFor,
  'acceptor.refuseP2A': refuseP2A,
  'acceptor.ignoreCleared': ({ slot, cleared }, me) =>
    phrase`${me} ignores an accept for slot ${slot}: everything up to slot ${cleared} is cleared.`,

  'leader.miss': (because, me) =>
    explainAction(
      because,
      phrase`${me} has not heard from ${silentLeader(because.leader, me)} since ${because.isRestarted ? 'it restarted its check timer' : 'the last check'}`,
      `. After one more silent check, ${me} starts an election`,
    ),
  'leader.elect': elect,
  'leader.askAgain': ({ ballot, silent }, me) =>
    phrase`${me} retransmits the prepare for ${formatBallot(ballot)}: it has no reply from ${formatAnyServer(silent)}.`,
  'leader.follow': follow,
  'leader.stepDown': ({ ballot, higher, from }, me) =>
    phrase`${formatServer(from)} reports the higher ballot ${formatBallot(higher)}, so ${me} is preempted and abandons ${formatBallot(ballot)}.`,
  'leader.leaveLead': ({ ballot, from, slot, cleared }, me) =>
    phrase`${me} abandons ${formatBallot(ballot)}: it lacks ${formatSlotRange(slot, cleared)}, which ${formatServer(from)} has applied and cleared. Only a server that has applied that much can lead.`,
  'leader.noQuorum': ({ ballot }, me) =>
    phrase`${me} abandons ${formatBallot(ballot)}: it has not heard from a majority in time. Servers that still hear it would otherwise refuse to elect another leader.`,
  'leader.askFirst': ({ leader }, me) =>
    phrase`${me} still has not heard from ${silentLeader(leader, me)}: before starting an election, it asks the others for a pre-vote.`,
  'leader.answerFirst': answerPreVote,
  'leader.countUnled': countPreVoteReply,
  'leader.countPromise': (because, me) =>
    phrase`${me} counts ${formatPossessive(because.from, me)} promise of ${formatBallot(because.ballot)}: ${formatTally(because)}.`,
  'leader.ignorePromise': ignorePromise,
  'leader.lead': lead,
  'leader.adopt': adoptValue,
  'leader.fillGap': (because, me) =>
    explainAction(
      because,
      phrase`${me} proposes ${nameNewValue(because.value)} in slot ${because.slot}`,
      phrase`: its majority reports no accepted value there, and nothing after a hole can be applied`,
    ),
  'leader.propose': ({ slot, value, ballot }, me) =>
    phrase`${me} believes it leads, so it proposes ${nameNewValue(value)} in slot ${slot} with ${formatBallot(ballot)} without another phase 1.`,
  'leader.proposeNothing': ({ slot, value, decided }, me) =>
    phrase`${me} receives the request for ${nameValue(value)} again: that request is ${decided ? phrase`decided` : 'proposed'} in slot ${slot ?? 0} already.`,
  'leader.dropRequest': dropRequest,
  'leader.countVote': (because, me) =>
    because.accepted
      ? phrase`${me} counts ${formatPossessive(because.from, me)} vote in slot ${because.slot} at ${formatBallot(because.ballot)}: ${formatTally(because)}.`
      : phrase`${me} wrongly counts ${formatPossessive(because.from, me)} rejection as a vote in slot ${because.slot}: ${formatTally(because)}.`,
  'leader.decide': decide,
  'leader.ignoreVote': ignoreVote,
  'leader.sendP1A': ({ to, ballot, promised }, me) =>
    phrase`${me} sends ${formatServer(to)} the prepare of ${formatBallot(ballot)} again: ${formatServer(to)} replied that it has promised ${promised ? phrase`only ${formatBallot(promised)}` : 'no ballot'}, and so cannot vote.`,
  'leader.beat': describeHeartbeat,
  'leader.resend': ({ slots }, me) =>
    phrase`${me} retransmits the accept for ${slotsIn(slots)}: it has no majority there yet.`,
  'leader.noteExecuted': noteExecuted,
  'leader.teach': ({ to, first, last }, me) =>
    phrase`${formatServer(to)} reported that it is behind, so ${me} tells ${formatServer(to)} what is decided in ${formatSlotRange(first, last)}.`,

  'learner.attach': ({ size }, me) =>
    phrase`${me} attaches its log, which holds ${size === 0 ? 'no' : size} decided ${size === 1 ? 'slot' : 'slots'}.`,
  'learner.merge': ({ from, first, count }, me) =>
    phrase`${me} merges the log that ${formatServer(from)} attached, and learns what is decided in slot ${first}${count > 1 ? ` and ${pluralize(count - 1, 'later slot')}` : ''}.`,
  'learner.decide': learn,
  'learner.execute': ({ first, last, ...context }, me) =>
    explainAction(
      context,
      phrase`${me} applies ${formatSlotRange(first, last)}`,
      phrase`: everything up to there is decided`,
    ),
  'learner.hole': ({ hole, last }, me) =>
    phrase`${me} must not apply slot ${last} yet: it does not yet know what is decided in slot ${hole}.`,
  'learner.report': ({ from, executed }, me) =>
    phrase`${me} answers ${formatServer(from)}’s heartbeat: it has applied ${upTo(executed)}.`,
  'learner.lost': ({ from, slot }, me) =>
    phrase`${me} lacks slot ${slot}, which ${formatServer(from)} has cleared: unless another server still has it, ${me} can never catch up without a snapshot.`,

  'log.clear': ({ first, last, ...context }, me) =>
    explainAction(
      context,
      phrase`${me} clears ${formatSlotRange(first, last)}`,
      phrase`: every server has applied ${itOrThem(first, last)}`,
    ),
};

// ---- helpers ----

const upTo = (last: number) => (last > 0 ? `everything up to slot ${last}` : 'nothing yet');

const itOrThem = (first: number, last: number) => (first === last ? 'it' : 'them');

function silentLeader(leader: Address | null, me: string): string {
  return leader !== null && formatServer(leader) !== me ? formatServer(leader) : 'any leader';
}

const slotsIn = (slots: readonly number[]) =>
  `slot${slots.length > 1 ? 's' : ''} ${formatList(slots.map(String))}`;
