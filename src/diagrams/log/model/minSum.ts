import { descending, sort } from 'd3-array';
import { getPresenter } from '../../../cluster/presenters';
import type { Evidence } from '../../../narration/facts/evidence';
import type { LogRowView } from '../../../paxos/viewModels';
import { getStanding, listFaultsBetween, type Position } from '../../../run/history/traceQueries';
import { listServers } from '../../../run/snapshot/connectedServers';
import { canCall } from '../../../run/snapshot/obstacles';
import { type Address, formatAddress } from '../../../sim/address';
import type { MinSum } from '../types';
import { getProgressMarker } from './logFields';
import type { LogSource } from './logSource';

/** A caption on Min names the server. Otherwise it is the one that has been up the longest, which changes only when that one fails. */
export function listSumServers(run: Position, { state, server }: Evidence): readonly Address[] {
  const faults = listFaultsBetween(run.trace, 0, run.eventIndex);
  const { servers } = getStanding(run, run.eventIndex);
  const steadiest = sort(
    listServers(run.snapshot),
    (one) => servers[one - 1]?.isCutOff,
    (one) => faults.findLastIndex((fault) => fault.kind === 'crash' && fault.server === one),
  );
  return state === 'min' && server !== null ? [server, ...steadiest] : steadiest;
}

const RANKS = ['highest', '2nd highest', '3rd highest', '4th highest', '5th highest'];

/** Undefined if no running server's numbers give its real Min, as with a bug or under a new leader. */
export function findMinSum(source: LogSource, rows: readonly LogRowView[]): MinSum | undefined {
  const { snapshot, scenario, sumServers = [] } = source;
  if (getPresenter(snapshot.protocol).log.keepsEverything?.(scenario.cluster)) return undefined;
  for (const server of sumServers) {
    const row = rows[server - 1];
    const sum = row?.status === 'up' ? buildSum(source, row) : undefined;
    if (sum) return sum;
  }
  return undefined;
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
  const minName = markers.find(({ of }) => of === 'firstKept')?.label;
  if (decisive !== progress.firstKept - 1 || !minName) return undefined;
  const needsAll = neededCount === known.length;
  return {
    server: formatAddress(row.server),
    progressName: getProgressMarker(source).label,
    minName,
    terms: known.map(({ server, done }) => ({
      server: formatAddress(server),
      done,
      isDecisive: done === decisive,
      isStuck:
        needsAll &&
        done === decisive &&
        server !== row.server &&
        !canCall(snapshot.world, row.server, server),
    })),
    rule: needsAll ? 'lowest' : (RANKS[neededCount - 1] as string),
    min: progress.firstKept,
    consequence: describeConsequence(labels.first, decisive),
  };
}

function describeConsequence(first: number, last: number): string {
  if (last < first) return 'so it keeps all';
  return `so it forgets ${last === first ? 'only' : 'up to'} ${last}`;
}
