import type {
  InspectedServer,
  RoleDetails,
  ServerInspection,
} from '../../api/protocolInspector.ts';
import { formatBallot } from '../../shared/ballot.ts';
import {
  formatCourseProposal,
  formatCourseVote,
  formatCourseVoters,
} from '../../shared/courseNotation.ts';
import { type DetailBlock, namedValuesBlock } from '../../shared/detailBlocks.ts';
import type { LeaderView, SlotView } from '../../shared/leaderViewModels.ts';
import type { SlotList } from '../../shared/slotLists.ts';
import { formatShortEntry } from '../../shared/valueLabels.ts';
import type { Vocabulary } from '../../shared/vocabulary.ts';
import { getLeaderView, getSlotView } from '../presenter/leader.ts';
import type { MultiTypes } from '../presenter/types.ts';
import { describeLeader } from './describeLeader.ts';
import { getSlotLists } from './slotLists.ts';

const KV_SERVICE: RoleDetails = { role: 'service', blocks: [{ kind: 'keyValue' }] };

/**
 * Returns the Inspector panel's details for a server: its state as the lecture slides list it, and
 * its roles, each of which covers all slots.
 */
export function inspectServer(server: InspectedServer<MultiTypes>): ServerInspection {
  const view = getLeaderView(server);
  const slot = getSlotView(server, server.slot);
  return {
    summary: [listState(server, view)],
    roles: [
      { role: 'leader', blocks: describeLeader(server, view, slot) },
      { role: 'acceptor', blocks: [describeAcceptor(view, slot, server.terms)] },
      { role: 'learner', blocks: describeLog(view, slot, server.terms) },
      ...(server.world.clerks.length > 0 ? [KV_SERVICE] : []),
    ],
  };
}

function listState(
  server: InspectedServer<MultiTypes>,
  { adopted, cleared, leadership }: LeaderView,
): DetailBlock {
  const { proposals, votes, accepted, log } = getSlotLists(server, server.slot);
  return {
    kind: 'slotLists',
    variables: [
      { name: 'Ballot', value: formatBallot(leadership?.own ?? adopted) },
      {
        name: 'Active',
        value: leadership ? String(leadership.active) : '–',
        note: leadership?.leaderStatus ?? 'not on the disk',
      },
    ],
    lists: [
      { name: 'Proposals', ...formatEntries(proposals, formatCourseProposal) },
      { name: 'Received P2B from', ...formatEntries(votes, formatCourseVoters) },
      {
        name: 'Accepted',
        ...formatEntries(accepted, formatCourseVote),
        state: 'accepted',
        cleared,
      },
      { name: 'Log', ...formatEntries(log, formatShortEntry), state: 'decided', cleared },
    ],
  };
}

function formatEntries<T>(list: SlotList<T>, format: (entry: T) => string): SlotList<string> {
  return { ...list, entries: list.entries.map(([slot, entry]) => [slot, format(entry)]) };
}

function describeAcceptor(
  { adopted, cleared }: LeaderView,
  { slot, vote, status }: SlotView,
  terms: Vocabulary,
): DetailBlock {
  return namedValuesBlock(
    [terms.promised, formatBallot(adopted)],
    ['cleared', cleared === 0 ? 'nothing' : `up to ${cleared}`],
    [
      `accepted in slot ${slot}`,
      status === 'cleared' ? 'cleared' : vote ? formatCourseVote(vote) : 'none',
    ],
  );
}

function describeLog(
  { executed, cleared, lastNonEmpty, hole }: LeaderView,
  { slot, status, decided, vote }: SlotView,
  terms: Vocabulary,
): readonly DetailBlock[] {
  const value = decided ?? vote?.value;
  // The DSLabs status `chosen` means decided.
  const label = status === 'chosen' ? terms.decided : status;
  return [
    {
      kind: 'text',
      text: `Slot ${slot} is ${label} here`,
      ...(value !== undefined && { value: formatShortEntry(value) }),
    },
    namedValuesBlock(
      [`${terms.applied} up to`, executed || 'nothing'],
      ['hole', hole ?? 'none'],
      ['first kept', cleared + 1],
      ['last non-empty', lastNonEmpty || 'none'],
    ),
  ];
}
