import { getProtocol } from '#protocols/registry/protocols';
import { formatAddress } from '#simulator/address';
import { listBetween } from '../../../history/traceQueries.ts';
import { hasBusyClient } from '../../../history/visibleChanges.ts';
import { findMinGoalServer } from '../../../scenario/runKinds.ts';
import { getLogProgress } from '../../../snapshot/logMarkers.ts';
import { findCarriedDone, findMinStanding } from '../../../snapshot/minStanding.ts';
import { cite, citeMessage } from '../../facts/evidence.ts';
import type { OutcomeScope } from '../../facts/focus/outcomeScope.ts';
import { getCause } from '../../facts/recentEvents.ts';
import { findMinReason } from '../../facts/slots/minFacts.ts';
import { describeFact } from '../factWords.ts';
import { nameMessage } from '../faultWords.ts';
import type { Sentence } from './names.ts';

/**
 * In a puzzle whose goal is about a server's garbage-collection point (Min), returns a sentence
 * that says which message raised that Min, or else why it is not higher. Returns null while that
 * server is down or a client is waiting, because those are more important to report.
 */
export function describeMinGoal(scope: OutcomeScope): Sentence {
  const { snapshot, run, trace, eventIndex, hasBug } = scope;
  const server = findMinGoalServer(run.scenario);
  if (server === null || hasBug || hasBusyClient(snapshot.world)) return null;
  const standing = findMinStanding(snapshot, run.scenario.cluster, [server]);
  if (standing?.observer !== server) return null;
  const { min, lowestHeard } = standing;
  const evidence = { server, state: 'min' } as const;

  const move = listBetween(trace.notables, 0, eventIndex).findLast(
    (one) => one.kind === 'forget' && one.server === server,
  );
  const cause = move && getCause(scope, move.eventIndex);
  const before = move && scope.records.snapshotAt(move.eventIndex - 1);
  const carried = cause && findCarriedDone(cause.message, min);
  const wasDone = before !== undefined && (getLogProgress(before, server).done ?? -1) >= min - 1;
  if (cause && carried && wasDone && !getProtocol(snapshot.protocol).hasLeader) {
    const name = formatAddress(server);
    return cite(
      `${nameMessage(cause)} brought the last Done that ${name} lacked, so ${name}’s Min moved to ${min}`,
      { ...evidence, citations: citeMessage(cause, 'done') },
    );
  }
  const holders = standing.holders.map((one) => one.server);
  const reason = findMinReason(snapshot, { observer: server, min, holders }, lowestHeard);
  return reason && cite(describeFact(reason, snapshot.protocol), evidence);
}
