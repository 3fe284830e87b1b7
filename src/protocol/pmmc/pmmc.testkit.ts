import type { Address } from '../../base/address';
import { forEachAt, type IntMap } from '../../base/intMap';
import { Nodes, type Posted } from '../../base/nodes.testkit';
import { formatBallot } from '../ballot';
import type { Value } from '../value';
import { PMMC_WRONG_RULES, wrongPmmcPeer } from './bugLab';
import { writeReconfiguration } from './configuration';
import type { Message, MessageKind } from './messages';
import type { Call } from './routing';
import type { PmmcServer } from './server';
import { RETRY, type Settings } from './settings';

// What the tests of PMMC write and read.

/** 2 replicas, 2 leaders and 3 acceptors, as few as survive one crash, each a server of its own. */
export const APART = {
  roles: { replicas: [1, 2], leaders: [3, 4], acceptors: [5, 6, 7] },
} as const;

export function showSlots<T>(map: IntMap<T> | undefined, show: (held: T) => string): string {
  const parts: string[] = [];
  if (map) forEachAt(map, (held, slot) => parts.push(`${slot}=${show(held)}`));
  return parts.join(' ');
}

type Wire = Posted<Message>;

/** Servers of PMMC, and nobody above them. What they say at the start is under way. */
export class Cluster extends Nodes<PmmcServer, Message, Call> {
  private readonly size: number;

  /** @param wrong the rules of the bug lab that are wrong. */
  constructor(
    servers: number,
    settings: Partial<Settings> = {},
    {
      wrong = [],
      timers = {},
    }: { wrong?: readonly string[]; timers?: Record<string, number> } = {},
  ) {
    const rules = PMMC_WRONG_RULES.filter(({ id }) => wrong.includes(id));
    super(wrongPmmcPeer(settings, rules), servers, timers);
    this.size = servers;
    for (let server = 1; server <= servers; server++) this.forget(server);
  }

  propose(replica: Address, ...values: Value[]): this {
    for (const value of values) this.call(replica, { type: 'propose', value });
    return this;
  }

  reconfigure(replica: Address, ...acceptors: Address[]): this {
    return this.propose(replica, writeReconfiguration({ acceptors }));
  }

  /** Delivers the oldest messages of these kinds from one server to another, one of each. */
  pass(kind: MessageKind, from: Address, ...to: Address[]): this {
    for (const one of to) this.deliver(this.take((wire) => isOf(wire, kind, from, one)));
    return this;
  }

  /** A question and its answer, for each of these servers. */
  ask(question: 'p1a' | 'p2a', from: Address, ...acceptors: Address[]): this {
    const answer = question === 'p1a' ? 'p1b' : 'p2b';
    for (const one of acceptors) this.pass(question, from, one).pass(answer, one, from);
    return this;
  }

  /** Everything under way is lost, or what matches. */
  lose(matches: (wire: Wire) => boolean = () => true): this {
    const kept = this.wires.filter((wire) => !matches(wire));
    this.wires.splice(0, this.wires.length, ...kept);
    return this;
  }

  /** Everybody's retry time-out passes so many times; what they say arrives. */
  retry(times = 1): this {
    for (let i = 0; i < times; i++) {
      for (let server = 1; server <= this.size; server++) this.fire(server, RETRY);
      this.run();
    }
    return this;
  }

  /** "active 0.S3". */
  leader(server: Address): string {
    const { leader } = this.state(server);
    return leader ? `${leader.value} ${formatBallot(leader.context.ballot)}` : 'none';
  }

  /** What a leader wants: "1=a 2=b". */
  wishes(server: Address): string {
    return showSlots(this.state(server).leader?.context.proposals, ({ value }) => value);
  }

  /** "0.S3 slot 1 a, waits for S6 S7". */
  commanders(server: Address): string[] {
    return this.state(server).commanders.map(({ context: { ballot, slot, value, waitfor } }) => {
      const silent = waitfor.map((acceptor) => `S${acceptor}`).join(' ');
      return `${formatBallot(ballot)} slot ${slot} ${value}, waits for ${silent}`;
    });
  }

  /** "1=0.S3:a". */
  accepted(server: Address): string {
    return showSlots(
      this.state(server).acceptor?.context.accepted,
      ({ ballot, value }) => `${formatBallot(ballot)}:${value}`,
    );
  }

  /** What a replica has performed: "a b". */
  performed(server: Address): string {
    const { decisions, slotOut = 1 } = this.state(server).replica?.context ?? {};
    const values: Value[] = [];
    if (decisions) forEachAt(decisions, (value, slot) => slot < slotOut && values.push(value));
    return values.join(' ');
  }

  /** "in 4 out 1 waiting d e". */
  slots(server: Address): string {
    const { slotIn = 0, slotOut = 0, requests = [] } = this.state(server).replica?.context ?? {};
    const waiting = requests.length > 0 ? ` waiting ${requests.join(' ')}` : '';
    return `in ${slotIn} out ${slotOut}${waiting}`;
  }

  /** Kinds and receivers of what the latest handler sent: "propose S3". */
  get said(): string[] {
    return this.effects.flatMap((effect) =>
      effect.type === 'send' ? [`${effect.message.kind} S${effect.to}`] : [],
    );
  }

  get rules(): string[] {
    return this.effects.flatMap((effect) => (effect.type === 'explain' ? [effect.rule] : []));
  }
}

export function isOf(
  { from, to, message }: Wire,
  kind: MessageKind,
  sender: Address,
  receiver: Address,
) {
  return message.kind === kind && from === sender && to === receiver;
}
