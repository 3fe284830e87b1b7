import type { Address } from '#simulator/address';
import { KvTestCluster } from '#testing/protocols/shared/kvTestCluster.testkit';
import type { MultiCall } from '../index.ts';
import { DEFAULT_MULTI_SETTINGS } from '../settings.ts';
import { createMultiKvServer, type MultiKvServer } from './server.ts';

/** A test cluster of Multi-Paxos servers that run the key/value service. */
export class MultiKvTestCluster extends KvTestCluster<MultiKvServer, MultiCall> {
  constructor(servers: number) {
    super(createMultiKvServer(DEFAULT_MULTI_SETTINGS), servers);
  }

  /**
   * Fires the server's heartbeat check until it starts an election. Its P1As are left in flight.
   */
  campaign(address: Address): this {
    for (let i = 0; i < 3 && this.state(address).leader.value === 'following'; i++)
      this.fire(address, 'heartbeatCheck');
    return this;
  }

  beat(address: Address): this {
    return this.fire(address, 'heartbeat');
  }

  service(address: Address) {
    return this.state(address).service;
  }

  /** Returns a server's database as text, such as "k=xy l=z". */
  database(address: Address): string {
    return this.service(address)
      .database.map(([key, value]) => `${key}=${value}`)
      .join(' ');
  }
}
