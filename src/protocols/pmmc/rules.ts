import { ACCEPTOR_RULES, type AcceptorRules } from './acceptorRules';
import { COMMANDER_RULES, type CommanderRules } from './commanderRules';
import { LEADER_RULES, type LeaderRules } from './leaderRules';
import { LEASE_RULES, type LeaseRules } from './leaseRules';
import { REPLICA_RULES, type ReplicaRules } from './replicaRules';
import { SCOUT_RULES, type ScoutRules } from './scoutRules';
import { type DurablePmmcServer, type PmmcServer, toDurablePmmcServer } from './server';
import type { PmmcSettings } from './settings';

/**
 * All decisions that a PMMC server's correctness depends on, by role. Its machines are built from
 * them.
 */
export interface PmmcRules {
  readonly replica: ReplicaRules;
  readonly leader: LeaderRules;
  readonly scout: ScoutRules;
  readonly commander: CommanderRules;
  readonly acceptor: AcceptorRules;
  readonly lease: LeaseRules;
  /** The state that survives a crash if the disk is intact. */
  toDurable(server: PmmcServer): DurablePmmcServer;
}

/** Editions 1 and 2. */
const CORRECT_PMMC_RULES: PmmcRules = {
  replica: REPLICA_RULES,
  leader: LEADER_RULES,
  scout: SCOUT_RULES,
  commander: COMMANDER_RULES,
  acceptor: ACCEPTOR_RULES,
  lease: LEASE_RULES,
  toDurable: toDurablePmmcServer,
};

/** Correct PMMC in the edition of these settings. */
export function getCorrectPmmcRules({ edition, hasClientId }: PmmcSettings): PmmcRules {
  if (edition < 3) return CORRECT_PMMC_RULES;
  return {
    ...CORRECT_PMMC_RULES,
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
