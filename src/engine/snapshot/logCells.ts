import { lastKey } from '#lib/intMap';
import type { ServerData } from '#protocols/api/world';
import {
  getFirstRetainedSlot,
  getLastKnownSlot,
  getServerDataAt,
  getSlotState,
  isHole,
} from '#protocols/registry/serverQueries';
import { formatBallot } from '#protocols/shared/ballot';
import type { ProtocolLabels } from '#protocols/shared/protocolLabels';
import type { LogCellState } from '#protocols/shared/viewModels';
import { type Address, formatAddress } from '#simulator/address';
import { findServer } from '#simulator/world';
import { type ChosenValue, getSlotFacts } from '../safety/recordFacts.ts';
import type { Snapshot } from '../scenario/run.ts';

export function getServerData(snapshot: Snapshot, server: Address): ServerData | null {
  return getServerDataAt(snapshot.world, server);
}

export function getLogCell(snapshot: Snapshot, server: Address, seq: number): LogCellState {
  const serverData = getServerData(snapshot, server);
  const down = findServer(snapshot.world, server)?.status === 'crashed';
  const base = baseOf(serverData, seq);
  const known = base.state === 'decided' || base.state === 'forgotten';
  const unseen = unseenBy(base, getSlotFacts(snapshot.facts, seq).chosen);
  const hole = !known && serverData !== null && isHole(serverData, seq);
  return { server, seq, ...base, unseen, hole, down };
}

function baseOf(serverData: ServerData | null, seq: number) {
  if (serverData && seq < getFirstRetainedSlot(serverData))
    return { state: 'forgotten', ballot: null, value: null } as const;
  const { promised = null, vote = null, decided = null } = getSlotState(serverData, seq) ?? {};
  if (decided !== null)
    return { state: 'decided', ballot: vote?.ballot ?? null, value: decided } as const;
  if (vote) return { state: 'accepted', ballot: vote.ballot, value: vote.value } as const;
  if (promised) return { state: 'promised', ballot: promised, value: null } as const;
  return { state: 'untouched', ballot: null, value: null } as const;
}

function unseenBy(
  { state, value }: Pick<LogCellState, 'state' | 'value'>,
  chosen: readonly ChosenValue[],
): LogCellState['unseen'] {
  if (chosen.length === 0 || state === 'forgotten') return null;
  if (chosen.every((choice) => choice.value !== value)) return 'other';
  return state === 'decided' ? null : 'same';
}

/**
 * Returns the text that describes one cell of the log, such as "S2, instance 3, accepted 1.S1: x"
 * or "S2, slot 3, decided: x". Further details such as "hole" or "server down" are appended.
 */
export function formatLogCellLabel(cell: LogCellState, labels: ProtocolLabels): string {
  const { server, seq, state, ballot, value, unseen, hole, down } = cell;
  const at = state === 'promised' || state === 'accepted' ? ` ${formatBallot(ballot)}` : '';
  const what = value === null ? '' : `: ${value}`;
  const more = [unseen && describeUnseen(cell, labels), hole && 'hole', down && 'server down'];
  return [
    `${formatAddress(server)}, ${labels.position} ${seq}, ${labels[state]}${at}${what}`,
    ...more.filter(Boolean),
  ].join(', ');
}

function describeUnseen({ unseen, value }: LogCellState, { chosen }: ProtocolLabels): string {
  return unseen === 'other' && value !== null
    ? `another value is ${chosen}`
    : `${chosen} but not known here`;
}

/** The highest slot known anywhere; less than the first slot if there is none. */
export function getHighestSlot(snapshot: Snapshot): number {
  const heard = snapshot.world.nodes.map((_, i) => {
    const serverData = getServerData(snapshot, i + 1);
    return serverData ? getLastKnownSlot(serverData) : -1;
  });
  return Math.max(lastKey(snapshot.facts.instances), ...heard);
}
