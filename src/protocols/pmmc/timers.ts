import { isWaitingForDecision } from './replicaRules.ts';
import {
  type PmmcRouter,
  runCommander,
  runLeader,
  runLeaseGranter,
  runLeaseHolder,
  runReplica,
  runScout,
} from './runRoles.ts';
import {
  BACKOFF_TIMER,
  LEASE_EXPIRY_TIMER,
  LEASE_REQUEST_TIMER,
  PING_TIMER,
  PROGRESS_REPORT_TIMER,
  RETRY_TIMER,
} from './settings.ts';

export function handleTimer(router: PmmcRouter, timer: string): void {
  switch (timer) {
    case RETRY_TIMER:
      router.server = { ...router.server, isRetrying: false };
      for (const scout of router.server.scouts) runScout(router, scout, { type: 'RETRY' });
      for (const one of router.server.commanders) runCommander(router, one, { type: 'RETRY' });
      runReplica(router, { type: 'RETRY' });
      break;
    case PING_TIMER:
      runLeader(router, { type: 'PING_DUE' });
      break;
    case BACKOFF_TIMER:
      runLeader(router, { type: 'BACKOFF' });
      break;
    case LEASE_REQUEST_TIMER:
      runLeaseHolder(router, { type: 'DUE' });
      break;
    case LEASE_EXPIRY_TIMER:
      runLeaseGranter(router, { type: 'EXPIRED' });
      break;
    case PROGRESS_REPORT_TIMER:
      reportProgress(router);
      scheduleProgressReport(router);
  }
}

/**
 * Starts or cancels the retry timer, so that it runs only while some role awaits a reply. An idle
 * cluster then produces no events.
 */
export function updateRetryTimer(router: PmmcRouter): void {
  const { scouts, commanders, replica, isRetrying, pace } = router.server;
  const waits =
    scouts.length + commanders.length > 0 ||
    (replica !== null && isWaitingForDecision(replica.context));
  if (waits === isRetrying) return;
  router.server = { ...router.server, isRetrying: waits };
  router.effects.push(
    waits
      ? { type: 'setTimer', name: RETRY_TIMER, after: [pace.retry, pace.retry] }
      : { type: 'cancelTimer', name: RETRY_TIMER },
  );
}

/**
 * Sets the timer for a replica's next progress report. Garbage collection needs frequent reports.
 * Without it, reports serve only to let replicas catch up, and are sent less often.
 */
export function scheduleProgressReport({
  settings,
  serverRules,
  server,
  effects,
}: PmmcRouter): void {
  const isClearing = settings.improvements.includes('clearing');
  const catchesUp = serverRules.reportsToCatchUp && server.servers.length > 1;
  if (!server.replica || !(isClearing || catchesUp)) return;
  const every = isClearing ? server.pace.report : server.pace.ping;
  effects.push({ type: 'setTimer', name: PROGRESS_REPORT_TIMER, after: [every, every] });
}

function reportProgress(router: PmmcRouter): void {
  const { servers, reports: attempt } = router.server;
  router.server = { ...router.server, reports: attempt + 1 };
  runReplica(router, { type: 'REPORT_DUE', to: servers, attempt });
}

export function startLeaseTimers({ server, effects }: PmmcRouter): void {
  const { tenant, landlord, pace } = server;
  if (tenant) effects.push({ type: 'setTimer', name: LEASE_REQUEST_TIMER, after: [0, pace.lease] });
  // After a crash the remaining time of a granted lease is unknown, so assume its full length.
  if (landlord?.value === 'let')
    effects.push({ type: 'setTimer', name: LEASE_EXPIRY_TIMER, after: [pace.lease, pace.lease] });
}
