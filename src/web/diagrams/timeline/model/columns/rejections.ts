/*
 * Determines what a proposer did with the rejections that it received, from the rules that its
 * state machine fired.
 */

import { getMessageFateAt, type TracedMessage } from '#engine/history/runTrace';
import type { ContestBallot } from '#engine/narration/facts/ballots/contest';
import type { RunSource } from '#engine/narration/facts/recentEvents';
import { getMessageCategory } from '#protocols/registry/messages';

const ENDING_RULES = [
  'proposer.loseRound',
  'leader.stepDown',
  'scout.preempted',
  'commander.preempted',
];
/**
 * The rules that show that a proposer acted on a rejection. The voting rules are included because a
 * bug can make a leader count a rejection as a vote.
 */
const COUNTING_RULES = [
  ...ENDING_RULES,
  'proposer.noteRejection',
  'leader.countVote',
  'leader.decide',
];

/**
 * Caches the ids of the rules that fired when a message arrived, because reading an old event may
 * replay it.
 */
const FIRED_RULES = new WeakMap<TracedMessage, readonly string[]>();

/**
 * Returns the ids of the protocol rules that fired when this reply arrived, or null if it has not
 * arrived.
 */
function listFiredRules(source: RunSource, reply: TracedMessage): readonly string[] | null {
  if (getMessageFateAt(reply, source.eventIndex) !== 'received') return null;
  const rules =
    FIRED_RULES.get(reply) ??
    source.records.recordAt(reply.endEventIndex as number)?.explanations.map(({ rule }) => rule) ??
    [];
  FIRED_RULES.set(reply, rules);
  return rules;
}

export const wasIgnored = (source: RunSource, rejection: TracedMessage): boolean =>
  listFiredRules(source, rejection)?.every((rule) => !COUNTING_RULES.includes(rule)) ?? false;

/** Whether the proposer gave up this ballot because of a rejection, in either phase. */
export const wasGivenUp = (source: RunSource, { messages }: ContestBallot): boolean =>
  messages
    .filter(({ message }) => getMessageCategory(message) === 'reject')
    .some((one) => listFiredRules(source, one)?.some((rule) => ENDING_RULES.includes(rule)));
