import type { Actor, ActorStep, Effect } from '#simulator/actor';
import type { Address } from '#simulator/address';

export interface TestEnvelope<M> {
  readonly from: Address;
  readonly to: Address;
  readonly message: M;
}

/**
 * A test network of servers of one kind, without time or randomness. Messages are delivered in
 * sending order or as the test directs, and timers fire only on request.
 */
export class TestNetwork<S, M, C> {
  readonly states: S[];
  /** The messages in flight, oldest first. */
  readonly wires: TestEnvelope<M>[] = [];
  /** Every message that has been sent so far. */
  readonly sent: TestEnvelope<M>[] = [];
  /** The effects, such as sends and timers, of the handler that ran last. */
  effects: readonly Effect<M>[] = [];
  private readonly actor: Actor<S, M, C>;
  private readonly addresses: readonly Address[];
  private readonly timers: Readonly<Record<string, number>>;

  constructor(
    actor: Actor<S, M, C>,
    servers: number,
    timers: Readonly<Record<string, number>> = {},
  ) {
    this.actor = actor;
    this.timers = timers;
    this.addresses = Array.from({ length: servers }, (_, i) => i + 1);
    this.states = this.addresses.map((address) => actor.start(this.self(address)).state);
  }

  state(server: Address): S {
    return this.states[server - 1] as S;
  }

  call(server: Address, request: C): this {
    return this.settle(server, this.actor.call(this.state(server), request));
  }

  fire(server: Address, timer: string): this {
    return this.settle(server, this.actor.timeout(this.state(server), timer));
  }

  /** Crashes and restarts a server with its disk. */
  crash(server: Address): this {
    const durable = this.actor.durable(this.state(server));
    return this.settle(server, this.actor.start(this.self(server), durable));
  }

  /** Crashes and restarts a server with an empty disk. */
  forget(server: Address): this {
    return this.settle(server, this.actor.start(this.self(server)));
  }

  /** Delivers any message immediately, including one that the test made up or saved. */
  deliver({ from, to, message }: TestEnvelope<M>): this {
    return this.settle(to, this.actor.receive(this.state(to), from, message));
  }

  /** Takes the oldest message that `matches` out of the network. */
  take(matches: (envelope: TestEnvelope<M>) => boolean): TestEnvelope<M> {
    const index = this.wires.findIndex(matches);
    const [envelope] = index < 0 ? [] : this.wires.splice(index, 1);
    if (!envelope) throw new Error('no such message');
    return envelope;
  }

  /** Delivers messages that pass `reaches` and drops the rest, until none are in flight. */
  run(reaches: (envelope: TestEnvelope<M>) => boolean = () => true): this {
    for (let envelope = this.wires.shift(); envelope; envelope = this.wires.shift()) {
      if (reaches(envelope)) this.deliver(envelope);
    }
    return this;
  }

  protected post(posted: TestEnvelope<M>): void {
    this.wires.push(posted);
    this.sent.push(posted);
  }

  private self(address: Address) {
    return { address, servers: this.addresses, timers: this.timers };
  }

  private settle(server: Address, { state, effects }: ActorStep<S, M>): this {
    this.states[server - 1] = state;
    this.effects = effects;
    for (const effect of effects) {
      if (effect.type !== 'send') continue;
      this.post({ from: server, to: effect.to, message: effect.message });
    }
    return this;
  }
}

/** Returns a filter for `TestNetwork.run` that delivers only the messages between these servers. */
export function onlyBetween(...servers: Address[]): (envelope: TestEnvelope<unknown>) => boolean {
  return ({ from, to }) => servers.includes(from) && servers.includes(to);
}
