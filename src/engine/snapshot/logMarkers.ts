import { getPresenter } from '#protocols/registry/presenters';
import { getProtocolOf } from '#protocols/registry/protocols';
import {
  getFirstRetainedVote,
  getLastExecutedSlot,
  getLastKnownSlot,
  getNodeKvState,
  getServerData,
  isDecidedIn,
  getProposalWindow as windowIn,
} from '#protocols/registry/serverQueries';
import type { ProtocolLabels } from '#protocols/shared/protocolLabels';
import type { LogMarker, LogProgress } from '#protocols/shared/viewModels';
import type { Address } from '#simulator/address';
import { findServer } from '#simulator/world';
import type { Snapshot } from '../scenario/run.ts';
import { getProtocolLabels } from './protocolLabels.ts';

export function getLogMarkers(
  protocol: Snapshot['protocol'],
  labels: ProtocolLabels,
): readonly LogMarker[] {
  return getPresenter(protocol).log.getMarkers(labels);
}

/**
 * Returns how far a server has got in the log: the first slot it keeps, the last slot it has heard
 * of, the last slot it has applied, and the last slot it allows to be garbage-collected (its Done).
 * For a crashed server, these are read from its disk.
 */
export function getLogProgress({ world, protocol }: Snapshot, server: Address): LogProgress {
  const { first } = getProtocolLabels(protocol);
  const node = findServer(world, server);
  const serverData = node ? getServerData(node) : null;
  if (!node || !serverData) return { firstKept: first, lastHeard: null, applied: null, done: null };
  const begun = (slot: number | undefined) => (slot === undefined || slot < first ? null : slot);
  return {
    firstKept: getFirstRetainedVote(serverData),
    lastHeard: begun(getLastKnownSlot(serverData)),
    applied: begun(
      getProtocolOf(serverData).getLastExecutedSlot(serverData) ?? getNodeKvState(node)?.applied,
    ),
    done: begun(getPresenter(protocol).log.getDone?.(serverData, server)),
  };
}

/** Whether a server is running and has decided the next slot that it has to apply. */
export function canApplySlot({ world }: Snapshot, server: Address): boolean {
  const { state = null, status } = findServer(world, server) ?? {};
  const applied = state && status === 'up' ? getLastExecutedSlot(state) : null;
  return state !== null && applied !== null && isDecidedIn(state, applied + 1);
}

export const hasSlotToApply = (snapshot: Snapshot): boolean =>
  snapshot.world.nodes.some(({ address }) => canApplySlot(snapshot, address));

/** Whether a server that executes the log has yet to apply this slot. */
export function hasYetToApply({ world }: Snapshot, server: Address, slot: number): boolean {
  const state = findServer(world, server)?.state;
  return ((state && getLastExecutedSlot(state)) ?? Infinity) < slot;
}

/**
 * The slots in which a server may propose (PMMC's WINDOW). Null if they are unbounded or the server
 * is down.
 */
export function getProposalWindow(
  { world }: Snapshot,
  server: Address,
): readonly [number, number] | null {
  const node = findServer(world, server);
  const serverData = node?.state ? getServerData(node) : null;
  return serverData && windowIn(serverData);
}

/**
 * Returns the text that describes a position marker in a server's log, such as "S2, Min 0" or "S2,
 * last non-empty none".
 */
export function formatLogMarkerLabel(
  server: string,
  { name }: LogMarker,
  value: number | null,
): string {
  return `${server}, ${name} ${value ?? 'none'}`;
}

/**
 * Returns the highest Min of any server, which is the first slot kept by the server that has
 * garbage-collected the most.
 */
export const getHighestMin = (snapshot: Snapshot): number =>
  Math.max(
    ...snapshot.world.nodes.map(({ address }) => getLogProgress(snapshot, address).firstKept),
  );

/**
 * Whether the user or a script has called the Paxos library's Done, which allows instances to be
 * garbage-collected. It is always false in a run with clients, because there the servers call Done
 * themselves.
 */
export const hasCalledDone = ({ world, facts }: Snapshot): boolean =>
  world.clerks.length === 0 && facts.done.some((seq) => seq >= 0);
