import type { Address } from '#simulator/address';
import type { ImportedAction, ImportedStep, TraceAcceptors } from '../trace.ts';
import type { DeclaredAcceptors } from './declaredCluster.ts';
import type { PeerDirectory } from './peers.ts';

const REPLIES: ReadonlySet<ImportedAction> = new Set(['promise', 'accepted', 'reject']);
const REQUESTS: ReadonlySet<ImportedAction> = new Set(['prepare', 'accept']);

/**
 * Determines which peers are acceptors, using the declared ones if there are any. Otherwise a peer
 * that never votes is left out if its name sets it apart, as "proposer1" differs from "acceptor1",
 * or if the peers appear to have different roles. Only the name is certain evidence, because a bug
 * that asks too few acceptors also makes the others look like a separate role.
 */
export function inferAcceptors(
  steps: readonly ImportedStep[],
  { names, addressOf }: PeerDirectory,
  declared: DeclaredAcceptors | null,
  { peers, isAll }: { readonly peers: number | null; readonly isAll: boolean },
): TraceAcceptors {
  const all = names.map((_, i) => i + 1);
  const takeFirst = (count: number): TraceAcceptors => ({
    acceptors: all.slice(0, count),
    isDeclared: true,
    ...(count < all.length && { isByCount: true }),
  });
  if (typeof declared === 'number') return takeFirst(declared);
  if (declared !== null)
    return { acceptors: [...new Set(declared.map(addressOf))], isDeclared: true };
  const votes = new Set<Address | null>();
  const writes = new Set<Address>();
  for (const { act, peer, from, to } of steps) {
    writes.add(peer);
    if (REPLIES.has(act)) votes.add(from);
    if (REQUESTS.has(act)) votes.add(to);
  }
  const others = all.filter((it) => writes.has(it) && !votes.has(it));
  const hasOtherRole = all.some((it) => votes.has(it)) && hasRoleThatNoVoterHas(steps, votes);
  // A single proposer that never votes may be a peer that does not log its calls to itself.
  const haveOwnRole = hasOtherRole && others.length > 1;
  if (peers !== null && !isAll && !haveOwnRole) return takeFirst(peers);
  const roleOf = (address: Address) => names[address - 1]?.replace(/\d+$/, '');
  const roles = new Set(all.filter((address) => votes.has(address)).map(roleOf));
  const isNumbered = (address: Address) => roleOf(address) !== names[address - 1];
  const found = all.filter(
    (it) => !others.includes(it) || roles.has(roleOf(it)) || !isNumbered(it),
  );
  const candidates = votes.size > 0 && found.length > 0 ? found : all;
  // In a partial log, a peer's replies may simply be missing.
  const idle = isAll || hasOtherRole ? candidates.filter((it) => others.includes(it)) : [];
  const active = candidates.filter((it) => !idle.includes(it));
  // If every declared peer appears to vote, the guess is certain.
  if (active.length === peers) return { acceptors: candidates, isDeclared: true };
  const acceptors = haveOwnRole ? active : candidates;
  return {
    acceptors,
    isDeclared: false,
    ...(isEveryoneAsked(steps, isAll ? active : acceptors) && { isAssumed: true }),
    ...((haveOwnRole || (hasOtherRole && idle.length === 0)) && { haveOwnRole: true }),
    ...(idle.length > 0 && active.length > 0 && { idle }),
  };
}

/**
 * Whether the proposers, or the peers that decide, form a separate role, meaning that none of them
 * votes.
 */
function hasRoleThatNoVoterHas(
  steps: readonly ImportedStep[],
  voters: ReadonlySet<Address | null>,
): boolean {
  const [proposers, learners] = [new Set<Address>(), new Set<Address>()];
  for (const { act, peer, from } of steps) {
    if (REQUESTS.has(act) && from !== null) proposers.add(from);
    if (act === 'decide') learners.add(peer);
  }
  const isApart = (peers: Set<Address>) =>
    peers.size > 0 && ![...peers].some((it) => voters.has(it));
  return isApart(proposers) || isApart(learners);
}

/**
 * Whether there are more than two acceptors, and some proposer sends requests to all of them apart
 * from itself.
 */
function isEveryoneAsked(steps: readonly ImportedStep[], acceptors: readonly Address[]): boolean {
  const asked = new Map<Address, Set<Address | null>>();
  for (const { act, from, to } of steps)
    if (REQUESTS.has(act) && from !== null)
      asked.set(from, (asked.get(from) ?? new Set([from])).add(to));
  return (
    acceptors.length > 2 &&
    [...asked.values()].some((peers) => acceptors.every((it) => peers.has(it)))
  );
}
