import { forEachEntry, type IntMap } from '../../lib/intMap';
import type { Value } from '../../paxos/value';
import type { Vote } from '../../paxos/vote';
import type { Snapshot } from '../../scenario/run';
import type { Address } from '../../sim/address';
import { getMultiServer, getMultiServerData, getSlotView, type ProposalView } from './leaderView';

export type SlotEntry<T> = readonly [slot: number, entry: T];

/** The entries around one slot, with the number omitted on each side. */
export interface SlotList<T> {
  readonly entries: readonly SlotEntry<T>[];
  readonly earlier: number;
  readonly later: number;
}

/** The server state listed on the CS 505 lecture slides. */
export interface ServerSlotLists {
  readonly proposals: SlotList<ProposalView>;
  /** The proposals that have at least one vote. */
  readonly votes: SlotList<ProposalView>;
  readonly accepted: SlotList<Vote>;
  readonly log: SlotList<Value>;
}

const MAX_SHOWN_ENTRIES = 4;

/** @throws TypeError for a server of another protocol. */
export function getServerSlotLists(
  snapshot: Snapshot,
  server: Address,
  focus: number,
): ServerSlotLists {
  const serverData = getMultiServerData(snapshot, server);
  const proposals = getSlotEntries(getMultiServer(snapshot, server)?.leader.context.proposals);
  const voted = proposals.filter(([, { votes }]) => votes.length > 0);
  const asWhole = ([slot]: SlotEntry<unknown>): SlotEntry<ProposalView> => [
    slot,
    getSlotView(snapshot, server, slot).proposal as ProposalView,
  ];
  const [asked, counted] = [
    getEntriesAroundSlot(proposals, focus),
    getEntriesAroundSlot(voted, focus),
  ];
  return {
    proposals: { ...asked, entries: asked.entries.map(asWhole) },
    votes: { ...counted, entries: counted.entries.map(asWhole) },
    accepted: getEntriesAroundSlot(getSlotEntries(serverData?.acceptor.context.accepted), focus),
    log: getEntriesAroundSlot(getSlotEntries(serverData?.learner.context.decided), focus),
  };
}

/** `entries` must be sorted by slot. */
export function getEntriesAroundSlot<T>(
  entries: readonly SlotEntry<T>[],
  focus: number,
): SlotList<T> {
  const next = entries.findIndex(([slot]) => slot >= focus);
  const middle = next < 0 ? entries.length : next;
  const earlier = Math.max(
    0,
    Math.min(middle - Math.floor(MAX_SHOWN_ENTRIES / 2), entries.length - MAX_SHOWN_ENTRIES),
  );
  const shown = entries.slice(earlier, earlier + MAX_SHOWN_ENTRIES);
  return { entries: shown, earlier, later: entries.length - earlier - shown.length };
}

export function getSlotEntries<T>(map: IntMap<T> | undefined): readonly SlotEntry<T>[] {
  const entries: SlotEntry<T>[] = [];
  if (map) forEachEntry(map, (entry, slot) => entries.push([slot, entry]));
  return entries;
}
