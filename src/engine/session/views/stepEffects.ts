import type { ClusterOutcome } from '#protocols/api/world';
import { type Ballot, compareBallots, isSameBallot } from '#protocols/shared/ballot';
import { decodeOperation } from '#protocols/shared/kv/operation';
import type { RuleBranch } from '#protocols/shared/pseudocode';
import type { Explanation } from '#simulator/actor';

/**
 * Returns the branches of the pseudo-code that a fired rule took, as far as the rule's reported
 * data shows.
 */
export function listBranches({ rule, because }: Explanation): readonly RuleBranch[] {
  const ballot = because.ballot as Ballot | null;
  switch (rule) {
    case 'replica.apply':
    case 'service.apply':
      return decodeOperation(String(because.operation)) ? ['command', 'applied'] : ['skipped'];
    case 'replica.skipRepeated':
    case 'service.skipRepeated':
      return ['command', 'skipped'];
    case 'leader.ignorePromise':
      return isSameBallot(ballot, because.promised as Ballot | null) && !because.isFollower
        ? []
        : ['unhandled'];
    case 'leader.ignoreVote':
      return because.accepted && because.isLeader ? [] : ['unhandled'];
    case 'leader.countPromise':
    case 'leader.countVote':
      return Number(because.count) >= Number(because.majority) ? ['late'] : [];
    case 'proposer.noteRejection':
      return ['too few'];
    case 'leader.elect':
      if (because.why === 'preempted') return ['no timeout', 'preempted'];
      return because.why === 'silence' ? [] : ['no timeout'];
    case 'leader.sendScouts':
      return because.isRivalSilent ? ['missed'] : ['no timeout'];
    case 'leader.ping':
      return because.misses ? ['missed'] : [];
    case 'leader.noteExecuted':
      return Number(because.executed) > Number(because.known) ? ['progressed'] : [];
    case 'learner.decide':
      return because.byVote ? ['by vote'] : [];
    case 'leader.note':
      return because.isNew ? [] : ['slot taken'];
    case 'leader.hearPong':
      return compareBallots(ballot, because.preemptedBy as Ballot | null) < 0 ? ['stale pong'] : [];
    default:
      return [];
  }
}

/**
 * Returns the names of everything that happened in an event: the rules that fired, the branches
 * that they took, and the kinds of message received and sent. A line of pseudo-code refers to these
 * names in its `effect`.
 */
export function listEffects(outcome: ClusterOutcome | undefined): readonly string[] {
  if (!outcome) return [];
  const { explanations, ended, posted } = outcome;
  return [
    ...explanations.map(({ rule }) => rule),
    ...explanations.flatMap(listBranches),
    ...(ended ? [`received ${ended.wire.message.kind}`] : []),
    ...posted.map(({ wire }) => wire.message.kind),
  ];
}
