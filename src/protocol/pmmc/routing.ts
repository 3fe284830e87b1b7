import { type Actor, explain, type Step } from '../../base/actor';
import type { Address } from '../../base/address';
import { lastKey } from '../../base/intMap';
import type { Json } from '../../base/json';
import { sameBallot } from '../ballot';
import { type Delivery, handOver } from '../mailRoom';
import type { Value } from '../value';
import { makeAcceptor } from './acceptor';
import { makeCommander } from './commander';
import { newCommander } from './commanderRules';
import { configurationAt } from './configuration';
import {
  beAcceptor,
  beLandlord,
  beLeader,
  type Desk,
  type Roles,
  runAcceptor,
  runCommander,
  runLandlord,
  runLeader,
  runReplica,
  runScout,
  runTenant,
  tellCommanders,
} from './desk';
import { makeLeader } from './leader';
import { makeTenant } from './lease';
import { isWord, type Letter, type Word } from './letters';
import { type Message, type MessageOf, originOf } from './messages';
import { receiveProgress } from './progress';
import { makeReplica } from './replica';
import { type PmmcRules, rightRulesOf } from './rules';
import { makeScout } from './scout';
import { newScout } from './scoutRules';
import { type DurablePmmc, makeServer, type PmmcServer, revive } from './server';
import { DEFAULT_SETTINGS, type Settings } from './settings';
import { keepRetrying, leaseLater, reportLater, ring } from './timers';

/** What a client, or a person in its place, may ask of a replica: to get this command performed. */
export interface Call {
  readonly type: 'propose';
  readonly value: Value;
}

export type PmmcActor = Actor<PmmcServer, Message, Call>;

/**
 * A server of PMMC as an actor. It routes each message to its role, sends scouts out and appoints commanders for
 * the leader, and lets them go when they are done.
 */
export function pmmcPeer(
  settings: Partial<Settings> = {},
  rules: PmmcRules = rightRulesOf({ ...DEFAULT_SETTINGS, ...settings }),
): PmmcActor {
  const all = { ...DEFAULT_SETTINGS, ...settings };
  const roles: Roles = {
    replica: makeReplica(rules.replica),
    leader: makeLeader(rules.leader),
    scout: makeScout(rules.scout),
    commander: makeCommander(rules.commander),
    acceptor: makeAcceptor(rules.acceptor),
    tenant: makeTenant(rules.lease),
  };

  function handle(server: PmmcServer, begin: (desk: Desk) => void): Step<PmmcServer, Message> {
    const desk: Desk = { roles, settings: all, server, effects: [], letters: [] };
    begin(desk);
    handOver(desk, deliver);
    followConfiguration(desk);
    keepRetrying(desk);
    return { state: desk.server, effects: desk.effects };
  }

  return {
    start(self, durable) {
      const blank = makeServer(self, all);
      const server = durable ? revive(blank, durable as unknown as DurablePmmc, all) : blank;
      return handle(server, (desk) => {
        runLeader(desk, { type: 'BEGIN' });
        reportLater(desk);
        leaseLater(desk);
      });
    },
    receive: (state, from, message) =>
      handle(state, (desk) => desk.letters.push({ from, letter: message })),
    timeout: (state, name) => handle(state, (desk) => ring(desk, name)),
    call: (state, { value }) =>
      handle(state, (desk) => runReplica(desk, { type: 'REQUEST', value })),
    durable: (state) => rules.survives(state) as unknown as Json,
  };
}

/** From edition 3, the acceptors of the replica's next slot grant its lease. */
function followConfiguration(desk: Desk): void {
  const { replica, tenant } = desk.server;
  if (!replica || !tenant?.context.term) return;
  const configuration = configurationAt(replica.context.configurations, replica.context.slotOut);
  if (configuration.since !== tenant.context.term.since)
    runTenant(desk, { type: 'RECONFIGURED', configuration });
}

// ---- letters ------------------------------------------------------------------------------------------------------

function deliver(desk: Desk, { from, letter }: Delivery<Letter>): void {
  if (isWord(letter)) hear(desk, letter);
  else receive(desk, from, letter);
}

function receive(desk: Desk, from: Address, message: Message): void {
  switch (message.kind) {
    case 'propose':
      beLeader(desk);
      runLeader(desk, { type: 'PROPOSE', from, ...message });
      break;
    case 'decision':
      runReplica(desk, { type: 'DECISION', from, ...message });
      message.values.forEach((value, i) => {
        const origin = originOf({ origin: message.origins?.[i] });
        runLeader(desk, { type: 'DONE', slot: message.first + i, value, ...origin });
      });
      tellCommanders(desk, message.first, message.first + message.values.length - 1);
      break;
    case 'p1a':
      beAcceptor(desk);
      runAcceptor(desk, { type: 'P1A', from, ...message });
      break;
    case 'p2a':
      beAcceptor(desk);
      runAcceptor(desk, { type: 'P2A', from, ...message });
      break;
    case 'p1b':
      receiveP1B(desk, from, message);
      break;
    case 'p2b':
      receiveP2B(desk, from, message);
      break;
    case 'adopted':
      runLeader(desk, { type: 'ADOPTED', ...message });
      break;
    case 'preempted':
      runLeader(desk, { type: 'PREEMPTED', ballot: message.ballot });
      break;
    case 'ping':
      runLeader(desk, { type: 'PING', from, ...message });
      break;
    case 'pong':
      runLeader(desk, { type: 'PONG', from, ...message });
      break;
    case 'progress':
      receiveProgress(desk, from, message);
      break;
    case 'lease':
      beLandlord(desk);
      runLandlord(desk, { type: 'LEASE', from, highest: highestAccepted(desk.server), ...message });
      break;
    case 'grant':
      runTenant(desk, { type: 'GRANT', from, ...message });
  }
}

/** What a leader orders, and what its commanders say when they are done. */
function hear(desk: Desk, word: Word): void {
  switch (word.kind) {
    case 'scout':
      sendOut(desk, word);
      break;
    case 'commander':
      appoint(desk, word);
      break;
    case 'done':
      runLeader(desk, { type: 'DONE', slot: word.slot, value: word.value, ...originOf(word) });
      tellCommanders(desk, word.slot, word.slot);
  }
}

// ---- scouts and commanders ----------------------------------------------------------------------------------------

/** One scout for each ballot and configuration. */
function sendOut(desk: Desk, { ballot, configuration }: Extract<Word, { kind: 'scout' }>): void {
  const isOut = desk.server.scouts.some(
    ({ context: its }) =>
      sameBallot(its.ballot, ballot) && its.configuration.since === configuration.since,
  );
  if (isOut) return;
  const scout = desk.roles.scout.initial(newScout(ballot, configuration));
  desk.server = { ...desk.server, scouts: [...desk.server.scouts, scout] };
  runScout(desk, scout, { type: 'BEGIN' });
}

/** One commander for each ballot and slot. */
function appoint(desk: Desk, word: Extract<Word, { kind: 'commander' }>): void {
  const { ballot, slot } = word;
  const { commanders, replicas } = desk.server;
  if (commanders.some(({ context: its }) => its.slot === slot && sameBallot(its.ballot, ballot)))
    return;
  const commander = desk.roles.commander.initial(newCommander(word, replicas));
  desk.server = { ...desk.server, commanders: [...commanders, commander] };
  runCommander(desk, commander, { type: 'BEGIN' });
}

function receiveP1B(desk: Desk, from: Address, message: MessageOf<'p1b'>): void {
  const { ballot, since } = message;
  const scout = desk.server.scouts.find(
    ({ context: its }) => sameBallot(its.ballot, ballot) && its.configuration.since === since,
  );
  if (!scout || !runScout(desk, scout, { type: 'P1B', from, ...message }))
    desk.effects.push(explain('scout.late', { from, ballot }));
}

function receiveP2B(desk: Desk, from: Address, message: MessageOf<'p2b'>): void {
  const { ballot, slot } = message;
  const commander = desk.server.commanders.find(
    ({ context: its }) => its.slot === slot && sameBallot(its.ballot, ballot),
  );
  if (!commander || !runCommander(desk, commander, { type: 'P2B', from, ...message }))
    desk.effects.push(explain('commander.late', { from, ballot, slot }));
}

/** Of all slots: what is cleared was accepted, too. */
function highestAccepted({ acceptor }: PmmcServer): number {
  if (!acceptor) return 0;
  return Math.max(acceptor.context.cleared, lastKey(acceptor.context.accepted));
}
