import type { BasicCall, BasicSettings } from '#protocols/basic/index';
import { createBasicKvServer } from '#protocols/basic/kv/bugs';
import { createReplicaRole } from '#protocols/basic/kv/replica';
import { REPLICA_RULES } from '#protocols/basic/kv/replicaRules';
import type { BasicKvServer } from '#protocols/basic/kv/server';
import { getInstanceStatus } from '#protocols/basic/peer';
import { DEFAULT_BASIC_SETTINGS } from '#protocols/basic/settings';
import type { InstanceStatus } from '#protocols/shared/slotStatus';
import type { Address } from '#simulator/address';
import { KvTestCluster } from './shared/kvTestCluster.testkit.ts';

/**
 * A test cluster of basic Paxos servers that run key/value replicas. A replica polls for decisions
 * only when the test calls `poll`.
 */
export class BasicKvTestCluster extends KvTestCluster<BasicKvServer, BasicCall> {
  constructor(servers: number, edition: BasicSettings['edition'] = 1) {
    super(createBasicKvServer({ ...DEFAULT_BASIC_SETTINGS, edition }), servers, {
      retry: 40,
      patience: 200,
    });
  }

  server(address: Address): BasicKvServer {
    return this.state(address);
  }

  replica(address: Address) {
    return this.server(address).replica.context;
  }

  status(address: Address, seq: number): InstanceStatus {
    return getInstanceStatus(this.server(address), seq);
  }

  poll(address: Address): this {
    return this.fire(address, 'poll');
  }

  retry(address: Address, seq: number): this {
    return this.fire(address, `retry ${seq}`);
  }
}

export const defaultKvServer = createBasicKvServer(DEFAULT_BASIC_SETTINGS);

export const replicaRole = createReplicaRole(REPLICA_RULES);
