import { type Ballot, compareBallots, isSameBallot } from '../../shared/ballot.ts';
import type { Vote } from '../../shared/vote.ts';
import { getSlotFacts, type HistoryVariables } from '../historyVariables.ts';
import { getVoteQuorum, proposalEvidence } from './proof.ts';
import type { PropertyInfo, SafetyProperty } from './property.ts';
import type { ChecksAdapter, StepChecks } from './stepChecks.ts';

// Properties of the commands that leaders propose, shared by the leader-based protocols.

/**
 * What one step changed at one server. It is the input of the safety properties that check leaders'
 * proposals.
 */
export interface ProposalStep {
  /** Slots whose vote or decision changed, ascending. */
  readonly changed: readonly number[];
  /** Slots whose leader proposal or vote count changed, ascending. */
  readonly proposalSlots: readonly number[];
  /** The history variables after the step. */
  readonly facts: HistoryVariables;
}

function proposalProperty(
  info: Omit<PropertyInfo, 'scope' | 'of'>,
  checks: StepChecks<ProposalStep>,
) {
  return { info, checks };
}

/** The slots whose proposal, vote or decision changed in this step. */
function slotsOf({ changed, proposalSlots }: ProposalStep): readonly number[] {
  return [...changed, ...proposalSlots];
}

const anySlot = ({ changed, proposalSlots }: ProposalStep) =>
  changed.length > 0 || proposalSlots.length > 0;

/**
 * The property that a leader proposes at most one command per slot in each ballot (PMMC's invariant
 * C1).
 */
const oneCommandPerBallotProperty = proposalProperty(
  {
    id: 'MP-one-command',
    kind: 'rule',
    alsoKnownAs: ['C1', 'L1'],
    says: 'A leader proposes at most one command per slot in each ballot.',
  },
  {
    concerns: ({ proposalSlots }) => proposalSlots.length > 0,
    check(view) {
      for (const slot of slotsOf(view)) {
        const { asked } = getSlotFacts(view.facts, slot);
        const twice = asked.find(({ ballot }, i) =>
          asked.some((other, j) => j < i && isSameBallot(other.ballot, ballot)),
        );
        if (twice) return { slot, ...twice };
      }
      return null;
    },
    prove: (_step, facts, { slot, ballot }) => {
      const { asked } = getSlotFacts(facts, slot as number);
      return {
        deeds: asked
          .filter((vote) => isSameBallot(vote.ballot, ballot as Ballot))
          .map(proposalEvidence),
      };
    },
  },
);

/**
 * The property that no higher ballot proposes a value other than the chosen one (PMMC's invariant
 * C2). It is also violated if the lower ballot reaches its majority only after the higher one has
 * proposed.
 */
const safeCommandProperty = proposalProperty(
  {
    id: 'MP-safe-command',
    kind: 'rule',
    alsoKnownAs: ['C2', 'L2', 'SD-P2c'],
    says: 'Once a value is chosen in a slot, no other value is proposed there in a higher ballot.',
  },
  {
    concerns: anySlot,
    check(view) {
      for (const slot of slotsOf(view)) {
        const { asked, chosen } = getSlotFacts(view.facts, slot);
        for (const choice of chosen) {
          const unsafe = asked.find((vote) => isUnsafe(vote, choice));
          if (unsafe) return { slot, ...unsafe, chosen: choice.value, at: choice.ballot };
        }
      }
      return null;
    },
    prove: (_step, facts, { slot, ballot, value, chosen, at }) => {
      const choice = { ballot: at, value: chosen } as Vote;
      const quorums = [getVoteQuorum(facts, slot as number, choice)];
      return { quorums, deeds: [proposalEvidence({ ballot, value } as Vote)] };
    },
  },
);

const isUnsafe = (asked: Vote, choice: Vote) =>
  compareBallots(asked.ballot, choice.ballot) > 0 && asked.value !== choice.value;

export function createProposalProperties(
  createChecks: ChecksAdapter<ProposalStep>,
): readonly SafetyProperty[] {
  return [oneCommandPerBallotProperty, safeCommandProperty].map(({ info, checks }) => {
    return { ...info, scope: 'server', of: 'server', ...createChecks(checks) };
  });
}
