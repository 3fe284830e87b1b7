import { changedKeys, emptyIntMap, getAt, type IntMap } from '#lib/intMap';
import type { Address } from '#simulator/address';
import { type Ballot, compareBallots, isSameBallot } from '../../shared/ballot.ts';
import type { Vote } from '../../shared/vote.ts';
import { isSameVote } from '../../shared/vote.ts';
import { type HistoryVariables, wasIssued } from '../historyVariables.ts';
import { getServerState, type ServerData } from '../world.ts';
import { getVoteQuorum, type ServerEvidence } from './proof.ts';
import type { PropertyInfo, SafetyProperty } from './property.ts';
import { getServerDataBefore } from './serverDataBefore.ts';
import { checksFromStepView, type StepChecks } from './stepChecks.ts';

// Properties of acceptors that have one promised ballot for all slots.

/** An acceptor's promise and votes, read from a running server or from its disk. */
interface Acceptor {
  readonly ballot: Ballot | null;
  readonly accepted: IntMap<Vote>;
}

interface AcceptorStep {
  readonly server: Address;
  readonly is: Acceptor;
  /** The acceptor before the step, or null if it had no state. */
  readonly kept: Acceptor | null;
  readonly facts: HistoryVariables;
}

function acceptorProperty(
  info: Omit<PropertyInfo, 'scope' | 'of'>,
  checks: StepChecks<AcceptorStep>,
) {
  return { info, checks };
}

const ballotMonotoneProperty = acceptorProperty(
  {
    id: 'MP-ballots-rise',
    kind: 'rule',
    alsoKnownAs: ['A1', 'SD-promise-monotone'],
    says: 'An acceptor never promises a lower ballot than before, even after a restart.',
  },
  {
    concerns: ({ kept, is }) => is.ballot !== (kept?.ballot ?? null),
    check({ kept, is, server, facts }) {
      const { ballot } = is;
      const before = kept?.ballot ?? null;
      if (compareBallots(ballot, before) < 0) return { ballot, before };
      // An acceptor that lost its disk cannot know its earlier promise, but still violates it
      // according to the history.
      const followed = facts.followed[server - 1] ?? null;
      const isNew = ballot !== null && !isSameBallot(ballot, before);
      return isNew && compareBallots(ballot, followed) < 0 ? { ballot, before: followed } : null;
    },
    prove: (_step, _facts, { server, ballot, before }) => {
      const node = server as Address;
      const evidenceItem = (number: unknown): ServerEvidence => {
        return { node, did: 'promised', ballot: number as Ballot | null, value: null };
      };
      return { deeds: [evidenceItem(before), { ...evidenceItem(ballot), isCurrent: true }] };
    },
  },
);

/** The votes cast in this step. */
function newVotes({ kept, is }: AcceptorStep): readonly (readonly [slot: number, vote: Vote])[] {
  const { accepted } = is;
  const before: IntMap<Vote> = kept?.accepted ?? emptyIntMap();
  return changedKeys(before, accepted).flatMap((slot) => {
    const vote = getAt(accepted, slot);
    return vote && !isSameVote(vote, getAt(before, slot) ?? null) ? [[slot, vote] as const] : [];
  });
}

const votes = ({ kept, is }: AcceptorStep) =>
  is.accepted !== kept?.accepted && is.accepted.size > 0;

/**
 * The property that an acceptor votes only in a ballot that it has already promised. This is the
 * strict form of PMMC's invariant A2, in which a P2A alone does not make an acceptor adopt its
 * ballot.
 */
const strictAcceptGuardProperty = acceptorProperty(
  {
    id: 'MP-accept-guard',
    kind: 'rule',
    alsoKnownAs: ['A2'],
    says: 'An acceptor accepts only in the ballot that it has already promised.',
  },
  {
    concerns: votes,
    check(view) {
      const { kept, is, server } = view;
      const follows = is.ballot;
      const followed = kept?.ballot ?? null;
      for (const [slot, vote] of newVotes(view)) {
        // A one-server cluster runs both phases in one step.
        const ballot = vote.ballot.server === server ? follows : followed;
        if (!isSameBallot(vote.ballot, ballot)) return { slot, vote, ballot };
      }
      return null;
    },
    prove: (_step, facts, { server, slot, vote, ballot }) => {
      const node = server as Address;
      const given = vote as Vote;
      const promised: ServerEvidence = {
        node,
        did: 'promised',
        ballot: ballot as Ballot | null,
        value: null,
      };
      const quorums = [getVoteQuorum(facts, slot as number, given)];
      return { quorums, deeds: [promised, { node, did: 'voted', ...given }] };
    },
  },
);

const voteRequestedProperty = acceptorProperty(
  {
    id: 'MP-no-invention',
    kind: 'rule',
    alsoKnownAs: ['SD-no-invention'],
    says: 'A server accepts only what the owner of the ballot proposed.',
  },
  {
    concerns: votes,
    check(view) {
      for (const [slot, vote] of newVotes(view))
        if (!wasIssued(view.facts, slot, vote.ballot, vote.value)) return { slot, vote };
      return null;
    },
    prove: (_step, _facts, { server, vote }) => {
      return { deeds: [{ node: server as Address, did: 'voted', ...(vote as Vote) }] };
    },
  },
);

/**
 * Creates the safety properties of an acceptor that has one promised ballot for all slots.
 * @param getAcceptor reads the acceptor from a server's state or disk, or returns null if it has
 *   none
 */
export function createFollowerProperties<R extends ServerData>(
  getAcceptor: (serverData: R) => Acceptor | null,
): readonly SafetyProperty[] {
  const acceptorIn = (serverData: ServerData | null) => serverData && getAcceptor(serverData as R);
  const createChecks = checksFromStepView((step, facts): AcceptorStep | null => {
    const server = step.outcome.node;
    const is = server === null ? null : acceptorIn(getServerState(step.after, server));
    if (server === null || !is) return null;
    return { server, is, kept: acceptorIn(getServerDataBefore(step, server)), facts };
  });
  return [ballotMonotoneProperty, strictAcceptGuardProperty, voteRequestedProperty].map(
    ({ info, checks }) => ({ ...info, scope: 'server', of: 'server', ...createChecks(checks) }),
  );
}
