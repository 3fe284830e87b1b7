import type { ActorConfig } from '#simulator/actor';
import type { Edition } from '../../shared/edition.ts';
import { getGcBound } from '../garbageCollection.ts';
import type { LeaseRules } from '../leaseRules.ts';
import type { ReplicaState } from '../replica.ts';
import type { ReplicaRules } from '../replicaRules.ts';
import { type PmmcServer, SERVER_RULES, type ServerRules } from '../server.ts';
import type { PmmcSettings } from '../settings.ts';
import { createEarlyLeaseHolder, EARLY_LEASE_RULES } from './lease.ts';

// This file has the rules in which earlier editions (versions of the protocol's behaviour) differ
// from the latest. Saved runs are replayed with their own edition's rules. A transition that exists
// only in some editions says so in its `meta`.

interface EditionOverrides {
  readonly replica?: Partial<ReplicaRules>;
  readonly lease?: LeaseRules;
  readonly server?: ServerRules;
}

const BEFORE_EDITION_3: EditionOverrides = {
  replica: {
    // Commands with equal text are one command, even without a client id.
    isIdentifiedByText: () => true,
    // A replica that lost its disk is not helped.
    isStuck: ({ slotOut, highest }) => slotOut === highest,
    reportsConfigurations: false,
  },
  lease: EARLY_LEASE_RULES,
  server: {
    create: createEarlyServer,
    reportsToCatchUp: false,
    // The first configuration determines how many crashes must be tolerated.
    getGcBound: ({ progress, servers }, _report, { roles }) =>
      getGcBound(progress, roles.acceptors?.length ?? servers.length),
  },
};

export function getEditionOverrides(edition: Edition): EditionOverrides {
  return edition < 3 ? BEFORE_EDITION_3 : {};
}

/**
 * Creates a server for editions 1 and 2 of the protocol. Its state must have none of the fields
 * that edition 3 added, because a run's digest covers every field.
 */
function createEarlyServer(config: ActorConfig, settings: PmmcSettings): PmmcServer {
  const { edition: _edition, ...server } = SERVER_RULES.create(config, settings);
  const { replica, tenant, pace } = server;
  return {
    ...server,
    replica: replica && withoutOrigins(replica),
    tenant: tenant && {
      ...tenant,
      context: createEarlyLeaseHolder(tenant.context.acceptors, pace.lease),
    },
  };
}

function withoutOrigins({ value, context }: ReplicaState): ReplicaState {
  const { self: _self, origins: _origins, ...rest } = context;
  return { value, context: rest };
}
