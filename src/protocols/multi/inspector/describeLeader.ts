import { type Address, formatAddress } from '#simulator/address';
import type { InspectedServer } from '../../api/protocolInspector.ts';
import { formatBallot } from '../../shared/ballot.ts';
import { type DetailBlock, namedValuesBlock, type TableCell } from '../../shared/detailBlocks.ts';
import { getKnownExecutedSlots } from '../../shared/leaderPresenter.ts';
import type {
  Leadership,
  LeaderView,
  SlotReport,
  SlotView,
} from '../../shared/leaderViewModels.ts';
import { formatCountdown } from '../../shared/ruleText.ts';
import { restartsWait } from '../../shared/timeouts.ts';
import { formatShortEntry } from '../../shared/valueLabels.ts';
import type { Vocabulary } from '../../shared/vocabulary.ts';
import { getSlotReports } from '../presenter/leader.ts';
import type { MultiTypes } from '../presenter/types.ts';

type Server = InspectedServer<MultiTypes>;

const COUNTS_REJECTIONS: DetailBlock = {
  kind: 'bug',
  text: 'A bug is on: a P2B with its ballot counts, even if it is a rejection.',
};

/**
 * Returns the Inspector panel's details for the leader role: whom the server believes to be the
 * leader, its next timer and the replies it received.
 */
export function describeLeader(
  server: Server,
  view: LeaderView,
  slot: SlotView,
): readonly DetailBlock[] {
  const { world } = server;
  const { leadership } = view;
  const timer = leadership ? getNextTimer(leadership) : { name: 'check', at: null };
  return [
    namedValuesBlock(
      ['leader', leadership ? describeBelievedLeader(leadership, server) : '–'],
      ['seen', formatBallot(leadership?.seen ?? null)],
      [timer.name, timer.at === null ? '–' : formatCountdown(timer.at - world.now)],
      leadership && leadership.nextSlot !== null
        ? ['next slot', leadership.nextSlot]
        : ['misses', leadership ? `${leadership.misses} of 2` : '–'],
    ),
    ...describeReplies(server, view, slot),
    ...(world.broken?.includes('late-rejections') ? [COUNTS_REJECTIONS] : []),
  ];
}

/**
 * Names the server that this server believes to be the leader, and says whether it has heard from
 * that leader since its last check.
 */
function describeBelievedLeader(leadership: Leadership, { address, world }: Server): string {
  const { believedLeader, heard, misses } = leadership;
  if (believedLeader === null) return 'nobody';
  if (believedLeader === address) return 'itself';
  const name = formatAddress(believedLeader);
  // With an election timeout, each message from the leader restarts the timer, so there is nothing
  // to add until a check fires.
  if (restartsWait(world.timerMs) && misses === 0) return name;
  return `${name}, ${heard ? 'heard' : 'silent'}`;
}

function getNextTimer({ leaderStatus, heartbeatAt, checkAt, backoffAt }: Leadership) {
  return {
    leading: { name: 'heartbeat', at: heartbeatAt },
    electing: { name: 'asks again', at: checkAt },
    'backing off': { name: 'runs again', at: backoffAt },
    following: { name: 'check', at: checkAt },
  }[leaderStatus];
}

/**
 * Returns the Inspector panel's table of each server's promise and vote for the selected slot, and
 * how far each has applied the log.
 */
function describeReplies(
  server: Server,
  view: LeaderView,
  { slot, proposal }: SlotView,
): readonly DetailBlock[] {
  const { terms, world } = server;
  const reports = getSlotReports(server, slot);
  const applied = getKnownExecutedSlots(view);
  const lowest = applied && Math.min(...applied);
  const noPromise: TableCell = { text: view.leadership?.own ? '…' : '–', state: 'none' };
  const table: DetailBlock = {
    kind: 'table',
    columns: [
      { label: `needs ${view.leadership?.majority ?? '–'}`, tooltip: 'A majority of all servers' },
      { label: 'P1B', count: reports.length, tooltip: `What a P1B reported of slot ${slot}` },
      { label: 'P2B', count: proposal?.votes.length ?? 0, tooltip: `The P2Bs for slot ${slot}` },
      { label: terms.applied, tooltip: `The latest slot that it reported as ${terms.applied}` },
    ],
    rows: world.nodes.map(({ address }, i) => {
      const report = reports.find(({ from }) => from === address);
      return [
        report ? getPromiseCell(report, terms) : noPromise,
        getVoteCell(proposal, address),
        applied
          ? { text: applied[i] || 'none', state: applied[i] === lowest ? 'least' : undefined }
          : { text: '–' },
      ];
    }),
  };
  return [table, { kind: 'footnote', text: describeGarbageCollection(lowest) }];
}

function describeGarbageCollection(lowestApplied: number | null): string {
  if (lowestApplied === null) return 'Only a leader announces what may be cleared.';
  return lowestApplied === 0
    ? 'Nothing may be cleared: a server has reported no progress.'
    : `May be cleared: up to slot ${lowestApplied}, the minimum.`;
}

function getPromiseCell(report: SlotReport, terms: Vocabulary): TableCell {
  const text = describeReport(report, terms);
  return {
    text,
    state: 'promised',
    tooltip: `${terms.promised}, and reported of this slot: ${text}`,
  };
}

function describeReport({ vote, decided, cleared }: SlotReport, terms: Vocabulary): string {
  if (cleared) return 'cleared';
  if (decided !== null) return `${terms.decided}: ${formatShortEntry(decided)}`;
  return vote ? `${formatBallot(vote.ballot)}: ${formatShortEntry(vote.value)}` : 'no vote';
}

function getVoteCell(proposal: SlotView['proposal'], voter: Address): TableCell {
  if (!proposal?.votes.includes(voter)) return { text: proposal ? '…' : '–', state: 'none' };
  return proposal.invalidVotes.includes(voter)
    ? { text: '✕ no', state: 'unfounded', tooltip: 'It rejected, but is counted anyway' }
    : { text: 'yes', state: 'accepted', tooltip: 'It accepted' };
}
