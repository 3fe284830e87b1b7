import type { ProtocolName } from '../../cluster/settings';
import type { ClusterEvent, MultiServerState } from '../../cluster/world';
import { getProtocol, getProtocolOf } from '../../protocols/registry';
import type { Snapshot } from '../../scenario/run';
import type { Explanation } from '../../sim/actor';
import { findServer } from '../../sim/world';
import {
  type BranchRecords,
  getRuleRole,
  getScopeExplanations,
  type RoleScope,
} from './branchRecords';
import { getServerData } from './logCells';
import type { Statechart, StatechartTransition } from './statecharts';

/** One event from the point of view of one role. */
interface RoleStep {
  readonly chart: Statechart;
  readonly scope: RoleScope;
  readonly event: ClusterEvent;
  readonly before: Snapshot;
  readonly after: Snapshot;
  readonly explanations: readonly Explanation[];
}

/** In the order in which they were taken. */
export function getTransitionsTaken(
  chart: Statechart,
  scope: RoleScope,
  eventIndex: number,
  records: BranchRecords,
): readonly StatechartTransition[] {
  const event = records.eventAt(eventIndex);
  const record = records.recordAt(eventIndex);
  if (!event || record?.node !== scope.server) return [];
  const [before, after] = [records.snapshotAt(eventIndex - 1), records.snapshotAt(eventIndex)];
  if (!before || !after) return [];
  const explanations = getScopeExplanations(scope, record).filter(({ rule }) =>
    belongsToRole(chart, rule),
  );
  const roleStep = { chart, scope, event, before, after, explanations };
  const from = getRoleState(before, chart, scope);
  return TRANSITION_READERS[chart.protocol](roleStep, from);
}

/** For a crashed server, the state on its disk. */
export function getRoleState(
  snapshot: Snapshot,
  { role, initial }: Statechart,
  { server, seq }: RoleScope,
): string {
  const serverData = getServerData(snapshot, server);
  const roles = serverData && getProtocolOf(serverData).getRoleStates(serverData, seq);
  return roles?.[role]?.value ?? initial;
}

/** Garbage collection affects every role. */
const belongsToRole = ({ role }: Statechart, rule: string) =>
  getRuleRole(rule) === role || rule === 'log.clear';

function getExplainedTransitions(roleStep: RoleStep, from: string): StatechartTransition[] {
  const taken: StatechartTransition[] = [];
  roleStep.explanations.forEach((_, i) => {
    const transition = transitionOf(roleStep, i, taken.at(-1)?.to ?? from);
    if (transition) taken.push(transition);
  });
  return taken;
}

/**
 * The transition behind the `i`-th explanation; undefined if it belongs to the same transition as
 * the previous one.
 */
function transitionOf({ chart, scope, after, explanations }: RoleStep, i: number, from: string) {
  const { rule } = explanations[i] as Explanation;
  const alongWith = explanations[i - 1]?.rule;
  if (rule === 'leader.sendP1A' && alongWith === 'leader.noteExecuted') return undefined;
  if (rule === 'lease.ask' && alongWith === 'lease.lapse') return undefined;
  const actions = getProtocol(chart.protocol).internals.actionsByRule[rule] ?? [];
  const event = eventNamed(explanations, i);
  const possible = chart.transitions.filter(
    (transition) =>
      transition.from === from &&
      transition.actions.some((action) => actions.includes(action)) &&
      (event === null || transition.event === event),
  );
  // One action may lead to several states. Prefer the one that the role is now in.
  const present = getRoleState(after, chart, scope);
  return possible.find(({ to }) => to === present) ?? possible[0];
}

const EVENT_BY_ELECTION_REASON: Readonly<Record<string, string>> = {
  alone: 'BEGIN',
  silence: 'CHECK',
  preempted: 'SEEN',
  'pause over': 'BACKOFF',
  unled: 'PRE_VOTE_REPLY',
};

/** The machine event, if the rule's facts identify it; null if the action is enough. */
function eventNamed(explanations: readonly Explanation[], i: number): string | null {
  const { rule, because } = explanations[i] as Explanation;
  if (typeof because.reply === 'string') return because.reply.toUpperCase();
  if (rule === 'leader.elect') return EVENT_BY_ELECTION_REASON[String(because.why)] ?? null;
  if (rule !== 'learner.execute' && rule !== 'learner.hole') return null;
  return explanations[i - 1]?.because.byVote === true ? 'DECIDED_UP_TO' : 'DECIDED';
}

/**
 * Adds transitions without actions, which leave no explanation, such as an idle proposer hearing a
 * decision.
 */
function takenInBasic(roleStep: RoleStep, from: string): readonly StatechartTransition[] {
  const { chart, scope, event, after } = roleStep;
  const taken = getExplainedTransitions(roleStep, from);
  const reached = taken.at(-1)?.to ?? from;
  const present = getRoleState(after, chart, scope);
  // A restart loads the state from disk without a transition.
  if (reached === present || event.type === 'restart') return taken;
  const silent = chart.transitions.find(
    ({ from, to, actions }) => from === reached && to === present && actions.length === 0,
  );
  return silent ? [...taken, silent] : taken;
}

/**
 * The leader's unexplained transition comes first, because it sees a message's ballot before
 * anything else.
 */
function takenByLeader(roleStep: RoleStep, from: string): readonly StatechartTransition[] {
  const action = roleStep.chart.role === 'leader' ? silentAction(roleStep) : null;
  const silent = roleStep.chart.transitions.filter(
    (transition) => transition.from === from && action && transition.actions.includes(action),
  );
  return [...silent, ...getExplainedTransitions(roleStep, from)];
}

function silentAction({ scope, event, before, after, explanations }: RoleStep): string | null {
  if (event.type === 'restart') return explanations.length === 0 ? 'begin to listen' : null;
  const [was, is] = [before, after].map((snapshot) => leaderAt(snapshot, scope));
  const checksQuorum = was?.value === 'leading' && was.context.answered !== undefined;
  if (event.type === 'fire') {
    if (event.timer !== 'heartbeatCheck' || explanations.length > 0) return null;
    return checksQuorum ? 'check for a majority' : 'listen on';
  }
  if (checksQuorum && was.context.answered !== is?.context.answered) return 'note who answers';
  const heard = !was?.context.heard && is?.context.heard;
  const isExplained = explanations.some(({ rule }) => LIVENESS_RULES.includes(rule));
  return heard && !isExplained ? 'note a sign of life' : null;
}

/** These rules already record that the leader is alive. */
const LIVENESS_RULES: readonly string[] = ['leader.follow', 'leader.stepDown'];

function leaderAt(
  { world }: Snapshot,
  { server }: RoleScope,
): MultiServerState['leader'] | undefined {
  const state = findServer(world, server)?.state as MultiServerState | null | undefined;
  return state?.leader;
}

const TRANSITION_READERS: Readonly<Record<ProtocolName, typeof takenInBasic>> = {
  basic: takenInBasic,
  multi: takenByLeader,
  pmmc: getExplainedTransitions,
};
