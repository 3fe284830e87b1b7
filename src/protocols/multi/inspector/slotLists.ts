import type { ProposalView, ServerSlotLists } from '../../shared/leaderViewModels';
import type { ServerContext } from '../../shared/presenter';
import {
  getEntriesAroundSlot,
  getSlotEntries,
  type SlotEntry,
  type SlotList,
} from '../../shared/slotLists';
import { getSlotView } from '../presenter/leader';
import type { MultiTypes } from '../presenter/types';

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
