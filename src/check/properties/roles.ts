import type { Because } from '../../base/actor';
import type { Address } from '../../base/address';
import { getAt, type IntMap } from '../../base/intMap';
import { configurationsIn as configurationsKnown, membersAt } from '../../cluster/members';
import { type Observed, type RolesServer, stateIn } from '../../cluster/world';
import { type Ballot, compareBallots, sameBallot } from '../../protocol/ballot';
import { mayReadLocally, type PmmcRecords } from '../../protocol/pmmc';
import { clearableUpTo } from '../../protocol/pmmc/clearing';
import type { CommanderState } from '../../protocol/pmmc/commander';
import {
  type Configuration,
  configurationAt,
  readReconfiguration,
  sameMembers,
} from '../../protocol/pmmc/configuration';
import { majorityOf } from '../../protocol/quorum';
import type { Facts } from '../facts';
import { keptBefore } from './keptBefore';
import { judgingScenes, type Rules } from './perScene';
import type { About, Property } from './property';

// PMMC's invariants, where its servers need a form of their own, or no other protocol has anything like it.

/** One step at one server of PMMC. */
interface RolesScene {
  readonly server: Address;
  readonly is: RolesServer;
  /** What it held before, be it up or on its disk; null for a server that had nothing. */
  readonly kept: PmmcRecords | null;
  readonly was: RolesServer | null;
  readonly step: Observed;
  readonly facts: Facts;
}

function sceneOf(step: Observed, facts: Facts): RolesScene | null {
  const server = step.outcome.node;
  if (server === null) return null;
  const is = stateIn(step.after, server) as RolesServer | null;
  if (!is) return null;
  const was = stateIn(step.before, server) as RolesServer | null;
  const kept = keptBefore(step, server) as PmmcRecords | null;
  return { server, is, was, kept, step, facts };
}

const judging = judgingScenes(sceneOf);

function perRoles(
  about: Omit<About, 'protocols' | 'scope' | 'of'> & Partial<Pick<About, 'scope'>>,
  rules: Rules<RolesScene>,
): Property {
  return { scope: 'server', ...about, protocols: ['pmmc'], of: 'server', ...judging(rules) };
}

const NONE: IntMap<never> = { size: 0, chunks: [] };

// ---- leaders ------------------------------------------------------------------------------------------------------

/** The configurations in which it leads since this step, or commands a slot since this step. */
function ledAnew({ was, is }: RolesScene): readonly Configuration[] {
  const { leader, commanders } = is;
  if (!leader || (was?.leader === leader && was.commanders === commanders)) return [];
  const { ballot, adoptedIn, configurations } = leader.context;
  const before = was?.leader?.context;
  const led = before && sameBallot(before.ballot, ballot) ? before.adoptedIn : [];
  const anew = configurations.filter(
    ({ since }) => adoptedIn.includes(since) && !led.includes(since),
  );
  const appointed = commanders.filter(
    (one) => sameBallot(one.context.ballot, ballot) && !was?.commanders.some(isSameAs(one)),
  );
  return [...anew, ...appointed.map(({ context }) => context.configuration)];
}

const isSameAs = (one: CommanderState) => (other: CommanderState) =>
  other.context.slot === one.context.slot && sameBallot(other.context.ballot, one.context.ballot);

/** A server may follow itself from its start on, which is no step that the facts could tell of. */
function followedBy({ server, is, facts }: RolesScene, acceptor: Address): Ballot | null {
  const own = acceptor === server ? is.acceptor?.context.ballot : null;
  return facts.followed[acceptor - 1] ?? own ?? null;
}

/** Of `MP-quorum`. */
export const majorityAdopted = perRoles(
  {
    id: 'MP-quorum',
    says: 'A leader commands slots only once a majority of their acceptors has adopted its ballot.',
  },
  {
    concerns: (scene) => ledAnew(scene).length > 0,
    judge(scene) {
      const ballot = scene.is.leader?.context.ballot ?? null;
      for (const { acceptors, since } of ledAnew(scene)) {
        // Some may have gone on to a higher one since.
        const followers = acceptors.filter(
          (acceptor) => compareBallots(followedBy(scene, acceptor), ballot) >= 0,
        );
        if (followers.length < majorityOf(acceptors.length)) return { ballot, since, followers };
      }
      return null;
    },
    prove: (_step, _facts, { followers }) => ({ nodes: followers as readonly Address[] }),
  },
);

// ---- replicas -----------------------------------------------------------------------------------------------------

/** Of `MP-exec-order`. */
export const performedInOrder = perRoles(
  {
    id: 'MP-exec-order',
    says: 'A replica applies slot after slot from the first on, each only when it knows what is decided there.',
  },
  {
    concerns: ({ kept, is }) =>
      is.replica !== null && is.replica.context.slotOut !== kept?.replica?.context.slotOut,
    judge({ kept, is }) {
      const { slotOut = 1, decisions = NONE } = is.replica?.context ?? {};
      const before = kept?.replica?.context.slotOut ?? 1;
      if (slotOut < before) return { slotOut, before };
      for (let slot = before; slot < slotOut; slot++)
        if (getAt(decisions, slot) === undefined) return { slotOut, slot };
      const applied = is.service?.applied ?? slotOut - 1;
      return applied === slotOut - 1 ? null : { slotOut, applied };
    },
  },
);

/** R5 as it is meant: the paper’s guard, judged after slot_in has moved on. */
const staysInWindow = perRoles(
  {
    id: 'PM-window',
    alsoKnownAs: ['R5'],
    says: 'A replica proposes only for slots below slot_out + WINDOW: who decides later ones is not known yet.',
  },
  {
    concerns: ({ was, is }) => is.replica?.context.slotIn !== was?.replica?.context.slotIn,
    judge({ is }) {
      if (!is.replica) return null;
      const { slotIn, slotOut, window } = is.replica.context;
      return slotIn <= slotOut + window ? null : { slotIn, slotOut, window };
    },
  },
);

const configurationIsTheLogs = perRoles(
  {
    id: 'PM-configuration',
    says: 'Who decides a slot follows from what is decided at least WINDOW slots before it, and from nothing later.',
  },
  {
    concerns: ({ was, is }) =>
      is.replica?.context.configurations !== was?.replica?.context.configurations,
    judge({ is }) {
      if (!is.replica) return null;
      const { configurations, slotOut, window } = is.replica.context;
      const expected = configurationsIn(is.replica.context);
      for (let slot = 1; slot < slotOut + window; slot++) {
        const [known, right] = [configurations, expected].map((all) => configurationAt(all, slot));
        if (known && right && !sameMembers(known, right))
          return { slot, acceptors: known.acceptors, expected: right.acceptors };
      }
      return null;
    },
  },
);

/** Worked out anew from what the replica has performed. */
function configurationsIn({
  configurations: [first],
  decisions,
  slotOut,
  window,
}: NonNullable<RolesServer['replica']>['context']): readonly Configuration[] {
  let latest = first as Configuration;
  const all = [latest];
  for (let slot = 1; slot < slotOut; slot++) {
    const wanted = readReconfiguration(getAt(decisions, slot) ?? '');
    if (!wanted) continue;
    latest = { ...latest, ...wanted, since: slot + window };
    all.push(latest);
  }
  return all;
}

const holdsLease = (state: RolesServer | null) => state?.tenant?.value === 'holding';

/**
 * A replica that has not heard of a reconfiguration may still get the old acceptors' lease. That is harmless as long as it
 * cannot read locally.
 */
function conflict(a: RolesServer, b: RolesServer): boolean {
  const [first, second] = [a, b].map(({ tenant }) => tenant?.context.term?.since ?? 1) as [
    number,
    number,
  ];
  return first === second || mayReadLocally(first < second ? a : b);
}

const beginsToRead = (was: RolesServer | null, is: RolesServer): boolean =>
  is.edition !== undefined && mayReadLocally(is) && !(was && mayReadLocally(was));

const oneLease = perRoles(
  {
    id: 'PM-one-lease',
    says: 'At most one replica that is up holds the lease; a lease of an ended configuration counts only while its holder can read locally.',
    scope: 'cluster',
  },
  {
    concerns: ({ was, is }) => holdsLease(is) && (!holdsLease(was) || beginsToRead(was, is)),
    judge({ step, is }) {
      const holders = step.after.nodes.flatMap(({ address, status, state }) =>
        status === 'up' && holdsLease(state as RolesServer) && conflict(is, state as RolesServer)
          ? [address]
          : [],
      );
      return holders.length > 1 ? { holders } : null;
    },
    prove: (_step, _facts, { holders }) => ({ nodes: holders as readonly Address[] }),
  },
);

// ---- clearing -----------------------------------------------------------------------------------------------------

const clearedIn = (records: PmmcRecords | null) => records?.acceptor?.context.cleared ?? 0;

/** Of `GC-needed`. Replicas can teach each other, so that not all of them need to have performed a slot. */
export const clearsOnlyThePerformed = perRoles(
  {
    id: 'GC-needed',
    says: 'A slot is cleared only when so many replicas have applied it that one of them survives.',
  },
  {
    concerns: ({ kept, is }) => clearedIn(is) !== clearedIn(kept),
    judge({ kept, is, step, facts }): Because | null {
      const progress = is.replicas.map((replica) => (facts.executed[replica - 1] ?? 0) + 1);
      const [first] = configurationsKnown(step.before);
      const cleared = clearedIn(is);
      for (let slot = clearedIn(kept) + 1; slot <= cleared; slot++) {
        // Before edition 3, the first configuration says how many crashes must be survived.
        const acceptors = is.edition ? membersAt(step.before, slot) : first?.acceptors;
        const bound = clearableUpTo(progress, acceptors?.length ?? 1);
        if (slot > bound) return { cleared, bound };
      }
      return null;
    },
  },
);

/** What no other protocol has. */
export const ROLES: readonly Property[] = [staysInWindow, configurationIsTheLogs, oneLease];
