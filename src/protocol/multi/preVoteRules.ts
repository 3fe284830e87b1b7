import { explain } from '../../base/actor';
import type { Outbox } from '../../base/stepper';
import { sameBallot } from '../ballot';
import { majorityOf } from '../quorum';
import { checkLater, type ElectionRules, idle, ownerSeen, toEach } from './electionRules';
import type {
  Inquiry,
  LeaderContext,
  PreVoteEvent,
  PreVoteReplyEvent,
  PromiseEvent,
  SeenEvent,
} from './leader';
import type { Letter } from './letters';
import { HEARTBEAT } from './settings';

type Ruling = Partial<LeaderContext> & Outbox<Letter>;

/** Whoever misses the leader asks the others before it runs: one that only it cannot hear is no reason to. */
export function askFirst(rules: ElectionRules, leader: LeaderContext): Ruling {
  const { self, servers, seen, inquiry } = leader;
  const ballot = rules.nextBallot(leader, seen);
  // Each question is another one to the dice, or what was lost once would be lost for ever.
  const nth = (inquiry?.nth ?? 0) + 1;
  const others = servers.filter((server) => server !== self);
  return {
    misses: leader.misses + 1,
    inquiry: { ballot, nth, unled: [self] },
    outbox: [
      explain('leader.askFirst', { ballot, leader: ownerSeen(leader) }),
      ...toEach(others, { kind: 'pre-vote', ballot, attempt: nth }),
      checkLater(leader),
    ],
  };
}

/** It has a leader as long as no check in a row has missed one. */
export function answer(leader: LeaderContext, event: PreVoteEvent): Ruling {
  const { self, seen, heard, misses } = leader;
  const isLed = seen !== null && seen.server !== self && (heard || misses === 0);
  return reply(leader, event, isLed);
}

export function answerAsLeader(leader: LeaderContext, event: PreVoteEvent): Ruling {
  return reply(leader, event, true);
}

function reply(leader: LeaderContext, event: PreVoteEvent, isLed: boolean): Ruling {
  const { from, ballot, attempt } = event;
  const { seen } = leader;
  const message = { kind: 'pre-vote-reply', ballot, isLed, seen, attempt } as const;
  return {
    outbox: [
      explain('leader.answerFirst', { from, isLed, leader: ownerSeen(leader) }),
      ...toEach([from], message),
    ],
  };
}

/** Answers to its present question count, and only while it still misses the leader. */
function isUnled({ inquiry, heard, misses }: LeaderContext, event: PreVoteReplyEvent): boolean {
  const isPresent =
    inquiry !== undefined &&
    inquiry.nth === event.attempt &&
    sameBallot(inquiry.ballot, event.ballot);
  return isPresent && !event.isLed && !heard && misses > 0;
}

function withAnswer(rules: ElectionRules, { inquiry }: LeaderContext, { from }: PreVoteReplyEvent) {
  const { unled } = inquiry as Inquiry;
  return rules.isCounted(unled, from) ? unled : [...unled, from];
}

export function completesMajority(
  rules: ElectionRules,
  leader: LeaderContext,
  event: PreVoteReplyEvent,
): boolean {
  const needed = rules.promisesNeeded(leader.servers.length);
  return isUnled(leader, event) && withAnswer(rules, leader, event).length >= needed;
}

export function countUnled(
  rules: ElectionRules,
  leader: LeaderContext,
  event: PreVoteReplyEvent,
): Ruling {
  const { from, isLed } = event;
  const counts = isUnled(leader, event);
  const unled = counts ? withAnswer(rules, leader, event) : [];
  const majority = majorityOf(leader.servers.length);
  return {
    ...(counts && { inquiry: { ...(leader.inquiry as Inquiry), unled } }),
    outbox: [explain('leader.countUnled', { from, isLed, counts, count: unled.length, majority })],
  };
}

// ---- CheckQuorum (Raft) -------------------------------------------------------------------------------------------
// A server that hears the owner of the highest ballot refuses pre-votes. An owner that reaches only a minority must
// therefore fall silent, or it keeps a connected majority from electing anyone.

/** How often a candidate sends its P1A before it gives up. */
const MAX_ATTEMPTS = 4;

export function checksQuorum(rules: ElectionRules, { preemption }: LeaderContext): boolean {
  return rules.checksQuorum && preemption === 'pre-vote';
}

function hasQuorum({ answered = [], servers }: LeaderContext): boolean {
  return answered.length + 1 >= majorityOf(servers.length);
}

/** True at the second check in a row without answers from a majority. */
export function hasLostQuorum(rules: ElectionRules, leader: LeaderContext): boolean {
  return checksQuorum(rules, leader) && !hasQuorum(leader) && leader.misses > 0;
}

export function hasFailedElection(rules: ElectionRules, leader: LeaderContext): boolean {
  return checksQuorum(rules, leader) && leader.attempts >= MAX_ATTEMPTS;
}

export function isNewAnswer(
  rules: ElectionRules,
  leader: LeaderContext,
  event: SeenEvent,
): boolean {
  if (!checksQuorum(rules, leader) || !sameBallot(event.ballot, leader.ballot)) return false;
  return event.from !== leader.self && !leader.answered?.includes(event.from);
}

/** The promises that elect a leader count as its first answers. */
export function firstAnswers(
  rules: ElectionRules,
  leader: LeaderContext,
  event: PromiseEvent,
): Partial<LeaderContext> {
  if (!checksQuorum(rules, leader)) return {};
  const promisers = [...leader.reports, event].map(({ from }) => from);
  return { answered: promisers.filter((server) => server !== leader.self) };
}

export function noteAnswer({ answered = [] }: LeaderContext, { from }: SeenEvent): Ruling {
  return { answered: [...answered, from], outbox: [] };
}

export function checkQuorum(leader: LeaderContext): Ruling {
  const outbox = [checkLater(leader)];
  return hasQuorum(leader) ? { answered: [], misses: 0, outbox } : { misses: 1, outbox };
}

export function giveUp(leader: LeaderContext): Ruling {
  return {
    ...idle(leader.servers),
    answered: [],
    heard: false,
    misses: 0,
    outbox: [
      explain('leader.noQuorum', { ballot: leader.ballot }),
      { type: 'cancelTimer', name: HEARTBEAT },
      checkLater(leader),
    ],
  };
}
