/*
 * Sentences for the closing caption of a run in which the user calls the Paxos library directly.
 * They give the result of the round that a call of Start began.
 */

import { getSlotFacts } from '#protocols/api/historyVariables';
import { phrase } from '#protocols/shared/phrase';
import { formatServers, nameNewValue } from '#protocols/shared/ruleText';
import { formatAddress } from '#simulator/address';
import { beginsRound } from '../../../history/libraryCalls.ts';
import { findLatestCall } from '../../../history/traceQueries.ts';
import { isAboutLibrary } from '../../../scenario/runKinds.ts';
import { listServers } from '../../../snapshot/connectedServers.ts';
import { getLogProgress, hasCalledDone } from '../../../snapshot/logMarkers.ts';
import { cite } from '../../facts/evidence.ts';
import type { OutcomeScope } from '../../facts/focus/outcomeScope.ts';
import { hasOrHave, type Sentence } from './names.ts';

/**
 * Returns a sentence that says whether the round begun by the latest call of Start raised the
 * calling server's garbage-collection point (Min). It applies once the user has called Done on some
 * server to release instances. Other servers hear of that call only through a round's messages, so
 * Min can rise during a round.
 */
export function describeMinAfterStart(scope: OutcomeScope): Sentence {
  const { snapshot, records, decisions, hasBug, run } = scope;
  if (hasBug || !isAboutLibrary(run.scenario) || !hasCalledDone(snapshot)) return null;
  const call = findLatestCall(scope);
  if (!call || !beginsRound(call)) return null;
  const { server, seq } = call;
  const before = records.snapshotAt(call.eventIndex);
  const decision = decisions.find(({ slot }) => slot === seq);
  if (!before || !decision) return null;
  const name = formatAddress(server);
  const servers = listServers(snapshot);
  const min = getLogProgress(snapshot, server).firstKept;
  const result = phrase`${nameNewValue(decision.value)} is decided in instance ${seq}`;
  const evidence = { server, slot: seq, state: 'min' } as const;
  const minBefore = getLogProgress(before, server).firstKept;
  if (min > minBefore)
    return cite(
      phrase`${result}, and ${name} has now heard every server’s Done, so its Min is ${min}`,
      evidence,
    );
  const silent = servers.filter((one) => (snapshot.facts.done[one - 1] ?? -1) < min);
  if (min < minBefore || silent.length === 0 || silent.length === servers.length) return null;
  const wanted = min === 0 ? 'Done' : `Done(${min})`;
  return cite(
    phrase`${result}, but ${name}’s Min stays ${min}, because ${formatServers(silent)} ${hasOrHave(silent)} not called ${wanted}`,
    evidence,
  );
}

/**
 * In a run about the Paxos library, returns a sentence that says which servers have decided the
 * value of the latest round. Such a run has no client, so there is no reply to report instead.
 */
export function describeDecidedStart({ snapshot, decisions, run }: OutcomeScope): Sentence {
  const decision = decisions.at(-1);
  if (!decision || !isAboutLibrary(run.scenario)) return null;
  const { server, slot, value } = decision;
  const { learned } = getSlotFacts(snapshot.facts, slot);
  const servers = listServers(snapshot);
  const deciders = servers.filter((address) =>
    learned.some((one) => one.server === address && one.value === value),
  );
  const subject =
    deciders.length === servers.length
      ? phrase`every server has`
      : phrase`only ${formatServers(deciders)} ${hasOrHave(deciders)}`;
  return cite(phrase`${subject} decided ${nameNewValue(value)} in instance ${slot}`, {
    server,
    slot,
    state: 'cells',
  });
}
