/* Writes the captions for calls of the Paxos library's Start and Done functions. */

import { getServerState } from '#protocols/api/world';
import { getSlotStatus } from '#protocols/registry/serverQueries';
import { phrase } from '#protocols/shared/phrase';
import { nameValue } from '#protocols/shared/ruleText';
import { formatAddress } from '#simulator/address';
import {
  type DoneCall,
  formatCall,
  type LibraryCall,
  type StartCall,
} from '../../history/libraryCalls.ts';
import type { Snapshot } from '../../scenario/run.ts';
import { getLogProgress } from '../../snapshot/logMarkers.ts';
import { getProtocolLabels } from '../../snapshot/protocolLabels.ts';
import { cite, type Statement } from '../facts/evidence.ts';
import { formatSlotRange } from './factWords.ts';

/**
 * Returns the caption for a server's call of the Paxos library's Start or Done, which also says
 * what effect the call had. `before` and `after` are the states just before and after the call.
 */
export const describeLibraryCall = (
  call: LibraryCall,
  before: Snapshot,
  after: Snapshot,
): Statement =>
  call.name === 'Start' ? describeStart(call, after) : describeDone(call, before, after);

function describeStart(call: StartCall, after: Snapshot): Statement {
  const { server, seq, ignoredAs } = call;
  const name = formatAddress(server);
  const calls = `${name} calls ${formatCall(call)}`;
  const onCell = { server, slot: seq, state: 'cells' } as const;
  if (ignoredAs === 'forgotten') {
    const { firstKept } = getLogProgress(after, server);
    return cite(
      `${calls}. The call is ignored, because instance ${seq} is below ${name}’s Min, ${firstKept}.`,
      { server, state: 'min' },
    );
  }
  if (ignoredAs === 'proposing')
    return cite(
      `${calls}. The call is ignored, because ${name} is already proposing in instance ${seq}.`,
      onCell,
    );
  const state = getServerState(after.world, server);
  const status = state && getSlotStatus(state, seq);
  if (status?.fate !== 'decided')
    return cite(`${calls}, which begins a round in instance ${seq} and returns at once.`, {
      server,
      slot: seq,
    });
  const value = nameValue(status.value);
  // A server that is a majority by itself decides within the call.
  return cite(
    ignoredAs === 'decided'
      ? phrase`${calls}. The call is ignored, because ${name} has already decided ${value} in instance ${seq}.`
      : phrase`${calls}, and decides ${value} at once.`,
    onCell,
  );
}

function describeDone(call: DoneCall, before: Snapshot, after: Snapshot): Statement {
  const { server } = call;
  const name = formatAddress(server);
  const calls = `${name} calls ${formatCall(call)}`;
  const [was, is] = [getLogProgress(before, server), getLogProgress(after, server)];
  const onMin = { server, state: 'min' } as const;
  if (is.done === was.done)
    return cite(
      `${calls}. Nothing changes, because ${name} has already called Done(${was.done}).`,
      onMin,
    );
  const undecided = findUndecidedInstance(before, call);
  const opening =
    undecided === null
      ? calls
      : phrase`${calls}, although it has not seen instance ${undecided} decided`;
  if (is.firstKept > was.firstKept) {
    const slots = formatSlotRange(
      was.firstKept,
      is.firstKept - 1,
      getProtocolLabels(after.protocol),
    );
    return cite(
      phrase`${opening}. Its Min moves to ${is.firstKept}, so it forgets ${slots}.`,
      onMin,
    );
  }
  if (undecided !== null || after.world.nodes.length === 1) return cite(phrase`${opening}.`, onMin);
  return cite(
    `${calls}, and forgets nothing yet. The others can learn of the call only from ${name}’s next messages.`,
    onMin,
  );
}

/**
 * Returns the highest instance that a call of Done(seq) releases for garbage collection although
 * the server has not decided it. Instances that an earlier call released do not count. Returns null
 * if there is none.
 */
function findUndecidedInstance(before: Snapshot, { server, seq }: DoneCall): number | null {
  const state = getServerState(before.world, server);
  const done = getLogProgress(before, server).done ?? -1;
  for (let slot = seq; state && slot > done; slot--)
    if (getSlotStatus(state, slot).fate === 'pending') return slot;
  return null;
}
