import { ACCEPTOR_RULES, type AcceptorRules } from './acceptorRules.ts';
import { COMMANDER_RULES, type CommanderRules } from './commanderRules.ts';
import { getEditionOverrides } from './editions/index.ts';
import { LEADER_RULES, type LeaderRules } from './leaderRules.ts';
import { LEASE_RULES, type LeaseRules } from './leaseRules.ts';
import { REPLICA_RULES, type ReplicaRules } from './replicaRules.ts';
import { SCOUT_RULES, type ScoutRules } from './scoutRules.ts';
import {
  type DurablePmmcServer,
  type PmmcServer,
  SERVER_RULES,
  type ServerRules,
  toDurablePmmcServer,
} from './server.ts';
import type { PmmcSettings } from './settings.ts';

/**
 * All decisions that a PMMC server's correctness depends on, by role. The server's state machines
 * are built from these rules.
 */
export interface PmmcRules {
  readonly replica: ReplicaRules;
  readonly leader: LeaderRules;
  readonly scout: ScoutRules;
  readonly commander: CommanderRules;
  readonly acceptor: AcceptorRules;
  readonly lease: LeaseRules;
  readonly server: ServerRules;
  /** The state that survives a crash if the disk is intact. */
  toDurable(server: PmmcServer): DurablePmmcServer;
}

/**
 * Returns the rules of PMMC without bugs, for the edition (version of the protocol) in these
 * settings.
 */
export function getCorrectPmmcRules({ edition, hasClientId }: PmmcSettings): PmmcRules {
  const overrides = getEditionOverrides(edition);
  return {
    replica: { ...REPLICA_RULES, isIdentifiedByText: hasClientId, ...overrides.replica },
    leader: LEADER_RULES,
    scout: SCOUT_RULES,
    commander: COMMANDER_RULES,
    acceptor: ACCEPTOR_RULES,
    lease: overrides.lease ?? LEASE_RULES,
    server: overrides.server ?? SERVER_RULES,
    toDurable: toDurablePmmcServer,
  };
}
