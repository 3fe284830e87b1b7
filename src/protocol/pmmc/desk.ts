import type { Effect } from '../../base/actor';
import type { RoleState, RoleStep } from '../../base/stepper';
import { type MailRoom, post } from '../mailRoom';
import type { AcceptorEvent, AcceptorRole } from './acceptor';
import type { CommanderEvent, CommanderRole, CommanderState } from './commander';
import { type LeaderEvent, type LeaderRole, leaderRole } from './leader';
import { newLeader } from './leaderRules';
import { type LandlordEvent, landlordRole, type TenantEvent, type TenantRole } from './lease';
import { HERE, isWord, type Letter } from './letters';
import type { Message } from './messages';
import type { ReplicaEvent, ReplicaRole } from './replica';
import type { ScoutEvent, ScoutRole, ScoutState } from './scout';
import { blankAcceptor, blankLandlord, type PmmcServer } from './server';
import type { Settings } from './settings';

export interface Roles {
  readonly replica: ReplicaRole;
  readonly leader: LeaderRole;
  readonly scout: ScoutRole;
  readonly commander: CommanderRole;
  readonly acceptor: AcceptorRole;
  readonly tenant: TenantRole;
}

export interface Desk extends MailRoom<PmmcServer, Letter, Message> {
  readonly roles: Roles;
  readonly settings: Settings;
}

/** Whoever is done is gone. False when the event was nothing to it. */
export function runScout(desk: Desk, scout: ScoutState, event: ScoutEvent): boolean {
  const step = desk.roles.scout.step(scout, event);
  const scouts = replaced(desk.server.scouts, scout, step.state);
  return adopt(desk, scout, step, { scouts });
}

export function runCommander(
  desk: Desk,
  commander: CommanderState,
  event: CommanderEvent,
): boolean {
  const step = desk.roles.commander.step(commander, event);
  const commanders = replaced(desk.server.commanders, commander, step.state);
  return adopt(desk, commander, step, { commanders });
}

/** From edition 3, a commander stops once its slot is known to be decided. */
export function tellCommanders(desk: Desk, first: number, last: number): void {
  if (desk.settings.edition < 3 || last < first) return;
  for (const commander of desk.server.commanders)
    runCommander(desk, commander, { type: 'DECIDED', first, last });
}

function replaced<T extends { readonly value: string }>(
  all: readonly T[],
  before: T,
  after: T,
): readonly T[] {
  return all.flatMap((one) => {
    if (one !== before) return [one];
    return after.value === 'waiting' ? [after] : [];
  });
}

// ---- the roles that stay ------------------------------------------------------------------------------------------

/** A server begins to play a role when a configuration asks it to. */
export function beLeader(desk: Desk): void {
  const { leader, self, pace } = desk.server;
  if (leader) return;
  const context = newLeader(self, pace, desk.settings.preemption, []);
  desk.server = { ...desk.server, leader: leaderRole.initial(context) };
}

export function beAcceptor(desk: Desk): void {
  desk.server = { ...desk.server, acceptor: desk.server.acceptor ?? blankAcceptor(desk.settings) };
}

export function beLandlord(desk: Desk): void {
  const { landlord, pace } = desk.server;
  if (!landlord) desk.server = { ...desk.server, landlord: blankLandlord(pace) };
}

export function runReplica(desk: Desk, event: ReplicaEvent): void {
  const { replica } = desk.server;
  if (!replica) return;
  const step = desk.roles.replica.step(replica, event);
  adopt(desk, replica, step, { replica: step.state });
}

export function runLeader(desk: Desk, event: LeaderEvent): void {
  const { leader } = desk.server;
  if (!leader) return;
  const step = desk.roles.leader.step(leader, event);
  adopt(desk, leader, step, { leader: step.state });
}

export function runAcceptor(desk: Desk, event: AcceptorEvent): void {
  const { acceptor } = desk.server;
  if (!acceptor) return;
  const step = desk.roles.acceptor.step(acceptor, event);
  adopt(desk, acceptor, step, { acceptor: step.state });
}

export function runTenant(desk: Desk, event: TenantEvent): void {
  const { tenant } = desk.server;
  if (!tenant) return;
  const step = desk.roles.tenant.step(tenant, event);
  adopt(desk, tenant, step, { tenant: step.state });
}

export function runLandlord(desk: Desk, event: LandlordEvent): void {
  const { landlord } = desk.server;
  if (!landlord) return;
  const step = landlordRole.step(landlord, event);
  adopt(desk, landlord, step, { landlord: step.state });
}

function adopt<C>(
  desk: Desk,
  before: RoleState<C>,
  { state, effects }: RoleStep<C, Letter>,
  change: Partial<PmmcServer>,
): boolean {
  if (state !== before) desk.server = { ...desk.server, ...change };
  for (const effect of effects) dispatch(desk, effect);
  return state !== before || effects.length > 0;
}

/** Orders and, unless they are to travel, messages to this server itself stay inside. */
function dispatch(desk: Desk, effect: Effect<Letter>): void {
  const { self } = desk.server;
  const addressed = effect.type === 'send' && effect.to === HERE ? { ...effect, to: self } : effect;
  post(desk, addressed, (to, letter) =>
    isWord(letter) || (to === self && desk.settings.toSelf === 'call') ? null : letter,
  );
}
