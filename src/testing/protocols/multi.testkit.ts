import { emptyIntMap, forEachEntry, type IntMap, setAt } from '#lib/intMap';
import { createMultiPeerWithBugs, MULTI_BUGS } from '#protocols/multi/bugs/index';
import type { MultiMessage } from '#protocols/multi/messages';
import type { MultiRoleMessage } from '#protocols/multi/roleMessages';
import { LOCAL_ADDRESS } from '#protocols/multi/roleMessages';
import { createMultiPeer, type MultiCall } from '#protocols/multi/router';
import { getCorrectMultiRules } from '#protocols/multi/rules';
import type { MultiServer } from '#protocols/multi/server';
import {
  DEFAULT_MULTI_SETTINGS,
  HEARTBEAT_CHECK_TIMER,
  HEARTBEAT_TIMER,
  type MultiSettings,
} from '#protocols/multi/settings';
import { getCommandAt, getMultiSlotStatus } from '#protocols/multi/slots';
import { type Ballot, formatBallot } from '#protocols/shared/ballot';
import type { Value } from '#protocols/shared/value';
import type { Vote } from '#protocols/shared/vote';
import type { Effect } from '#simulator/actor';
import type { Address } from '#simulator/address';
import { TestNetwork } from '../simulator/testNetwork.testkit.ts';
import { ballot } from './shared/ballot.testkit.ts';

// Text notation for Multi-Paxos tests. Logs: "1=a 3=c"; votes: "1=1.S1:a".

/** Parses a log written as slots and values, such as "1=a 3=c". */
export const log = (text = ''): IntMap<Value> => slots(text, (value) => value);

/** Parses votes written as slot, ballot and value, such as "1=1.S1:a 2=2.S3:b". */
export const votes = (text = ''): IntMap<Vote> =>
  slots(text, (vote) => {
    const [number = '', value = ''] = vote.split(':');
    return { ballot: ballot(number), value };
  });

function slots<T>(text: string, read: (text: string) => T): IntMap<T> {
  return text
    .split(' ')
    .filter((part) => part !== '')
    .reduce((map, part) => {
      const [slot, held = ''] = part.split('=');
      return setAt(map, Number(slot), read(held));
    }, emptyIntMap<T>());
}

export const showLog = (map: IntMap<Value>) => showSlots(map, (value) => value);

export const showVotes = (map: IntMap<Vote>) =>
  showSlots(map, ({ ballot: number, value }) => `${formatBallot(number)}:${value}`);

export function showSlots<T>(map: IntMap<T>, showMessage: (held: T) => string): string {
  const parts: string[] = [];
  forEachEntry(map, (held, slot) => parts.push(`${slot}=${showMessage(held)}`));
  return parts.join(' ');
}

const of = (number: Ballot | null) => formatBallot(number);

/**
 * Formats a message of a Multi-Paxos role on one line. A suffix such as "#2" is its attempt or
 * heartbeat number.
 */
export function showMessage(roleMessage: MultiRoleMessage): string {
  switch (roleMessage.kind) {
    case 'p1a':
      return `p1a ${of(roleMessage.ballot)} #${roleMessage.attempt}`;
    case 'p1b':
      return `p1b ${of(roleMessage.ballot)} promised ${of(roleMessage.promised)} votes [${showVotes(roleMessage.accepted)}] decided [${showLog(roleMessage.decided)}] cleared ${roleMessage.cleared} #${roleMessage.attempt}`;
    case 'p2a':
      return `p2a ${of(roleMessage.ballot)} ${roleMessage.slot}=${roleMessage.value} up to ${roleMessage.decidedUpTo} #${roleMessage.attempt}`;
    case 'p2b':
      return `p2b ${of(roleMessage.ballot)} slot ${roleMessage.slot} ${roleMessage.accepted ? 'yes' : 'no'} promised ${of(roleMessage.promised)} #${roleMessage.attempt}`;
    case 'heartbeat':
      return `heartbeat ${of(roleMessage.ballot)} up to ${roleMessage.decidedUpTo} cleared ${roleMessage.cleared} #${roleMessage.beat}`;
    case 'heartbeat-reply':
      return `heartbeat-reply ${of(roleMessage.ballot)} promised ${of(roleMessage.promised)} applied ${roleMessage.executed} of ${roleMessage.decidedUpTo} #${roleMessage.beat}`;
    case 'decision':
      return `decision ${of(roleMessage.ballot)} from ${roleMessage.first}: ${roleMessage.values.join()} #${roleMessage.beat}`;
    case 'pre-vote':
      return `pre-vote ${of(roleMessage.ballot)} #${roleMessage.attempt}`;
    case 'pre-vote-reply':
      return `pre-vote-reply ${of(roleMessage.ballot)} ${roleMessage.isLed ? 'led' : 'unled'} seen ${of(roleMessage.seen)} #${roleMessage.attempt}`;
    case 'learn':
      return `learn ${roleMessage.entries.map(({ slot, value }) => `${slot}=${value}`).join(' ')}`;
    case 'clear':
      return `clear ${roleMessage.bound}`;
  }
}

/**
 * Formats the sent messages in order: like "S2: p1a 1.S1 #0" for a network message, and like "here:
 * clear 3" for a message to another role on the same server.
 */
export function showSent(effects: readonly Effect<MultiRoleMessage>[]): string[] {
  return effects.flatMap((effect) => {
    if (effect.type !== 'send') return [];
    return [
      `${effect.to === LOCAL_ADDRESS ? 'here' : `S${effect.to}`}: ${showMessage(effect.message)}`,
    ];
  });
}

export const getBugsById = (ids: readonly string[]) =>
  MULTI_BUGS.filter(({ id }) => ids.includes(id));

/** A test cluster of Multi-Paxos servers without a key/value service. */
export class MultiTestCluster extends TestNetwork<MultiServer, MultiMessage, MultiCall> {
  /**
   * Creates a cluster of `servers` servers.
   * @param bugs the ids of the enabled bugs
   */
  constructor(
    servers: number,
    settings: Partial<MultiSettings> = {},
    bugs: readonly string[] = [],
  ) {
    const all = { ...DEFAULT_MULTI_SETTINGS, ...settings };
    super(
      bugs.length > 0 ? createMultiPeerWithBugs(all, getBugsById(bugs)) : createMultiPeer(all),
      servers,
    );
  }

  check(server: Address): this {
    return this.fire(server, HEARTBEAT_CHECK_TIMER);
  }

  beat(server: Address): this {
    return this.fire(server, HEARTBEAT_TIMER);
  }

  propose(server: Address, ...values: Value[]): this {
    for (const value of values) this.call(server, { type: 'propose', value });
    return this;
  }

  /** Fires the server's heartbeat check until it starts phase 1. Its P1As are left in flight. */
  campaign(server: Address): this {
    for (let i = 0; i < 3 && this.state(server).leader.value === 'following'; i++)
      this.check(server);
    return this;
  }

  /** The state of each server's leader role, such as "following" or "leading". */
  get roles(): string[] {
    return this.states.map(({ leader }) => leader.value);
  }

  /**
   * Returns the DSLabs status and the command of these slots at a server, such as "chosen a,
   * accepted b, empty".
   */
  status(server: Address, ...at: number[]): string {
    const state = this.state(server);
    return at
      .map((slot) => [getMultiSlotStatus(state, slot), getCommandAt(state, slot)].join(' ').trim())
      .join(', ');
  }

  log(server: Address): string {
    return showLog(this.state(server).learner.context.decided);
  }

  votes(server: Address): string {
    return showVotes(this.state(server).acceptor.context.accepted);
  }

  executed(server: Address): number {
    return this.state(server).learner.context.executed;
  }

  /** The messages sent by the latest handler, in order. */
  get said(): string[] {
    return showSent(this.effects);
  }
}

/** Creates a Multi-Paxos test cluster in which S1 is the leader and all other servers follow it. */
export function createClusterWithLeader(
  servers = 3,
  settings: Partial<MultiSettings> = {},
): MultiTestCluster {
  return new MultiTestCluster(servers, settings).campaign(1).run();
}

/** The Multi-Paxos rules with the default settings and no bugs. */
export const CORRECT_MULTI_RULES = getCorrectMultiRules(DEFAULT_MULTI_SETTINGS);
