import type { Address } from '../sim/address';
import type { DeclaredCluster } from './declaredCluster';
import type { PeerDirectory } from './peers';
import type { ImportedAction, ImportedStep, TraceAcceptors } from './trace';

const REPLIES: ReadonlySet<ImportedAction> = new Set(['promise', 'accepted', 'reject']);
const REQUESTS: ReadonlySet<ImportedAction> = new Set(['prepare', 'accept']);

/**
 * Uses the declared acceptors if there are any. Otherwise includes peers that reply or are asked,
 * and peers that log nothing, since their role is unknown. Only peers that log but do neither, such
 * as pure proposers or learners, are excluded.
 */
export function inferAcceptors(
  steps: readonly ImportedStep[],
  { names, addressOf }: PeerDirectory,
  declared: DeclaredCluster['acceptors'],
  { peers, isAll }: { readonly peers: number | null; readonly isAll: boolean },
): TraceAcceptors {
  const all = names.map((_, i) => i + 1);
  if (declared === null && peers !== null && !isAll)
    return { acceptors: all.slice(0, peers), isDeclared: true };
  if (typeof declared === 'number') return { acceptors: all.slice(0, declared), isDeclared: true };
  if (declared !== null) return { acceptors: declared.map(addressOf), isDeclared: true };
  const votes = new Set<Address | null>();
  const writes = new Set<Address>();
  for (const { act, peer, from, to } of steps) {
    writes.add(peer);
    if (REPLIES.has(act)) votes.add(from);
    if (REQUESTS.has(act)) votes.add(to);
  }
  // In a partial log, server1 is an acceptor if server2 is: its calls to itself may not be logged.
  const roleOf = (address: Address) => names[address - 1]?.replace(/\d+$/, '');
  const roles = new Set(isAll ? [] : all.filter((address) => votes.has(address)).map(roleOf));
  const found = all.filter((it) => votes.has(it) || !writes.has(it) || roles.has(roleOf(it)));
  const acceptors = found.length > 0 ? found : all;
  // If every declared peer appears to vote, the guess is certain.
  if (found.length === peers) return { acceptors, isDeclared: true };
  return {
    acceptors,
    isDeclared: false,
    ...(isEveryoneAsked(steps, acceptors) && { isAssumed: true }),
  };
}

/** Whether one proposer sends requests to all the other acceptors, of which there are several. */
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
