import { lastKey } from '#lib/intMap';
import type { Json } from '#lib/json';
import type { Actor, ActorStep } from '#simulator/actor';
import type { Address } from '#simulator/address';
import { isSameBallot } from '../shared/ballot.ts';
import { deliverLocalMessages, type RoleDelivery } from '../shared/router.ts';
import type { Value } from '../shared/value.ts';
import { createAcceptorRole } from './acceptor.ts';
import { createCommanderRole } from './commander.ts';
import { createCommanderContext } from './commanderRules.ts';
import { getConfigurationAt } from './configuration.ts';
import { createLeaderRole } from './leader.ts';
import { createLeaseHolderRole } from './lease.ts';
import { type PmmcMessage, type PmmcMessageOfKind, pickOrigin } from './messages.ts';
import { receiveProgress } from './progress.ts';
import { createReplicaRole } from './replica.ts';
import { isLocalCommand, type LocalCommand, type PmmcRoleMessage } from './roleMessages.ts';
import { explainRule } from './ruleFacts.ts';
import { getCorrectPmmcRules, type PmmcRules } from './rules.ts';
import {
  ensureAcceptor,
  ensureLeader,
  ensureLeaseGranter,
  notifyCommanders,
  type PmmcRoleSteppers,
  type PmmcRouter,
  runAcceptor,
  runCommander,
  runLeader,
  runLeaseGranter,
  runLeaseHolder,
  runReplica,
  runScout,
} from './runRoles.ts';
import { createScoutRole } from './scout.ts';
import { createScoutContext } from './scoutRules.ts';
import { type DurablePmmcServer, type PmmcServer, restorePmmcServer } from './server.ts';
import { DEFAULT_PMMC_SETTINGS, type PmmcSettings } from './settings.ts';
import {
  handleTimer,
  scheduleProgressReport,
  startLeaseTimers,
  updateRetryTimer,
} from './timers.ts';

/** Asks a replica to get a command performed. */
export interface PmmcCall {
  readonly type: 'propose';
  readonly value: Value;
}

export type PmmcActor = Actor<PmmcServer, PmmcMessage, PmmcCall>;

/**
 * A PMMC server as an actor. It routes messages to roles, and spawns and removes the leader's
 * scouts and commanders.
 */
export function createPmmcPeer(
  settings: Partial<PmmcSettings> = {},
  rules: PmmcRules = getCorrectPmmcRules({ ...DEFAULT_PMMC_SETTINGS, ...settings }),
): PmmcActor {
  const all = { ...DEFAULT_PMMC_SETTINGS, ...settings };
  const roles: PmmcRoleSteppers = {
    replica: createReplicaRole(rules.replica),
    leader: createLeaderRole(rules.leader, all),
    scout: createScoutRole(rules.scout, all),
    commander: createCommanderRole(rules.commander, all),
    acceptor: createAcceptorRole(rules.acceptor, all),
    leaseHolder: createLeaseHolderRole(rules.lease, all),
  };

  function handle(
    server: PmmcServer,
    begin: (router: PmmcRouter) => void,
  ): ActorStep<PmmcServer, PmmcMessage> {
    const router: PmmcRouter = {
      roles,
      settings: all,
      serverRules: rules.server,
      server,
      effects: [],
      roleMessages: [],
    };
    begin(router);
    deliverLocalMessages(router, deliver);
    followConfiguration(router);
    updateRetryTimer(router);
    return { state: router.server, effects: router.effects };
  }

  return {
    start(self, durable) {
      const blank = rules.server.create(self, all);
      const server = durable
        ? restorePmmcServer(blank, durable as unknown as DurablePmmcServer, all)
        : blank;
      return handle(server, (router) => {
        runLeader(router, { type: 'BEGIN' });
        scheduleProgressReport(router);
        startLeaseTimers(router);
      });
    },
    receive: (state, from, message) =>
      handle(state, (router) => router.roleMessages.push({ from, roleMessage: message })),
    timeout: (state, name) => handle(state, (router) => handleTimer(router, name)),
    call: (state, { value }) =>
      handle(state, (router) => runReplica(router, { type: 'REQUEST', value })),
    durable: (state) => rules.toDurable(state) as unknown as Json,
  };
}

/**
 * Moves a replica's lease to a new configuration once its next slot belongs to that configuration.
 * The lease is always granted by the acceptors of that slot.
 */
function followConfiguration(router: PmmcRouter): void {
  const { replica, tenant } = router.server;
  if (!replica || !tenant?.context.term) return;
  const configuration = getConfigurationAt(replica.context.configurations, replica.context.slotOut);
  if (configuration.since !== tenant.context.term.since)
    runLeaseHolder(router, { type: 'RECONFIGURED', configuration });
}

// ---- role messages ----

function deliver(router: PmmcRouter, { from, roleMessage }: RoleDelivery<PmmcRoleMessage>): void {
  if (isLocalCommand(roleMessage)) handleLocalCommand(router, roleMessage);
  else receive(router, from, roleMessage);
}

function receive(router: PmmcRouter, from: Address, message: PmmcMessage): void {
  switch (message.kind) {
    case 'propose':
      ensureLeader(router);
      runLeader(router, { type: 'PROPOSE', from, ...message });
      break;
    case 'decision':
      runReplica(router, { type: 'DECISION', from, ...message });
      message.values.forEach((value, i) => {
        const origin = pickOrigin({ origin: message.origins?.[i] });
        runLeader(router, { type: 'DONE', slot: message.first + i, value, ...origin });
      });
      notifyCommanders(router, message.first, message.first + message.values.length - 1);
      break;
    case 'p1a':
      ensureAcceptor(router);
      runAcceptor(router, { type: 'P1A', from, ...message });
      break;
    case 'p2a':
      ensureAcceptor(router);
      runAcceptor(router, { type: 'P2A', from, ...message });
      break;
    case 'p1b':
      receiveP1B(router, from, message);
      break;
    case 'p2b':
      receiveP2B(router, from, message);
      break;
    case 'adopted':
      runLeader(router, { type: 'ADOPTED', ...message });
      break;
    case 'preempted':
      runLeader(router, { type: 'PREEMPTED', ballot: message.ballot });
      break;
    case 'ping':
      runLeader(router, { type: 'PING', from, ...message });
      break;
    case 'pong':
      runLeader(router, { type: 'PONG', from, ...message });
      break;
    case 'progress':
      receiveProgress(router, from, message);
      break;
    case 'lease':
      ensureLeaseGranter(router);
      runLeaseGranter(router, {
        type: 'LEASE',
        from,
        highest: highestAccepted(router.server),
        ...message,
      });
      break;
    case 'grant':
      runLeaseHolder(router, { type: 'GRANT', from, ...message });
  }
}

function handleLocalCommand(router: PmmcRouter, command: LocalCommand): void {
  switch (command.kind) {
    case 'scout':
      spawnScout(router, command);
      break;
    case 'commander':
      spawnCommander(router, command);
      break;
    case 'done':
      runLeader(router, {
        type: 'DONE',
        slot: command.slot,
        value: command.value,
        ...pickOrigin(command),
      });
      notifyCommanders(router, command.slot, command.slot);
  }
}

// ---- scouts and commanders ----------------------------------------------------------------------------------------

/** Spawns a scout, unless one is already running for this ballot and configuration. */
function spawnScout(
  router: PmmcRouter,
  { ballot, configuration }: Extract<LocalCommand, { kind: 'scout' }>,
): void {
  const isRunning = router.server.scouts.some(
    ({ context }) =>
      isSameBallot(context.ballot, ballot) && context.configuration.since === configuration.since,
  );
  if (isRunning) return;
  const scout = router.roles.scout.initial(createScoutContext(ballot, configuration));
  router.server = { ...router.server, scouts: [...router.server.scouts, scout] };
  runScout(router, scout, { type: 'BEGIN' });
}

/** Spawns a commander, unless one is already running for this ballot and slot. */
function spawnCommander(
  router: PmmcRouter,
  command: Extract<LocalCommand, { kind: 'commander' }>,
): void {
  const { ballot, slot } = command;
  const { commanders, replicas } = router.server;
  if (
    commanders.some(({ context }) => context.slot === slot && isSameBallot(context.ballot, ballot))
  )
    return;
  const commander = router.roles.commander.initial(createCommanderContext(command, replicas));
  router.server = { ...router.server, commanders: [...commanders, commander] };
  runCommander(router, commander, { type: 'BEGIN' });
}

function receiveP1B(router: PmmcRouter, from: Address, message: PmmcMessageOfKind<'p1b'>): void {
  const { ballot, since } = message;
  const scout = router.server.scouts.find(
    ({ context }) => isSameBallot(context.ballot, ballot) && context.configuration.since === since,
  );
  if (!scout || !runScout(router, scout, { type: 'P1B', from, ...message }))
    router.effects.push(explainRule('scout.late', { from, ballot }));
}

function receiveP2B(router: PmmcRouter, from: Address, message: PmmcMessageOfKind<'p2b'>): void {
  const { ballot, slot } = message;
  const commander = router.server.commanders.find(
    ({ context }) => context.slot === slot && isSameBallot(context.ballot, ballot),
  );
  if (!commander || !runCommander(router, commander, { type: 'P2B', from, ...message }))
    router.effects.push(explainRule('commander.late', { from, ballot, slot }));
}

/**
 * Returns the last slot in which the server's acceptor has accepted a value, or 0.
 * Garbage-collected slots count as accepted.
 */
function highestAccepted({ acceptor }: PmmcServer): number {
  if (!acceptor) return 0;
  return Math.max(acceptor.context.cleared, lastKey(acceptor.context.accepted));
}
