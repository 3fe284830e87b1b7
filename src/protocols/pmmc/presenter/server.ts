import { getAt } from '#lib/intMap';
import { describeLeaderActivity } from '../../shared/leaderPresenter.ts';
import type { ServerContext } from '../../shared/presenter.ts';
import { ALL_SERVER_ROLES } from '../../shared/presenterHelpers.ts';
import { majoritySize } from '../../shared/quorum.ts';
import type { ConfigurationTally, ServerDetails, ServerRole } from '../../shared/viewModels.ts';
import { PMMC_BUGS } from '../bugs/index.ts';
import type { CommanderState } from '../commander.ts';
import { EARLY_LEASE_RULES } from '../editions/lease.ts';
import { LEASE_RULES } from '../leaseRules.ts';
import { getCorrectPmmcRules } from '../rules.ts';
import type { ScoutState } from '../scout.ts';
import type { DurablePmmcServer, PmmcRecords, PmmcServer } from '../server.ts';
import { DEFAULT_PMMC_SETTINGS } from '../settings.ts';
import { getLeaderView, getSlotView } from './leader.ts';
import type { PmmcTypes } from './types.ts';

export function describeServer(server: ServerContext<PmmcTypes>, slot: number): ServerDetails {
  const { state } = server;
  const { adopted, leadership } = getLeaderView(server);
  const proposal = state?.leader && getAt(state.leader.context.proposals, slot);
  return {
    promised: adopted,
    activity:
      describeLease(state?.tenant ?? null) ??
      describeLeaderActivity(leadership, getSlotView(server, slot), {
        promises: countPromisesNeeded(server),
      }),
    round: null,
    leadership,
    proposed: (state?.replica && getAt(state.replica.context.proposals, slot)) ?? null,
    hasCommanderEnded: Boolean(proposal?.decided && proposal.asked),
    scouts: state?.scouts.map(getTally) ?? [],
    commanders:
      state?.commanders.map((commander) => ({
        ...getTally(commander),
        slot: commander.context.slot,
        value: commander.context.value,
      })) ?? [],
  };
}

/**
 * Returns the number of promises that the server's newest scout needs in order to finish, with the
 * enabled bugs taken into account.
 */
function countPromisesNeeded({ state, withEnabledBugs }: ServerContext<PmmcTypes>): number {
  const scout = state?.scouts.at(-1)?.context;
  if (!scout) return 1;
  const rules = withEnabledBugs(getCorrectPmmcRules(DEFAULT_PMMC_SETTINGS), PMMC_BUGS).scout;
  const { acceptors } = scout.configuration;
  return acceptors.findIndex((_, i) => rules.isAdopted(scout, acceptors.slice(i + 1))) + 1;
}

export const getRoles = (data: PmmcRecords): readonly ServerRole[] =>
  ALL_SERVER_ROLES.filter((role) => (data as DurablePmmcServer)[role]);

export function getLease({ tenant }: PmmcTypes['state']): 'valid' | 'expired' | null {
  if (tenant?.value !== 'holding') return null;
  const rules = tenant.context.term ? LEASE_RULES : EARLY_LEASE_RULES;
  return rules.isValid(tenant.context) ? 'valid' : 'expired';
}

function describeLease(holder: PmmcServer['tenant']): readonly string[] | null {
  if (holder?.value === 'holding') return ['has the lease'];
  return holder?.context.term?.isTooShort ? ['lease too short'] : null;
}

function getTally({ context }: ScoutState | CommanderState): ConfigurationTally {
  const { acceptors } = context.configuration;
  return {
    ballot: context.ballot,
    acceptors,
    replies: acceptors.filter((acceptor) => !context.waitfor.includes(acceptor)),
    majority: majoritySize(acceptors.length),
  };
}
