import { descending, sort } from 'd3-array';
import { listFaultsBetween, type Position, sliceBetween } from '#engine/history/traceQueries';
import { findConnectedLeader } from '#engine/narration/facts/busyRunQueries';
import type { Evidence } from '#engine/narration/facts/evidence';
import { listConnected } from '#engine/snapshot/connectedServers';
import { canCall } from '#engine/snapshot/obstacles';
import { getPresenter } from '#protocols/registry/presenters';
import { getProtocol } from '#protocols/registry/protocols';
import type { LogRowView } from '#protocols/shared/viewModels';
import { type Address, formatAddress } from '#simulator/address';
import type { MinSum } from '../types.ts';
import { getProgressMarker } from './logFields.ts';
import type { LogSource } from './logSource.ts';

/**
 * Returns the candidates for the server whose Min (first kept slot) the log explains, best first.
 * They are the server that a caption about Min names, the leader or latest proposer, and then all
 * connected servers.
 */
export function listSumServers(run: Position, { state, server }: Evidence): readonly Address[] {
  const connected = listConnected(run.snapshot);
  const faults = listFaultsBetween(run.trace, 0, run.eventIndex);
  // Prefer the server that has been up longest, because that choice changes only when the server
  // fails.
  const steadiest = sort(connected, (one) =>
    faults.findLastIndex((fault) => fault.kind === 'crash' && fault.server === one),
  );
  const named = state === 'min' ? server : null;
  const actor = findConnectedLeader(run.snapshot) ?? findLatestProposer(run, connected);
  return [named, actor, ...steadiest].filter((one) => typeof one === 'number');
}

/**
 * The maximum number of recent Paxos rounds to search for the latest proposer, which bounds the
 * cost in a long run.
 */
const MAX_ATTEMPTS = 50;

/**
 * Returns the connected server that most recently completed a Paxos round. The log explains garbage
 * collection from that server's point of view. Undefined if there are several clients, because the
 * explanation would then switch between their servers too quickly.
 */
function findLatestProposer(run: Position, connected: readonly Address[]): Address | undefined {
  const { trace, eventIndex, snapshot } = run;
  if (snapshot.world.clerks.length > 1) return undefined;
  const attempts = sliceBetween(
    trace.attempts,
    (one) => one.startedAt,
    0,
    eventIndex,
    MAX_ATTEMPTS,
  );
  // The rounds of a server that catches up serve no request.
  return attempts.findLast(
    ({ server, succeededAt, isRedundant }) =>
      succeededAt <= eventIndex && !isRedundant && connected.includes(server),
  )?.server;
}

const RANKS = ['highest', '2nd highest', '3rd highest', '4th highest', '5th highest'];

/**
 * Returns the calculation of one server's Min (the first slot that it keeps) from each server's
 * Done (highest applied slot), as last heard. Undefined if those values do not give its actual Min,
 * as can happen with a bug or under a new leader.
 */
export function findMinSum(source: LogSource, rows: readonly LogRowView[]): MinSum | undefined {
  const { snapshot, scenario, sumServers = [] } = source;
  if (getPresenter(snapshot.protocol).log.keepsEverything?.(scenario.cluster)) return undefined;
  const row = sumServers
    .map((server) => rows[server - 1])
    .find((one) => one?.status === 'up' && one.heardProgress.length > 0);
  return row && buildSum(source, row);
}

function buildSum(source: LogSource, row: LogRowView): MinSum | undefined {
  const { snapshot, labels } = source;
  const { heardProgress, neededCount = heardProgress.length, progress, markers } = row;
  const known = heardProgress.map(({ server, slot }) => ({
    server,
    done: slot ?? labels.first - 1,
  }));
  const decisive = sort(
    known.map(({ done }) => done),
    descending,
  )[neededCount - 1];
  const { label: minName, clause: minClause } = markers.find(({ of }) => of === 'firstKept') ?? {};
  if (decisive !== progress.firstKept - 1 || !minName) return undefined;
  const needsAll = neededCount === known.length;
  return {
    server: formatAddress(row.server),
    progressName: getProgressMarker(source).label,
    minName,
    minClause,
    progressVerb: getProtocol(snapshot.protocol).hasLeader ? labels.applied : undefined,
    terms: known.map(({ server, done }) => ({
      server: formatAddress(server),
      done: done < labels.first ? null : done,
      isDecisive: done === decisive,
      isStuck:
        needsAll &&
        done === decisive &&
        server !== row.server &&
        !canCall(snapshot.world, row.server, server),
    })),
    rule: needsAll ? 'lowest' : (RANKS[neededCount - 1] as string),
    min: progress.firstKept,
    consequence: decisive < labels.first ? null : describeConsequence(source, decisive),
  };
}

function describeConsequence({ snapshot, labels }: LogSource, last: number): string {
  const verb = getProtocol(snapshot.protocol).hasLeader ? 'clears' : 'forgets';
  return `so it ${verb} ${last === labels.first ? 'entry' : 'up to'} ${last}`;
}
