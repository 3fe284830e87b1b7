import type { Effect } from '#simulator/actor';
import type { RoleState, RoleStep } from '#simulator/stepper';
import { isSameBallot } from '../shared/ballot.ts';
import { type RouterState, routeEffect } from '../shared/router.ts';
import type { AcceptorRole } from './acceptor.ts';
import type { AcceptorEvent } from './acceptorRules.ts';
import type { CommanderRole, CommanderState } from './commander.ts';
import { type CommanderEvent, includesSlot } from './commanderRules.ts';
import type { LeaderRole } from './leader.ts';
import type { LeaderEvent } from './leaderRules.ts';
import { createLeaderContext } from './leaderRules.ts';
import { type LeaseHolderRole, leaseGranterRole } from './lease.ts';
import type { LeaseGranterEvent, LeaseHolderEvent } from './leaseTypes.ts';
import type { PmmcMessage } from './messages.ts';
import type { ReplicaRole } from './replica.ts';
import type { ReplicaEvent } from './replicaRules.ts';
import { isLocalCommand, LOCAL_ADDRESS, type PmmcRoleMessage } from './roleMessages.ts';
import type { ScoutRole, ScoutState } from './scout.ts';
import type { ScoutEvent } from './scoutRules.ts';
import {
  createAcceptorForSettings,
  createLeaseGranter,
  type PmmcServer,
  type ServerRules,
} from './server.ts';
import type { PmmcSettings } from './settings.ts';

export interface PmmcRoleSteppers {
  readonly replica: ReplicaRole;
  readonly leader: LeaderRole;
  readonly scout: ScoutRole;
  readonly commander: CommanderRole;
  readonly acceptor: AcceptorRole;
  readonly leaseHolder: LeaseHolderRole;
}

export interface PmmcRouter extends RouterState<PmmcServer, PmmcRoleMessage, PmmcMessage> {
  readonly roles: PmmcRoleSteppers;
  readonly settings: PmmcSettings;
  readonly serverRules: ServerRules;
}

/**
 * Steps a scout with an event, and removes the scout once it finishes. Returns false if the scout
 * ignored the event.
 */
export function runScout(router: PmmcRouter, scout: ScoutState, event: ScoutEvent): boolean {
  const step = router.roles.scout.step(scout, event);
  const scouts = replaced(router.server.scouts, scout, step.state);
  return applyRoleStep(router, scout, step, { scouts });
}

export function runCommander(
  router: PmmcRouter,
  commander: CommanderState,
  event: CommanderEvent,
): boolean {
  const step = router.roles.commander.step(commander, event);
  const commanders = replaced(router.server.commanders, commander, step.state);
  return applyRoleStep(router, commander, step, { commanders });
}

/**
 * Tells the commanders of the slots from `first` to `last` that these slots are decided, so that
 * they stop.
 */
export function notifyCommanders(router: PmmcRouter, first: number, last: number): void {
  const event = { type: 'DECIDED', first, last } as const;
  // A leader that catches up has a commander for each missed slot, and the others would ignore the event.
  for (const commander of router.server.commanders)
    if (includesSlot(commander.context, event)) runCommander(router, commander, event);
}

function replaced<T extends { readonly value: string }>(
  all: readonly T[],
  before: T,
  after: T,
): readonly T[] {
  const index = all.indexOf(before);
  if (index < 0 || after === before) return all;
  return after.value === 'waiting' ? all.with(index, after) : all.toSpliced(index, 1);
}

// ---- long-lived roles ----

/**
 * Creates the server's leader role if it has none yet. A server takes on a role when a
 * configuration first requires it.
 */
export function ensureLeader(router: PmmcRouter): void {
  const { leader, self, pace } = router.server;
  if (leader) return;
  const context = createLeaderContext(self, pace, router.settings.preemption, []);
  router.server = { ...router.server, leader: router.roles.leader.initial(context) };
}

export function ensureAcceptor(router: PmmcRouter): void {
  router.server = {
    ...router.server,
    acceptor: router.server.acceptor ?? createAcceptorForSettings(router.settings),
  };
}

export function ensureLeaseGranter(router: PmmcRouter): void {
  const { landlord, pace } = router.server;
  if (!landlord) router.server = { ...router.server, landlord: createLeaseGranter(pace) };
}

export function runReplica(router: PmmcRouter, event: ReplicaEvent): void {
  const { replica } = router.server;
  if (!replica) return;
  const step = router.roles.replica.step(replica, event);
  applyRoleStep(router, replica, step, { replica: step.state });
}

export function runLeader(router: PmmcRouter, event: LeaderEvent): void {
  const { leader } = router.server;
  if (!leader) return;
  const step = router.roles.leader.step(leader, event);
  applyRoleStep(router, leader, step, { leader: step.state });
}

export function runAcceptor(router: PmmcRouter, event: AcceptorEvent): void {
  const { acceptor } = router.server;
  if (!acceptor) return;
  const step = router.roles.acceptor.step(acceptor, event);
  applyRoleStep(router, acceptor, step, { acceptor: step.state });
  const { ballot } = step.state.context;
  if (ballot && !isSameBallot(ballot, acceptor.context.ballot))
    runLeader(router, { type: 'PROMISED', ballot });
}

export function runLeaseHolder(router: PmmcRouter, event: LeaseHolderEvent): void {
  const { tenant } = router.server;
  if (!tenant) return;
  const step = router.roles.leaseHolder.step(tenant, event);
  applyRoleStep(router, tenant, step, { tenant: step.state });
}

export function runLeaseGranter(router: PmmcRouter, event: LeaseGranterEvent): void {
  const { landlord } = router.server;
  if (!landlord) return;
  const step = leaseGranterRole.step(landlord, event);
  applyRoleStep(router, landlord, step, { landlord: step.state });
}

function applyRoleStep<C>(
  router: PmmcRouter,
  before: RoleState<C>,
  { state, effects }: RoleStep<C, PmmcRoleMessage>,
  change: Partial<PmmcServer>,
): boolean {
  if (state !== before) router.server = { ...router.server, ...change };
  for (const effect of effects) dispatchEffect(router, effect);
  return state !== before || effects.length > 0;
}

/**
 * Routes one effect of a role. Local commands never use the network, and messages to this server
 * use it only if the `toSelf` setting says so.
 */
function dispatchEffect(router: PmmcRouter, effect: Effect<PmmcRoleMessage>): void {
  const { self } = router.server;
  const addressed =
    effect.type === 'send' && effect.to === LOCAL_ADDRESS ? { ...effect, to: self } : effect;
  routeEffect(router, addressed, (to, roleMessage) =>
    isLocalCommand(roleMessage) || (to === self && router.settings.toSelf === 'call')
      ? null
      : roleMessage,
  );
}
