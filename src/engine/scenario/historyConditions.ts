/*
 * Evaluates the scenario conditions that depend only on the history variables (the record of all
 * promises, votes and decisions so far). It also exports the lookups on which each condition is
 * based.
 */

import { keysFrom } from '#lib/intMap';
import type { ClerkCall } from '#protocols/api/clerkCalls';
import { getSlotFacts, type HistoryVariables } from '#protocols/api/historyVariables';
import { type Ballot, formatBallot, maxBallot } from '#protocols/shared/ballot';
import { NO_OP } from '#protocols/shared/kv/index';
import type { Value } from '#protocols/shared/value';
import type { Vote } from '#protocols/shared/vote';
import { parseAddress } from '#simulator/address';
import type { AllowedValues, Condition } from './format/index.ts';

export type Test<Key extends keyof Condition> = NonNullable<Condition[Key]>;

/**
 * Returns the slots that a condition covers: `slot` if it is given, or else every slot in which
 * anything has happened.
 */
export const listSlots = ({ instances }: HistoryVariables, slot?: number): readonly number[] =>
  slot === undefined ? keysFrom(instances, 0) : [slot];

const isAllowed = (allowed: AllowedValues | undefined, value: Value): boolean =>
  allowed === undefined || allowed.includes(value === NO_OP ? null : value);

export const isWantedVote = ({ allowed, ballot }: Test<'chosen'>, vote: Vote): boolean =>
  isAllowed(allowed, vote.value) && (ballot === undefined || formatBallot(vote.ballot) === ballot);

export const listChosenSlots = (test: Test<'chosen'>, facts: HistoryVariables): readonly number[] =>
  listSlots(facts, test.slot).filter((slot) =>
    getSlotFacts(facts, slot).chosen.some((choice) => isWantedVote(test, choice)),
  );

export const chosenHolds = (test: Test<'chosen'>, facts: HistoryVariables): boolean =>
  listChosenSlots(test, facts).length >= (test.times ?? 1);

/** Returns the name of the server that owns a ballot, such as "S3" for "2.S3". */
export const getBallotOwner = (ballot: string): string => ballot.slice(ballot.indexOf('.') + 1);

/**
 * Returns the highest ballot begun so far by the server that owns `test.ballot`, either as a
 * candidate for leader or in an instance.
 */
export function findHighestBallot(test: Test<'began'>, facts: HistoryVariables): Ballot | null {
  const owner = parseAddress(getBallotOwner(test.ballot)) ?? 0;
  const asCandidate = facts.campaigns[owner - 1]?.ballot ?? null;
  return listSlots(facts, test.seq)
    .flatMap((slot) => getSlotFacts(facts, slot).begun)
    .filter(({ proposer }) => proposer === owner)
    .reduce<Ballot | null>((highest, { ballot }) => maxBallot(highest, ballot), asCandidate);
}

export function beganHolds(test: Test<'began'>, facts: HistoryVariables): boolean {
  const highest = findHighestBallot(test, facts);
  return highest !== null && highest.round >= Number.parseInt(test.ballot, 10);
}

type PeerInSlot = Pick<Test<'learned'>, 'peer' | 'seq'>;

/** Returns the values for which the peer has begun phase 2 in instance `seq`, oldest first. */
export const listIssuedValues = ({ peer, seq }: PeerInSlot, facts: HistoryVariables): Value[] =>
  getSlotFacts(facts, seq)
    .asked.filter(({ ballot }) => ballot.server === parseAddress(peer))
    .map(({ value }) => value);

export const issuedHolds = (test: Test<'issued'>, facts: HistoryVariables): boolean =>
  listIssuedValues(test, facts).some((value) => isAllowed(test.allowed, value));

export const listLearnedValues = ({ peer, seq }: PeerInSlot, facts: HistoryVariables): Value[] =>
  getSlotFacts(facts, seq)
    .learned.filter(({ server }) => server === parseAddress(peer))
    .map(({ value }) => value);

export const learnedHolds = (test: Test<'learned'>, facts: HistoryVariables): boolean =>
  listLearnedValues(test, facts).some((value) => isAllowed(test.allowed, value));

export function findCall(
  { clerk, nth }: Test<'result'>,
  { calls }: HistoryVariables,
): ClerkCall | undefined {
  const address = parseAddress(clerk);
  const own = calls.filter((call) => call.clerk === address);
  return own[(nth ?? own.length) - 1];
}
