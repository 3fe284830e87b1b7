import { createBasicPeer } from '#protocols/basic/bugs/index';
import type { BasicMessage } from '#protocols/basic/messages';
import { getInstanceStatus, type Peer } from '#protocols/basic/peer';
import type { BasicCall } from '#protocols/basic/router';
import { type BasicSettings, DEFAULT_BASIC_SETTINGS } from '#protocols/basic/settings';
import type { Address } from '#simulator/address';
import { TestNetwork } from '../simulator/testNetwork.testkit.ts';

/** A test cluster of basic Paxos servers without a key/value service. */
export class BasicTestCluster extends TestNetwork<Peer, BasicMessage, BasicCall> {
  constructor(servers: number, settings: Partial<BasicSettings> = {}) {
    super(createBasicPeer({ ...DEFAULT_BASIC_SETTINGS, ...settings }), servers, { retry: 40 });
  }

  get peers(): readonly Peer[] {
    return this.states;
  }

  peer(server: Address): Peer {
    return this.state(server);
  }

  status(server: Address, seq: number): string {
    const status = getInstanceStatus(this.peer(server), seq);
    return status.fate === 'decided' ? `decided ${status.value}` : status.fate;
  }

  statuses(seq: number): string[] {
    return this.peers.map(({ self }) => this.status(self, seq));
  }

  start(server: Address, seq: number, value: string): this {
    return this.call(server, { type: 'start', seq, value });
  }

  done(server: Address, seq: number): this {
    return this.call(server, { type: 'done', seq });
  }

  retry(server: Address, seq: number): this {
    return this.fire(server, `retry ${seq}`);
  }
}

export const defaultPeer = createBasicPeer(DEFAULT_BASIC_SETTINGS);
