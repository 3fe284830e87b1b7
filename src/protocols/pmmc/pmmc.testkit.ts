import { forEachEntry, type IntMap } from '#lib/intMap';
import type { Address } from '#simulator/address';
import { type TestEnvelope, TestNetwork } from '#testing/simulator/testNetwork.testkit';
import { formatBallot } from '../shared/ballot.ts';
import { encodeReconfiguration } from '../shared/reconfiguration.ts';
import type { Value } from '../shared/value.ts';
import { createPmmcPeerWithBugs, PMMC_BUGS } from './bugs/index.ts';
import type { PmmcMessage, PmmcMessageKind } from './messages.ts';
import type { PmmcCall } from './router.ts';
import type { PmmcServer } from './server.ts';
import { type PmmcSettings, RETRY_TIMER } from './settings.ts';

// Helpers for PMMC tests.

/**
 * Settings that put 2 replicas, 2 leaders and 3 acceptors on separate servers. That is the minimum
 * that survives one crash.
 */
export const SEPARATE_ROLES = {
  roles: { replicas: [1, 2], leaders: [3, 4], acceptors: [5, 6, 7] },
} as const;

export function showSlots<T>(map: IntMap<T> | undefined, show: (held: T) => string): string {
  const parts: string[] = [];
  if (map) forEachEntry(map, (held, slot) => parts.push(`${slot}=${show(held)}`));
  return parts.join(' ');
}

type Envelope = TestEnvelope<PmmcMessage>;

/**
 * A test cluster of PMMC servers without a key/value service. In a new cluster, the servers'
 * startup messages are still in flight.
 */
export class PmmcTestCluster extends TestNetwork<PmmcServer, PmmcMessage, PmmcCall> {
  private readonly size: number;

  /**
   * Creates a cluster of `servers` servers.
   * @param wrong the ids of the enabled bugs
   */
  constructor(
    servers: number,
    settings: Partial<PmmcSettings> = {},
    {
      wrong = [],
      timers = {},
    }: { wrong?: readonly string[]; timers?: Record<string, number> } = {},
  ) {
    const rules = PMMC_BUGS.filter(({ id }) => wrong.includes(id));
    super(createPmmcPeerWithBugs(settings, rules), servers, timers);
    this.size = servers;
    for (let server = 1; server <= servers; server++) this.forget(server);
  }

  propose(replica: Address, ...values: Value[]): this {
    for (const value of values) this.call(replica, { type: 'propose', value });
    return this;
  }

  reconfigure(replica: Address, ...acceptors: Address[]): this {
    return this.propose(replica, encodeReconfiguration({ acceptors }));
  }

  /** Delivers to each server in `to` the oldest message of this kind that `from` has sent it. */
  pass(kind: PmmcMessageKind, from: Address, ...to: Address[]): this {
    for (const one of to)
      this.deliver(this.take((envelope) => matchesMessage(envelope, kind, from, one)));
    return this;
  }

  /**
   * Delivers a P1A or P2A from the server `from` to each of these acceptors, and then that
   * acceptor's reply.
   */
  ask(question: 'p1a' | 'p2a', from: Address, ...acceptors: Address[]): this {
    const answer = question === 'p1a' ? 'p1b' : 'p2b';
    for (const one of acceptors) this.pass(question, from, one).pass(answer, one, from);
    return this;
  }

  /** Drops all matching messages in flight. */
  lose(matches: (envelope: Envelope) => boolean = () => true): this {
    const kept = this.wires.filter((envelope) => !matches(envelope));
    this.wires.splice(0, this.wires.length, ...kept);
    return this;
  }

  /** Fires every retry timer this many times and delivers the resulting messages. */
  retry(times = 1): this {
    for (let i = 0; i < times; i++) {
      for (let server = 1; server <= this.size; server++) this.fire(server, RETRY_TIMER);
      this.run();
    }
    return this;
  }

  /** Returns the state and ballot of a server's leader role as text, such as "active 0.S3". */
  leader(server: Address): string {
    const { leader } = this.state(server);
    return leader ? `${leader.value} ${formatBallot(leader.context.ballot)}` : 'none';
  }

  /**
   * Returns a leader's proposals as text, such as "1=a 2=b" for the values a and b in slots 1 and
   * 2.
   */
  proposals(server: Address): string {
    return showSlots(this.state(server).leader?.context.proposals, ({ value }) => value);
  }

  /** Describes each of a server's commanders, such as "0.S3 slot 1 a, waits for S6 S7". */
  commanders(server: Address): string[] {
    return this.state(server).commanders.map(({ context: { ballot, slot, value, waitfor } }) => {
      const silent = waitfor.map((acceptor) => `S${acceptor}`).join(' ');
      return `${formatBallot(ballot)} slot ${slot} ${value}, waits for ${silent}`;
    });
  }

  /**
   * Returns an acceptor's votes as text, such as "1=0.S3:a" for the value a at ballot 0.S3 in slot
   * 1.
   */
  accepted(server: Address): string {
    return showSlots(
      this.state(server).acceptor?.context.accepted,
      ({ ballot, value }) => `${formatBallot(ballot)}:${value}`,
    );
  }

  /** Returns the commands that a replica has performed as text, such as "a b". */
  performed(server: Address): string {
    const { decisions, slotOut = 1 } = this.state(server).replica?.context ?? {};
    const values: Value[] = [];
    if (decisions) forEachEntry(decisions, (value, slot) => slot < slotOut && values.push(value));
    return values.join(' ');
  }

  /**
   * Returns a replica's `slotIn`, `slotOut` and queued requests as text, such as "in 4 out 1
   * waiting d e".
   */
  slots(server: Address): string {
    const { slotIn = 0, slotOut = 0, requests = [] } = this.state(server).replica?.context ?? {};
    const waiting = requests.length > 0 ? ` waiting ${requests.join(' ')}` : '';
    return `in ${slotIn} out ${slotOut}${waiting}`;
  }

  /** The kind and receiver of each message that the latest handler sent, such as "propose S3". */
  get said(): string[] {
    return this.effects.flatMap((effect) =>
      effect.type === 'send' ? [`${effect.message.kind} S${effect.to}`] : [],
    );
  }

  get rules(): string[] {
    return this.effects.flatMap((effect) => (effect.type === 'explain' ? [effect.rule] : []));
  }
}

export function matchesMessage(
  { from, to, message }: Envelope,
  kind: PmmcMessageKind,
  sender: Address,
  receiver: Address,
) {
  return message.kind === kind && from === sender && to === receiver;
}
