import type { SimNode } from '#simulator/world';
import type { AppliedKvState, SlotState } from '../api/protocol.ts';
import { readDiskData } from '../api/serverData.ts';
import {
  getServerState,
  type ObservedStep,
  type ServerData,
  type ServerState,
} from '../api/world.ts';
import type { DslabsSlotStatus, InstanceStatus } from '../shared/slotStatus.ts';
import { getProtocolOf } from './protocols.ts';

export { getServerData, getServerDataAt } from '../api/serverData.ts';

/**
 * Protocol-independent queries on servers. Properties, facts and views use these instead of reading
 * protocol state directly.
 */

/**
 * Returns a server's promise, vote and decision in a slot, or undefined if the slot is unknown or
 * garbage-collected.
 */
export function getSlotState(
  serverData: ServerData | null | undefined,
  slot: number,
): SlotState | undefined {
  return serverData ? getProtocolOf(serverData).getSlotState(serverData, slot) : undefined;
}

/** The MIT lab's Status for any protocol: decided, pending or forgotten. A purely local lookup. */
export function getSlotStatus(state: ServerState, slot: number): InstanceStatus {
  if (slot < getFirstRetainedSlot(state)) return { fate: 'forgotten' };
  const value = getSlotState(state, slot)?.decided ?? null;
  return value === null ? { fate: 'pending' } : { fate: 'decided', value };
}

/** The status as DSLabs' interface methods report it, for any protocol. */
export function getDslabsSlotStatus(state: ServerState, slot: number): DslabsSlotStatus {
  const { fate } = getSlotStatus(state, slot);
  if (fate === 'forgotten') return 'cleared';
  if (fate === 'decided') return 'chosen';
  return getSlotState(state, slot)?.vote ? 'accepted' : 'empty';
}

/**
 * Returns the lowest slot that is not garbage-collected. The MIT lab calls it Min, and DSLabs calls
 * it firstNonCleared.
 */
export const getFirstRetainedSlot = (serverData: ServerData): number =>
  getProtocolOf(serverData).getFirstRetainedSlot(serverData);

/** The lowest slot for which the acceptor still knows whether it voted. */
export function getFirstRetainedVote(serverData: ServerData): number {
  return (
    getProtocolOf(serverData).getFirstRetainedVote?.(serverData) ?? getFirstRetainedSlot(serverData)
  );
}

/** The slots in which a server may propose now; null if it cannot propose or has no bound. */
export const getProposalWindow = (
  serverData: ServerData,
): readonly [first: number, last: number] | null =>
  getProtocolOf(serverData).getProposalWindow?.(serverData) ?? null;

/**
 * Returns the highest slot that the server has heard of. The MIT lab calls it Max, and DSLabs calls
 * it lastNonEmpty.
 */
export const getLastKnownSlot = (serverData: ServerData): number =>
  getProtocolOf(serverData).getLastKnownSlot(serverData);

/** Returns the highest slot that the server knows to be decided, or -1 if there is none. */
export const getLastDecidedSlot = (serverData: ServerData): number =>
  getProtocolOf(serverData).getLastDecidedSlot(serverData);

export const getNextDecidedSlot = (serverData: ServerData, from: number): number =>
  getProtocolOf(serverData).getNextDecidedSlot(serverData, from);

/**
 * Returns the last slot that the server has executed, which is less than the first slot if it has
 * executed nothing. Returns null if this server does not execute the log.
 */
export function getLastExecutedSlot(state: ServerState): number | null {
  return getProtocolOf(state).getLastExecutedSlot(state) ?? getKvState(state)?.applied ?? null;
}

/** Whether the slot is a hole at this server: it is undecided, although a later slot is decided. */
export function isHole(serverData: ServerData, slot: number): boolean {
  if (slot < getFirstRetainedSlot(serverData) || isDecidedIn(serverData, slot)) return false;
  return getLastDecidedSlot(serverData) > slot;
}

export function isDecidedIn(serverData: ServerData, slot: number): boolean {
  return (getSlotState(serverData, slot)?.decided ?? null) !== null;
}

/** Returns the state of a server's key/value service, or null if it runs none. */
export function getKvState(state: ServerState | null | undefined): AppliedKvState | null {
  return state ? getProtocolOf(state).getKvState(state) : null;
}

/** Like {@link getKvState}, but falls back to the disk of a crashed server. */
export function getNodeKvState({ state, disk }: SimNode<ServerState>): AppliedKvState | null {
  if (state) return getKvState(state);
  const serverData = readDiskData(disk);
  // The disk stores the service under the same key as a running server's state does.
  return serverData && getProtocolOf(serverData).getKvState(disk as unknown as ServerState);
}

/**
 * Returns the ballots that a server's acceptor has promised: one per slot, or a single one for the
 * whole log with a null slot.
 */
export const getPromises = (serverData: ServerData) =>
  getProtocolOf(serverData).getPromises(serverData);

/** The value the server has issued for the slot, as proposer or leader. */
export const getProposal = (state: ServerState, slot: number) =>
  getProtocolOf(state).getProposal(state, slot);

/** Whether the server believes it is the leader. */
export const isLeading = (state: ServerState): boolean =>
  getProtocolOf(state).getCampaign(state)?.leads ?? false;

export const isProposingInSlot = (state: ServerState, slot: number): boolean =>
  getProtocolOf(state).isProposing(state, slot);

/** Whether a crash would interrupt any proposal. */
export const isProposing = (state: ServerState): boolean => getProtocolOf(state).isProposing(state);

/** The slots that a step may have changed at this server, ascending. */
export function getTouchedSlots(step: ObservedStep, server: number): readonly number[] {
  const is = getServerState(step.after, server) ?? getServerState(step.before, server);
  return is ? getProtocolOf(is).getTouchedSlots(step, server) : [];
}

/** The slots whose leader proposal or vote count changed, ascending. */
export function getChangedProposalSlots(step: ObservedStep, server: number): readonly number[] {
  const is = getServerState(step.after, server);
  return is ? getProtocolOf(is).getChangedProposalSlots(step, server) : [];
}
