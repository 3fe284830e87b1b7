import { getKvState, getSlotState } from '../../cluster/serverQueries';
import { decodeOperation, encodeOperation } from '../../paxos/kv';
import { formatServers } from '../../paxos/ruleText';
import { getLogEntryLabel } from '../../paxos/valueLabels';
import type { LogRowView } from '../../paxos/viewModels';
import type { ClerkCall } from '../../protocol-api/clerkCalls';
import { getServerState } from '../../protocol-api/world';
import { getProtocol } from '../../protocols/registry';
import type { LogPartName } from '../../scenario/format/types';
import { getLogCell } from '../../session/queries/logCells';
import { type Address, formatAddress } from '../../sim/address';
import type { LogGridModel, LogNote } from '../../ui/diagrams/log/model';
import { getProgressMarker, shorten } from './logFields';
import type { LogSource } from './logSource';

export type HoleSource = Pick<LogSource, 'snapshot' | 'scenario' | 'labels'>;

/** More calls, holes or queued commands than this do not fit below the log. */
export const MAX_LISTED = 4;

export function getLogNotes(source: LogSource, rows: readonly LogRowView[]): readonly LogNote[] {
  return [
    ...describeHoles(source, rows),
    ...(source.showsGarbageCollection ? describeGarbageCollection(source, rows) : []),
    ...(source.showsGarbageCollection ? describeKeptDecisions(source, rows) : []),
    ...(source.showsCalls ? describeCalls(source) : []),
  ];
}

export function getBoundaryLabel(
  source: LogSource,
  rows: readonly LogRowView[],
): LogGridModel['boundaryLabel'] {
  return getProgressMarker(source).of === 'done'
    ? { text: describeMin(source, rows), brief: 'Min' }
    : { text: describeFirstKept(source, rows), brief: 'first kept' };
}

/** States the rule for Min only where the numbers on screen bear it out. */
function describeMin(source: LogSource, rows: readonly LogRowView[]): string {
  const mins = new Set(rows.map(({ progress }) => progress.firstKept));
  const [min] = mins;
  const lowestDone = Math.min(...rows.map(({ progress }) => progress.done ?? -1));
  if (source.fields.includes('done') && mins.size === 1 && min === lowestDone + 1)
    return min === 0 ? 'Min = 0: a server has no Done yet' : `Min = lowest Done + 1 = ${min}`;
  const followsHeard = rows.every(
    ({ progress, heardProgress }) =>
      progress.firstKept === Math.min(...heardProgress.map(({ slot }) => slot ?? -1)) + 1,
  );
  if (source.fields.includes('heard') && followsHeard && !mins.has(0))
    return `Min = lowest Done heard + 1${mins.size === 1 ? ` = ${min}` : ''}`;
  return 'Min, as each server knows it';
}

/** The label is at the line's lower end, so where servers differ it says whose end that is. */
function describeFirstKept({ labels }: LogSource, rows: readonly LogRowView[]): string {
  const marked = rows.filter(({ markers }) => markers.some(({ of }) => of === 'firstKept'));
  const last = marked.at(-1)?.progress.firstKept;
  const same = marked.filter(({ progress }) => progress.firstKept === last);
  const whose =
    same.length < marked.length ? ` by ${formatServers(same.map(({ server }) => server))}` : '';
  return `first ${labels.position} kept${whose}`;
}

const formatSubject = (servers: readonly Address[]): string =>
  `${formatServers(servers)} ${servers.length === 1 ? 'is' : 'are'}`;

const isPointedAt = ({ highlights }: LogSource, servers: readonly Address[], part: LogPartName) =>
  servers.some((server) => highlights?.part?.(server, part));

/**
 * Without a leader, only a replica looks at the log, and from edition 2 only up to the last request.
 * Nothing fills a hole beyond that.
 */
export function mindsHoles({ snapshot, scenario }: HoleSource, server: Address): boolean {
  const { hasLeader, getPendingRequests, getStoredSlots } = getProtocol(snapshot.protocol);
  const state = getServerState(snapshot.world, server);
  if (!state || hasLeader) return state !== null;
  const { isWaiting, requests } = getPendingRequests(state);
  const applied = getKvState(state)?.applied ?? -1;
  const holdsRequest = (slot: number): boolean =>
    slot > applied && decodeOperation(getSlotState(state, slot)?.decided ?? '') !== null;
  return (
    isWaiting &&
    (scenario.cluster.edition < 2 ||
      requests.length > 0 ||
      getStoredSlots(state).some(holdsRequest))
  );
}

/** A replica waits for a hole if that is its next slot and it knows of a later decision. */
function describeHoles(source: LogSource, rows: readonly LogRowView[]): readonly LogNote[] {
  const { snapshot, labels } = source;
  const waiting = new Map<number, Address[]>();
  for (const { server, progress, store, markers } of rows) {
    const appliesLog = store !== null || markers.some(({ of }) => of === 'applied');
    const next = progress.applied === null ? labels.first : progress.applied + 1;
    if (appliesLog && mindsHoles(source, server) && getLogCell(snapshot, server, next).hole)
      waiting.set(next, [...(waiting.get(next) ?? []), server]);
  }
  return [...waiting].slice(0, MAX_LISTED).map(([slot, servers]) => ({
    kind: 'hole',
    slot,
    text: `${formatSubject(servers)} waiting for the hole in ${labels.position} ${slot}.`,
    isEmphasized: isPointedAt(source, servers, 'waiting'),
  }));
}

/**
 * Goes by what a running server has heard. A server whose newer progress has merely not arrived yet
 * is not blamed.
 */
function describeGarbageCollection(
  source: LogSource,
  rows: readonly LogRowView[],
): readonly LogNote[] {
  const { labels, snapshot } = source;
  const { of, name } = getProgressMarker(source);
  const reports = rows.flatMap(({ server, status, progress, heardProgress, blockers }) => {
    const behind = heardProgress.filter((one) => blockers.includes(one.server));
    const reached = Math.max(...behind.map(({ slot }) => slot ?? labels.first - 1));
    // Under some bugs, a server forgets regardless of those behind.
    if (status === 'crashed' || reached + 1 !== progress.firstKept || blockers.includes(server))
      return [];
    if (
      getLogCell(snapshot, server, progress.firstKept).state === 'untouched' &&
      (progress.done ?? -1) >= progress.firstKept
    )
      return [];
    const stuck = blockers.filter((blocker) => {
      const row = rows[blocker - 1];
      return row && (row.status !== 'up' || (row.progress[of] ?? -1) <= reached);
    });
    return [{ observer: formatAddress(server), slot: progress.firstKept, blockers, stuck }];
  });
  const report = reports.find(({ stuck }) => stuck.length > 0) ?? reports[0];
  if (!report) return [];
  const { observer, slot, blockers, stuck } = report;
  const named = stuck.length > 0 ? stuck : blockers;
  const awaited = of === 'done' ? `${name} ${slot}` : `“${name} ${slot}”`;
  const text =
    stuck.length > 0
      ? `${formatSubject(stuck)} holding up garbage collection: ${observer} has not heard ${awaited} from ${stuck.length === 1 ? 'it' : 'them'}.`
      : `${formatServers(blockers)} reached ${awaited}, but ${observer} keeps ${labels.position} ${slot} until it hears so.`;
  return [{ kind: 'gc', slot, text, isEmphasized: isPointedAt(source, named, 'blocking') }];
}

/** Explains decisions before the boundary, on a server whose roles garbage-collect separately. */
function describeKeptDecisions(
  { snapshot, labels }: LogSource,
  rows: readonly LogRowView[],
): readonly LogNote[] {
  const servers = rows
    .filter(
      ({ server, progress: { firstKept } }) =>
        firstKept > labels.first && getLogCell(snapshot, server, firstKept - 1).state === 'decided',
    )
    .map(({ server }) => server);
  if (servers.length === 0) return [];
  const text = `On ${formatServers(servers)}, only the acceptor has ${labels.forgotten} the earlier ${labels.position}s.`;
  return [{ kind: 'info', text }];
}

function describeCalls({ snapshot: { world, facts } }: LogSource): readonly LogNote[] {
  if (world.clerks.length > MAX_LISTED) return [];
  return world.clerks.flatMap(({ address }): LogNote[] => {
    const call = facts.calls.findLast(({ clerk }) => clerk === address);
    return call ? [{ kind: 'info', text: describeCall(call) }] : [];
  });
}

/** "C1: get k → x", "C2: a=1 waiting". */
function describeCall({ clerk, op, key, value, returnedAt, result }: ClerkCall): string {
  const operation = encodeOperation({ clerk, id: 1, op, key: shorten(key), value: shorten(value) });
  const call = `${formatAddress(clerk)}: ${getLogEntryLabel(operation).text}`;
  if (returnedAt === null) return `${call} waiting`;
  return `${call} → ${op !== 'get' ? 'ok' : result === null ? 'nothing' : shorten(result)}`;
}
