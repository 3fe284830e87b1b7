import {
  type Desk,
  runCommander,
  runLandlord,
  runLeader,
  runReplica,
  runScout,
  runTenant,
} from './desk';
import { isWaiting } from './replicaRules';
import { BACKOFF, GRANT, LEASE, PING, REPORT, RETRY } from './settings';

export function ring(desk: Desk, timer: string): void {
  switch (timer) {
    case RETRY:
      desk.server = { ...desk.server, isRetrying: false };
      for (const scout of desk.server.scouts) runScout(desk, scout, { type: 'RETRY' });
      for (const one of desk.server.commanders) runCommander(desk, one, { type: 'RETRY' });
      runReplica(desk, { type: 'RETRY' });
      break;
    case PING:
      runLeader(desk, { type: 'PING_DUE' });
      break;
    case BACKOFF:
      runLeader(desk, { type: 'BACKOFF' });
      break;
    case LEASE:
      runTenant(desk, { type: 'DUE' });
      break;
    case GRANT:
      runLandlord(desk, { type: 'EXPIRED' });
      break;
    case REPORT:
      report(desk);
      reportLater(desk);
  }
}

/** The retry timer runs as long as somebody here waits for an answer: a quiet cluster is quiet. */
export function keepRetrying(desk: Desk): void {
  const { scouts, commanders, replica, isRetrying, pace } = desk.server;
  const waits =
    scouts.length + commanders.length > 0 || (replica !== null && isWaiting(replica.context));
  if (waits === isRetrying) return;
  desk.server = { ...desk.server, isRetrying: waits };
  desk.effects.push(
    waits
      ? { type: 'setTimer', name: RETRY, after: [pace.retry, pace.retry] }
      : { type: 'cancelTimer', name: RETRY },
  );
}

/** Garbage collection needs frequent reports. From edition 3 replicas also report without it, less often, to catch up. */
export function reportLater({ settings, server, effects }: Desk): void {
  const isClearing = settings.improvements.includes('clearing');
  const catchesUp = settings.edition >= 3 && server.servers.length > 1;
  if (!server.replica || !(isClearing || catchesUp)) return;
  const every = isClearing ? server.pace.report : server.pace.ping;
  effects.push({ type: 'setTimer', name: REPORT, after: [every, every] });
}

function report(desk: Desk): void {
  const { servers, reports: attempt } = desk.server;
  desk.server = { ...desk.server, reports: attempt + 1 };
  runReplica(desk, { type: 'REPORT_DUE', to: servers, attempt });
}

export function leaseLater({ server, effects }: Desk): void {
  const { tenant, landlord, pace } = server;
  if (tenant) effects.push({ type: 'setTimer', name: LEASE, after: [0, pace.lease] });
  // After a crash nobody knows how long the lease that was granted before it still runs: at the most its whole length.
  if (landlord?.value === 'let')
    effects.push({ type: 'setTimer', name: GRANT, after: [pace.lease, pace.lease] });
}
