import type { ProposalView, ServerSlotLists } from '../../shared/leaderViewModels.ts';
import type { ServerContext } from '../../shared/presenter.ts';
import {
  getEntriesAroundSlot,
  getSlotEntries,
  type SlotEntry,
  type SlotList,
} from '../../shared/slotLists.ts';
import { getSlotView } from '../presenter/leader.ts';
import type { MultiTypes } from '../presenter/types.ts';

export function getSlotLists(
  server: ServerContext<MultiTypes>,
  currentSlot: number,
): ServerSlotLists {
  const { state, data } = server;
  const proposals = getSlotEntries(state?.leader.context.proposals);
  const listProposals = (all: readonly SlotEntry<unknown>[]): SlotList<ProposalView> => {
    const list = getEntriesAroundSlot(all, currentSlot);
    const entries = list.entries.map(
      ([slot]) => [slot, getSlotView(server, slot).proposal as ProposalView] as const,
    );
    return { ...list, entries };
  };
  return {
    proposals: listProposals(proposals),
    votes: listProposals(proposals.filter(([, { votes }]) => votes.length > 0)),
    accepted: getEntriesAroundSlot(getSlotEntries(data?.acceptor.context.accepted), currentSlot),
    log: getEntriesAroundSlot(getSlotEntries(data?.learner.context.decided), currentSlot),
  };
}
