import { type ClusterOutcome, getServerState } from '#protocols/api/world';
import { getSlotState } from '#protocols/registry/serverQueries';
import { formatShortEntry } from '#protocols/shared/valueLabels';
import { formatAddress } from '#simulator/address';
import type { Snapshot } from '../../scenario/run.ts';

/**
 * Returns the sentence for an event in a scenario whose servers decide without voting. It mentions
 * no ballots or majorities. Returns an empty string if the server neither decided nor heard of a
 * decision.
 */
export function describeLoneDecision(
  { node, ended }: ClusterOutcome,
  before: Snapshot,
  after: Snapshot,
): string {
  if (node === null) return '';
  const [was, is] = [before, after].map(
    ({ world }) => getSlotState(getServerState(world, node), 0)?.decided,
  );
  if (!is || !getServerState(before.world, node)) return '';
  const [server, value] = [formatAddress(node), formatShortEntry(is)];
  if (!ended) return was ? '' : `${server} decides ${value} at once, and tells the others.`;
  const hears = `${server} hears from ${formatAddress(ended.wire.from)}`;
  return was ? `${hears}, but has already decided ${value}.` : `${hears}, and decides ${value}.`;
}
