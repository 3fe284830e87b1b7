import { type ComparedValues, compared } from '#protocols/api/properties/comparedValues';
import {
  getChosenQuorums,
  getVoteQuorum,
  type PartialProof,
  proposalEvidence,
  type ServerEvidence,
  toVoteQuorum,
} from '#protocols/api/properties/proof';
import type { SafetyProperty } from '#protocols/api/properties/property';
import { compareBallots, isSameBallot } from '#protocols/shared/ballot';
import type { Value } from '#protocols/shared/value';
import type { Vote } from '#protocols/shared/vote';
import type { RuleFacts } from '#simulator/actor';
import type { Address } from '#simulator/address';
import { getSlotFacts, type HistoryVariables, type SlotFacts } from '../recordFacts.ts';
import { ACCEPTOR_PROPERTIES } from './acceptors.ts';
import { slotProperty } from './slotStep.ts';

/**
 * Returns the first chosen value in the slot that satisfies `matches`, or else the first such value
 * that a server has learned.
 */
function findOutcome(known: SlotFacts, matches: (held: { value: Value }) => boolean) {
  return known.chosen.find(matches) ?? known.learned.find(matches);
}

/**
 * Returns the evidence about a slot for a violation's proof: every value chosen in it, and what
 * each server decided.
 */
function outcomes(facts: HistoryVariables, seq: number): PartialProof {
  const evidence = getSlotFacts(facts, seq).learned.map(({ server, value }): ServerEvidence => {
    return { node: server, did: 'learned', ballot: null, value };
  });
  return { quorums: getChosenQuorums(facts, seq), deeds: evidence };
}

const proveByOutcomes = (_step: unknown, facts: HistoryVariables, { seq }: RuleFacts) =>
  outcomes(facts, seq as number);

export const agreementProperty = slotProperty(
  {
    id: 'SD-agreement',
    kind: 'outcome',
    alsoKnownAs: ['R1'],
    says: 'At most one value is ever chosen in an instance, and all servers learn the same value.',
  },
  {
    concerns: ({ chose, learned }) => chose || learned,
    check({ known }) {
      const [first] = known.chosen.length > 0 ? known.chosen : known.learned;
      if (!first) return null;
      const other = findOutcome(known, ({ value }) => value !== first.value);
      return other ? { values: [first.value, other.value] } : null;
    },
    prove: proveByOutcomes,
  },
);

export const validityProperty = slotProperty(
  {
    id: 'SD-validity',
    kind: 'outcome',
    says: 'Only a proposed value can be chosen or learned.',
  },
  {
    concerns: ({ chose, learned }) => chose || learned,
    check({ known }) {
      const unproposed = findOutcome(known, ({ value }) => !known.proposed.includes(value));
      if (!unproposed) return null;
      return { value: unproposed.value, ...compared({ requestedValues: known.proposed }) };
    },
    prove: proveByOutcomes,
  },
);

export const learnedIsChosenProperty = slotProperty(
  {
    id: 'SD-learned-chosen',
    kind: 'rule',
    says: 'A value that a server considers decided has been chosen by a majority.',
  },
  {
    concerns: ({ learned }) => learned,
    check({ known, step }) {
      const early = known.learned.find(
        ({ value }) => !known.chosen.some((choice) => choice.value === value),
      );
      if (!early) return null;
      const { ended } = step.outcome;
      const cause = ended?.how === 'received' ? ended.wire : null;
      const values: ComparedValues = cause
        ? { decidedOn: { kind: cause.message.kind, from: cause.from } }
        : {};
      return { learner: early.server, value: early.value, ...compared(values) };
    },
    prove: (_step, facts, { seq, value }) => ({
      ...outcomes(facts, seq as number),
      // The acceptors that voted for the value, too few in every ballot.
      quorums: getSlotFacts(facts, seq as number)
        .ballots.filter((votes) => votes.value === value)
        .map(toVoteQuorum),
    }),
  },
);

export const stabilityProperty = slotProperty(
  { id: 'SD-stability', kind: 'rule', says: 'A decided value never changes.' },
  {
    concerns: ({ previous, is }) => (previous?.decided ?? null) !== null && is !== undefined,
    check({ previous, is }) {
      const [old, now] = [previous?.decided ?? null, is?.decided ?? null];
      return is && old !== null && old !== now ? { before: old, after: now } : null;
    },
    prove: (_step, facts, { seq, server, before, after }) => {
      const decision = { node: server as Address, did: 'learned', ballot: null } as const;
      return {
        quorums: getChosenQuorums(facts, seq as number),
        deeds: [
          { ...decision, value: before as Value },
          { ...decision, value: after as Value | null, isCurrent: true },
        ],
      };
    },
  },
);

export const oneValuePerBallotProperty = slotProperty(
  {
    id: 'SD-one-value-per-n',
    kind: 'rule',
    alsoKnownAs: ['A4'],
    says: 'Only one value is ever proposed or accepted in a ballot.',
  },
  {
    concerns: ({ voted, proposed }) => voted || proposed,
    check({ known, hasOwnBallots }) {
      const twice = secondValue(known.ballots) ?? (hasOwnBallots ? secondValue(known.asked) : null);
      return twice && { ballot: twice.ballot };
    },
    prove: (_step, facts, { seq, ballot }) => {
      const { ballots, asked } = getSlotFacts(facts, seq as number);
      const isIt = (vote: Vote) => isSameBallot(vote.ballot, ballot as Vote['ballot']);
      const quorums = ballots.filter(isIt).map(toVoteQuorum);
      return { quorums, deeds: asked.filter(isIt).map(proposalEvidence) };
    },
  },
);

/**
 * Returns the first vote whose ballot already appears earlier in the list, or null if there is
 * none.
 */
function secondValue(votes: readonly Vote[]): Vote | null {
  for (let i = 1; i < votes.length; i++) {
    const vote = votes[i] as Vote;
    for (let j = 0; j < i; j++)
      if (isSameBallot((votes[j] as Vote).ballot, vote.ballot)) return vote;
  }
  return null;
}

export const chosenIsAdoptedProperty = slotProperty(
  {
    id: 'SD-future',
    kind: 'rule',
    alsoKnownAs: ['A5'],
    says: 'Once a value is chosen, no other value is proposed or accepted at a higher ballot.',
  },
  {
    concerns: ({ voted, proposed, known }) => (voted || proposed) && known.chosen.length > 0,
    check({ known, hasOwnBallots }) {
      for (const choice of known.chosen) {
        // A leader's proposals are covered by MP-safe-command.
        const other =
          otherAbove(known.ballots, choice) ??
          (hasOwnBallots ? otherAbove(known.asked, choice) : null);
        if (other)
          return {
            chosen: choice.value,
            at: choice.ballot,
            ballot: other.ballot,
            value: other.value,
          };
      }
      return null;
    },
    prove: (_step, facts, { seq, chosen, at, ballot, value }) => {
      const slot = seq as number;
      const [low, high] = [{ ballot: at, value: chosen } as Vote, { ballot, value } as Vote];
      const quorums = [getVoteQuorum(facts, slot, low), getVoteQuorum(facts, slot, high)];
      return { quorums, deeds: [proposalEvidence(high)] };
    },
  },
);

function otherAbove(votes: readonly Vote[], choice: Vote): Vote | undefined {
  for (const vote of votes)
    if (vote.value !== choice.value && compareBallots(vote.ballot, choice.ballot) > 0) return vote;
  return undefined;
}

/** Properties that hold for each slot independently. */
export const SINGLE_DECREE_PROPERTIES: readonly SafetyProperty[] = [
  agreementProperty,
  validityProperty,
  learnedIsChosenProperty,
  stabilityProperty,
  ...ACCEPTOR_PROPERTIES,
  oneValuePerBallotProperty,
  chosenIsAdoptedProperty,
];
