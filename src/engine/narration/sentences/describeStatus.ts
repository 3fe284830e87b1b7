import { getSlotFacts } from '#protocols/api/historyVariables';
import { getServerState } from '#protocols/api/world';
import { getSlotStatus } from '#protocols/registry/serverQueries';
import { type PhraseOrString, phrase } from '#protocols/shared/phrase';
import { nameValue, nameValues } from '#protocols/shared/ruleText';
import { NO_OP } from '#protocols/shared/value';
import { type Address, formatAddress } from '#simulator/address';
import type { Snapshot } from '../../scenario/run.ts';
import { getLogProgress } from '../../snapshot/logMarkers.ts';
import { cite, type Statement } from '../facts/evidence.ts';

/** A call of the Paxos library's Status(seq) at one server. */
export interface StatusCall {
  readonly server: Address;
  readonly seq: number;
}

/**
 * Returns a caption that says what a server's `Status(seq)` call returns, and why. Returns null if
 * the server is down.
 */
export function describeStatus(call: StatusCall, snapshot: Snapshot): Statement | null {
  const { server, seq } = call;
  const state = getServerState(snapshot.world, server);
  if (!state) return null;
  const name = formatAddress(server);
  const status = getSlotStatus(state, seq);
  const returns = `${name}.Status(${seq}) returns`;
  const onCell = { server, slot: seq, state: 'cells' } as const;
  if (status.fate === 'pending')
    return cite(phrase`${returns} Pending: ${explainPending(call, snapshot)}.`, onCell);
  if (status.fate !== 'decided') {
    const { firstKept } = getLogProgress(snapshot, server);
    // A bug can make a server forget an instance that is not below its Min.
    const reason = seq < firstKept ? `: instance ${seq} is below ${name}’s Min, ${firstKept}` : '';
    return cite(`${returns} Forgotten${reason}.`, { ...onCell, state: 'min' });
  }
  const value = nameValue(status.value);
  // A bug can also make it decide a value that no majority has accepted.
  const { chosen } = getSlotFacts(snapshot.facts, seq);
  const isChosen = chosen.some((one) => one.value === status.value);
  const reason = isChosen ? phrase`: ${name} has learned that ${value} is chosen` : '';
  const result = status.value === NO_OP ? value : phrase`the value ${value}`;
  // Decided is the name of a constant in the lab's code, so no vocabulary may translate it.
  return cite(phrase`${returns} ${'Decided'} with ${result}${reason}.`, onCell);
}

function explainPending({ server, seq }: StatusCall, { facts }: Snapshot): PhraseOrString {
  const { proposed, chosen, ballots, learned, begun } = getSlotFacts(facts, seq);
  if (proposed.length === 0) return `no server has started instance ${seq}`;
  if (chosen.length === 0) return phrase`no value is chosen in instance ${seq} yet`;
  const name = formatAddress(server);
  const values = [...new Set(chosen.map(({ value }) => value))];
  if (values.length > 1)
    return phrase`${nameValues(values)} are chosen, but ${name} has not decided`;
  const hasTakenPart =
    begun.some(({ proposer }) => proposer === server) ||
    learned.some((one) => one.server === server) ||
    ballots.some(({ acceptors }) => acceptors.includes(server));
  const lack = hasTakenPart ? 'does not know that' : 'has not heard of it';
  return phrase`${nameValues(values)} is chosen, but ${name} ${lack}`;
}
