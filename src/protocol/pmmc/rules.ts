import { ACCEPTOR_RULES, type AcceptorRules } from './acceptorRules';
import { COMMANDER_RULES, type CommanderRules } from './commanderRules';
import { LEADER_RULES, type LeaderRules } from './leaderRules';
import { LEASE_RULES, type LeaseRules } from './leaseRules';
import { REPLICA_RULES, type ReplicaRules } from './replicaRules';
import { SCOUT_RULES, type ScoutRules } from './scoutRules';
import { type DurablePmmc, keepDurable, type PmmcServer } from './server';
import type { Settings } from './settings';

/** Every decision in which a server of PMMC can go wrong, role by role; its machines are made of them. */
export interface PmmcRules {
  readonly replica: ReplicaRules;
  readonly leader: LeaderRules;
  readonly scout: ScoutRules;
  readonly commander: CommanderRules;
  readonly acceptor: AcceptorRules;
  readonly lease: LeaseRules;
  /** What a crash leaves behind when the storage is kept. */
  survives(server: PmmcServer): DurablePmmc;
}

/** Editions 1 and 2. */
const RIGHT_RULES: PmmcRules = {
  replica: REPLICA_RULES,
  leader: LEADER_RULES,
  scout: SCOUT_RULES,
  commander: COMMANDER_RULES,
  acceptor: ACCEPTOR_RULES,
  lease: LEASE_RULES,
  survives: keepDurable,
};

/** Correct PMMC in the edition of these settings. */
export function rightRulesOf({ edition, hasClientId }: Settings): PmmcRules {
  if (edition < 3) return RIGHT_RULES;
  return {
    ...RIGHT_RULES,
    replica: {
      ...REPLICA_RULES,
      isIdentifiedByText: hasClientId,
      // A replica that lost its disk reports less than it did before.
      isStuck: ({ slotOut, highest }) => slotOut <= highest,
      reportsConfigurations: true,
    },
    acceptor: { ...ACCEPTOR_RULES, refusesCleared: true },
  };
}
