import type { Address } from '../../base/address';
import { changedKeys, emptyIntMap, getAt, type IntMap } from '../../base/intMap';
import { type Observed, type Remains, stateIn } from '../../cluster/world';
import { type Ballot, compareBallots, sameBallot } from '../../protocol/ballot';
import type { Vote } from '../../protocol/vote';
import { type Facts, isAsked } from '../facts';
import { keptBefore } from './keptBefore';
import { judgingScenes, type Rules } from './perScene';
import { type Deed, votersOf } from './proof';
import type { About, Property } from './property';
import { sameVote } from './scenes';

// What an acceptor with one ballot for all slots promises and votes for.

/** Such an acceptor, up or on its disk. */
interface Acceptor {
  readonly ballot: Ballot | null;
  readonly accepted: IntMap<Vote>;
}

/** One step at its server. */
interface AcceptorScene {
  readonly server: Address;
  readonly is: Acceptor;
  /** What it held before; null for nothing. */
  readonly kept: Acceptor | null;
  readonly facts: Facts;
}

function acceptorIn(remains: Remains | null): Acceptor | null {
  return remains && 'acceptor' in remains ? (remains.acceptor?.context ?? null) : null;
}

const judging = judgingScenes((step: Observed, facts): AcceptorScene | null => {
  const server = step.outcome.node;
  const is = server === null ? null : acceptorIn(stateIn(step.after, server));
  if (server === null || !is) return null;
  return { server, is, kept: acceptorIn(keptBefore(step, server)), facts };
});

function perAcceptor(
  about: Pick<About, 'id' | 'alsoKnownAs' | 'says'>,
  rules: Rules<AcceptorScene>,
): Property {
  const protocols = ['multi', 'pmmc'] as const;
  return { ...about, protocols, scope: 'server', of: 'server', ...judging(rules) };
}

export const ballotsRise = perAcceptor(
  {
    id: 'MP-ballots-rise',
    alsoKnownAs: ['A1', 'SD-promise-monotone'],
    says: 'The ballot that an acceptor follows never goes down, over restarts too.',
  },
  {
    concerns: ({ kept, is }) => is.ballot !== (kept?.ballot ?? null),
    judge({ kept, is, server, facts }) {
      const { ballot } = is;
      const before = kept?.ballot ?? null;
      if (compareBallots(ballot, before) < 0) return { ballot, before };
      // Whoever lost its disk does not know better; by the history it goes back on a promise all the same.
      const followed = facts.followed[server - 1] ?? null;
      const anew = ballot !== null && !sameBallot(ballot, before);
      return anew && compareBallots(ballot, followed) < 0 ? { ballot, before: followed } : null;
    },
    prove: (_step, _facts, { server, ballot, before }) => {
      const node = server as Address;
      const deed = (number: unknown): Deed => {
        return { node, did: 'promised', ballot: number as Ballot | null, value: null };
      };
      return { deeds: [deed(before), deed(ballot)] };
    },
  },
);

/** The votes that the acceptor gave in this step. */
function newVotes({ kept, is }: AcceptorScene): readonly (readonly [slot: number, vote: Vote])[] {
  const { accepted } = is;
  const before: IntMap<Vote> = kept?.accepted ?? emptyIntMap();
  return changedKeys(before, accepted).flatMap((slot) => {
    const vote = getAt(accepted, slot);
    return vote && !sameVote(vote, getAt(before, slot) ?? null) ? [[slot, vote] as const] : [];
  });
}

const votes = ({ kept, is }: AcceptorScene) =>
  is.accepted !== kept?.accepted && is.accepted.size > 0;

/** A2 in its strict form: a P2A alone makes nobody adopt its ballot. */
export const votesInOwnBallot = perAcceptor(
  {
    id: 'MP-accept-guard',
    alsoKnownAs: ['A2'],
    says: 'An acceptor votes only in the very ballot that it follows already.',
  },
  {
    concerns: votes,
    judge(scene) {
      const { kept, is, server } = scene;
      const follows = is.ballot;
      const followed = kept?.ballot ?? null;
      for (const [slot, vote] of newVotes(scene)) {
        // A server alone runs both phases in one step.
        const ballot = vote.ballot.server === server ? follows : followed;
        if (!sameBallot(vote.ballot, ballot)) return { slot, vote, ballot };
      }
      return null;
    },
    prove: (_step, facts, { server, slot, vote, ballot }) => {
      const node = server as Address;
      const given = vote as Vote;
      const promised: Deed = {
        node,
        did: 'promised',
        ballot: ballot as Ballot | null,
        value: null,
      };
      const quorums = [votersOf(facts, slot as number, given)];
      return { quorums, deeds: [promised, { node, did: 'voted', ...given }] };
    },
  },
);

export const votesAreAskedFor = perAcceptor(
  {
    id: 'MP-no-invention',
    alsoKnownAs: ['SD-no-invention'],
    says: 'A server votes only for what the owner of the ballot asked for.',
  },
  {
    concerns: votes,
    judge(scene) {
      for (const [slot, vote] of newVotes(scene))
        if (!isAsked(scene.facts, slot, vote.ballot, vote.value)) return { slot, vote };
      return null;
    },
    prove: (_step, _facts, { server, vote }) => {
      return { deeds: [{ node: server as Address, did: 'voted', ...(vote as Vote) }] };
    },
  },
);

export const FOLLOWERS: readonly Property[] = [ballotsRise, votesInOwnBallot, votesAreAskedFor];
