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
  const acceptors = all.filter((address) => votes.has(address) || !writes.has(address));
  // If every declared peer appears to vote, the guess is certain.
  return {
    acceptors: acceptors.length > 0 ? acceptors : all,
    isDeclared: acceptors.length === peers,
  };
}
