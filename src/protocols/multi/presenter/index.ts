import {
  describeLeaderActivity,
  getKnownExecutedSlots,
  getLeaderLogMarkers,
  LEADER_PROTOCOL_LABELS,
  LEADER_TIMERS,
} from '../../../paxos/leaderPresenter';
import type { Presenter } from '../../../paxos/presenter';
import { describeProgress, NO_PROGRESS_HEARD } from '../../../paxos/presenterHelpers';
import { MULTI_BUGS } from '../bugs';
import { getCorrectMultiRules } from '../rules';
import { DEFAULT_MULTI_SETTINGS } from '../settings';
import { getLeaderView, getSlotView } from './leader';
import { describeMessage, getMessageAsRead, getMessageFields } from './messages';
import type { MultiTypes } from './types';

export const multiPresenter: Presenter<MultiTypes> = {
  labels: LEADER_PROTOCOL_LABELS,
  describeMessage,
  getMessageAsRead,
  getMessageFields,
  heartbeatKinds: ['heartbeat', 'heartbeat-reply'],

  describeServer(server, slot) {
    const { adopted, leadership } = getLeaderView(server);
    const { leader: rules } = server.withEnabledBugs(
      getCorrectMultiRules(DEFAULT_MULTI_SETTINGS),
      MULTI_BUGS,
    );
    const servers = server.state?.servers.length ?? 0;
    const activity = describeLeaderActivity(leadership, getSlotView(server, slot), {
      promises: rules.promisesNeeded(servers),
      votes: rules.votesNeeded(servers),
    });
    return { promised: adopted, activity, round: null, leadership, scouts: [], commanders: [] };
  },
  leader: { getLeaderView, getSlotView },

  log: {
    getMarkers: getLeaderLogMarkers,
    // Only the leader hears how far the others are.
    describeGarbageCollection(server) {
      const executed = getKnownExecutedSlots(getLeaderView(server));
      return executed && server.state
        ? describeProgress(server.state.servers, executed, 1)
        : NO_PROGRESS_HEARD;
    },
  },

  events: {
    marks: {
      'leader.miss': 'missedHeartbeat',
      'leader.dropRequest': 'droppedRequest',
      'leader.elect': 'elect',
      'leader.lead': 'lead',
      'leader.stepDown': 'stepDown',
      'learner.decide': 'decide',
      'log.clear': 'forget',
    },
    decidingRules: ['leader.decide'],
    routineRules: ['leader.beat', 'learner.report', 'leader.noteExecuted'],
    routineTimers: LEADER_TIMERS,
  },
};
