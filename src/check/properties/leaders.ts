import type { ClusterMessage, ObservedStep } from '../../cluster/world';
import { getAt } from '../../lib/intMap';
import { type Ballot, compareBallots, isSameBallot } from '../../paxos/ballot';
import { decodeOperation, encodeOperation, isSameOperation } from '../../paxos/kv';
import { NO_OP, type Value } from '../../paxos/value';
import type { Vote } from '../../paxos/vote';
import type { RuleFacts } from '../../sim/actor';
import { type GhostFacts, getSlotFacts, wasIssued } from '../recordFacts';
import { type LeaderStep, leaderServerProperty, sendsMessageOfKind } from './leaderStep';
import { getChosenQuorums, getVoteQuorum, type PartialProof, type ServerEvidence } from './proof';
import type { SafetyProperty } from './property';

// Properties of what a leader proposes, counts and announces.

const LEADER_MESSAGE_KINDS = ['p1a', 'p2a', 'heartbeat', 'decision'] as const;
type LeaderMessage = Exclude<
  Extract<ClusterMessage, { kind: (typeof LEADER_MESSAGE_KINDS)[number] }>,
  { protocol: 'pmmc' }
>;

export const uniqueLeaderProperty = leaderServerProperty(
  {
    id: 'MP-leader-unique-per-ballot',
    says: 'Only the owner of a ballot speaks in its name, and asks for votes only while it leads.',
  },
  {
    concerns: (view) => sendsMessageOfKind(view, LEADER_MESSAGE_KINDS),
    check({ is, server, step, facts }) {
      const leads = is.leader.value === 'leading';
      for (const { wire: envelope } of step.outcome.posted) {
        const { message } = envelope;
        if (!isLeaderMessage(message)) continue;
        const { kind, ballot } = message;
        const own = ballot.server === server && isSameBallot(ballot, is.leader.context.ballot);
        const asked = kind !== 'p2a' || wasIssued(facts, message.slot, ballot, message.value);
        if (!own || !asked || !(leads || kind === 'p1a')) return { kind, ballot };
      }
      return null;
    },
    prove: (_step, _facts, { ballot }) => ({ nodes: [(ballot as Ballot).server] }),
  },
);

function isLeaderMessage(message: ClusterMessage): message is LeaderMessage {
  return (LEADER_MESSAGE_KINDS as readonly string[]).includes(message.kind);
}

/** The slots whose proposal, vote or decision changed in this step. */
function slotsOf({ changed, proposalSlots }: LeaderStep): readonly number[] {
  return [...changed, ...proposalSlots];
}

const anySlot = ({ changed, proposalSlots }: LeaderStep) =>
  changed.length > 0 || proposalSlots.length > 0;

const proposalEvidence = ({ ballot, value }: Vote): ServerEvidence => {
  return { node: ballot.server, did: 'asked', ballot, value };
};

/** PMMC's invariant C1. */
export const oneCommandPerBallotProperty = leaderServerProperty(
  {
    id: 'MP-one-command',
    alsoKnownAs: ['C1', 'L1'],
    says: 'A leader asks for one command a slot in one ballot.',
    protocols: ['multi', 'pmmc'],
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
 * PMMC's invariant C2, checked in both orders: the lower ballot may also reach its majority later.
 */
export const safeCommandProperty = leaderServerProperty(
  {
    id: 'MP-safe-command',
    alsoKnownAs: ['C2', 'L2', 'SD-P2c'],
    says: 'Where a value is chosen, a leader of a higher ballot asks for that value.',
    protocols: ['multi', 'pmmc'],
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

export const voteMatchProperty = leaderServerProperty(
  {
    id: 'MP-vote-match',
    alsoKnownAs: ['SD-quorum-distinct'],
    says: 'Every vote that a leader counts was given: in its ballot, in that slot, for that value.',
  },
  {
    concerns: ({ proposalSlots }) => proposalSlots.length > 0,
    check({ is, proposalSlots, facts }) {
      const { ballot, proposals } = is.leader.context;
      for (const slot of proposalSlots) {
        const proposal = getAt(proposals, slot);
        if (!proposal) continue;
        const { value, votes } = proposal;
        const given = getSlotFacts(facts, slot).ballots.find(
          (cast) => cast.value === value && isSameBallot(cast.ballot, ballot),
        );
        const voters = votes.filter((voter, i) => {
          return !given?.acceptors.includes(voter) || votes.indexOf(voter) < i;
        });
        if (voters.length > 0) return { slot, ballot, value, voters };
      }
      return null;
    },
    prove: (_step, facts, { slot, ballot, value, voters }) => ({
      quorums: [getVoteQuorum(facts, slot as number, { ballot, value } as Vote)],
      nodes: voters as readonly number[],
    }),
  },
);

export const commandValidityProperty = leaderServerProperty(
  {
    id: 'MP-validity',
    says: 'A leader asks only for commands that a client gave, and for no-ops.',
  },
  {
    concerns: ({ proposalSlots }) => proposalSlots.length > 0,
    check({ is, proposalSlots, facts }) {
      for (const slot of proposalSlots) {
        const value = getAt(is.leader.context.proposals, slot)?.value;
        if (value !== undefined && !wasSubmitted(value, facts)) return { slot, value };
      }
      return null;
    },
  },
);

function wasSubmitted(value: Value, { commands, calls }: GhostFacts): boolean {
  if (value === NO_OP || commands.includes(value)) return true;
  const operation = decodeOperation(value);
  const call = calls.findLast((known) => isSameOperation(operation, known));
  return call !== undefined && encodeOperation(call) === value;
}

/** Covers messages. A server's own decisions are covered by SD-learned-chosen. */
export const announcedIsChosenProperty = leaderServerProperty(
  {
    id: 'MP-learned-chosen',
    says: 'What a server tells others to be decided has been chosen.',
  },
  {
    concerns: (view) => sendsMessageOfKind(view, ['p2a', 'heartbeat', 'decision']),
    check({ is, step, facts }) {
      for (const { wire: envelope } of step.outcome.posted) {
        const untrue = findFalselyAnnouncedSlot(
          envelope.message,
          is.learner.context.executed,
          facts,
        );
        if (untrue !== null) return { kind: envelope.message.kind, slot: untrue };
      }
      return null;
    },
    prove: proveByChosen,
  },
);

function proveByChosen(_step: ObservedStep, facts: GhostFacts, { slot }: RuleFacts): PartialProof {
  return { quorums: getChosenQuorums(facts, slot as number) };
}

/** The first slot that the message wrongly announces as decided, or null. */
function findFalselyAnnouncedSlot(
  message: ClusterMessage,
  executed: number,
  facts: GhostFacts,
): number | null {
  if ('protocol' in message) return null;
  const isChosen = (slot: number, value: Value) =>
    getSlotFacts(facts, slot).chosen.some((choice) => choice.value === value);
  switch (message.kind) {
    case 'p2a':
    case 'heartbeat':
      return message.decidedUpTo > executed ? message.decidedUpTo : null;
    case 'decision': {
      const wrong = message.values.findIndex((value, i) => !isChosen(message.first + i, value));
      return wrong < 0 ? null : message.first + wrong;
    }
    default:
      return null;
  }
}

export const LEADER_PROPERTIES: readonly SafetyProperty[] = [
  uniqueLeaderProperty,
  oneCommandPerBallotProperty,
  safeCommandProperty,
  voteMatchProperty,
  commandValidityProperty,
  announcedIsChosenProperty,
];
