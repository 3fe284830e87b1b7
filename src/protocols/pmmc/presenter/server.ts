import { describeLeaderActivity } from '../../../paxos/leaderPresenter';
import type { ServerContext } from '../../../paxos/presenter';
import { ALL_SERVER_ROLES } from '../../../paxos/presenterHelpers';
import { majoritySize } from '../../../paxos/quorum';
import type { QuorumTally, ServerDetails, ServerRole } from '../../../paxos/viewModels';
import type { CommanderState } from '../commander';
import type { ScoutState } from '../scout';
import type { DurablePmmcServer, PmmcRecords, PmmcServer } from '../server';
import { getLeaderView, getSlotView } from './leader';
import type { PmmcTypes } from './types';

export function describeServer(server: ServerContext<PmmcTypes>, slot: number): ServerDetails {
  const { state } = server;
  const { adopted, leadership } = getLeaderView(server);
  return {
    promised: adopted,
    activity:
      describeLease(state?.tenant ?? null) ||
      describeLeaderActivity(leadership, getSlotView(server, slot)),
    round: null,
    leadership,
    scouts: state?.scouts.map(getTally) ?? [],
    commanders:
      state?.commanders.map((commander) => ({
        ...getTally(commander),
        slot: commander.context.slot,
        value: commander.context.value,
      })) ?? [],
  };
}

export const getRoles = (data: PmmcRecords): readonly ServerRole[] =>
  ALL_SERVER_ROLES.filter((role) => (data as DurablePmmcServer)[role]);

function describeLease(holder: PmmcServer['tenant']): string {
  if (holder?.value === 'holding') return 'has the lease';
  return holder?.context.term?.isTooShort ? 'lease too short' : '';
}

function getTally({ context }: ScoutState | CommanderState): QuorumTally {
  const { acceptors } = context.configuration;
  return {
    ballot: context.ballot,
    replies: acceptors.filter((acceptor) => !context.waitfor.includes(acceptor)),
    majority: majoritySize(acceptors.length),
  };
}
