import type { Explanation } from '../../base/actor';
import { protocolOf } from '../../cluster/protocols';
import type { ProtocolName } from '../../cluster/settings';
import type { ClusterEvent, LeaderServer } from '../../cluster/world';
import type { Moment } from '../../scenarios/run';
import { serverAt } from '../../sim/world';
import { remainsOf } from './cells';
import { insideOf } from './inside';
import { type Records, roleOfRule, type Seat, saidBy } from './records';
import type { Chart, ChartTransition } from './statecharts';

/** One event as one role lived it. */
interface Passage {
  readonly chart: Chart;
  readonly seat: Seat;
  readonly event: ClusterEvent;
  readonly before: Moment;
  readonly after: Moment;
  /** What the role explained. */
  readonly said: readonly Explanation[];
}

/** The transitions that the event at `depth` made a role take, in order. */
export function transitionsTaken(
  chart: Chart,
  seat: Seat,
  depth: number,
  records: Records,
): readonly ChartTransition[] {
  const event = records.eventAt(depth);
  const record = records.recordAt(depth);
  if (!event || record?.node !== seat.server) return [];
  const [before, after] = [records.momentAt(depth - 1), records.momentAt(depth)];
  if (!before || !after) return [];
  const said = saidBy(seat, record).filter(({ rule }) => isSaidBy(chart, rule));
  const passage = { chart, seat, event, before, after, said };
  const from = stateIn(before, chart, seat);
  return TAKEN[chart.protocol](passage, from);
}

/** The state of a role as it stands or, of a server that is down, as its disk keeps it. */
export function stateIn(moment: Moment, { role, initial }: Chart, { server, seq }: Seat): string {
  const remains = remainsOf(moment, server);
  const roles = remains && protocolOf(remains).rolesIn(remains, seq);
  return roles?.[role]?.value ?? initial;
}

/** Clearing concerns every role. */
const isSaidBy = ({ role }: Chart, rule: string) =>
  roleOfRule(rule) === role || rule === 'log.clear';

// ---- what was explained ---------------------------------------------------------------------------------------------

function follow(passage: Passage, from: string): ChartTransition[] {
  const taken: ChartTransition[] = [];
  passage.said.forEach((_, i) => {
    const transition = transitionOf(passage, i, taken.at(-1)?.to ?? from);
    if (transition) taken.push(transition);
  });
  return taken;
}

/** The transition by which the role said its `i`-th word; undefined for a word that came along with the one before. */
function transitionOf({ chart, seat, after, said }: Passage, i: number, from: string) {
  const { rule } = said[i] as Explanation;
  const alongWith = said[i - 1]?.rule;
  if (rule === 'leader.sendP1A' && alongWith === 'leader.noteExecuted') return undefined;
  if (rule === 'lease.ask' && alongWith === 'lease.lapse') return undefined;
  const actions = insideOf(chart.protocol).actionsOfRules[rule] ?? [];
  const event = eventNamed(said, i);
  const possible = chart.transitions.filter(
    (transition) =>
      transition.from === from &&
      transition.actions.some((action) => actions.includes(action)) &&
      (event === null || transition.event === event),
  );
  // One action may lead to several states: the last one said led to where the role is now.
  const present = stateIn(after, chart, seat);
  return possible.find(({ to }) => to === present) ?? possible[0];
}

const WHY_RUN: Readonly<Record<string, string>> = {
  alone: 'BEGIN',
  silence: 'CHECK',
  preempted: 'SEEN',
  'pause over': 'BACKOFF',
  unled: 'PRE_VOTE_REPLY',
};

/** The machine's event, where the rule's facts tell it; null where the action tells enough. */
function eventNamed(said: readonly Explanation[], i: number): string | null {
  const { rule, because } = said[i] as Explanation;
  if (typeof because.reply === 'string') return because.reply.toUpperCase();
  if (rule === 'leader.elect') return WHY_RUN[String(because.why)] ?? null;
  if (rule !== 'learner.execute' && rule !== 'learner.hole') return null;
  return said[i - 1]?.because.byVote === true ? 'DECIDED_UP_TO' : 'DECIDED';
}

// ---- what was not ---------------------------------------------------------------------------------------------------

/** A transition without an action explains nothing: hearing a decision moves an idle proposer in silence. */
function takenInLibrary(passage: Passage, from: string): readonly ChartTransition[] {
  const { chart, seat, event, after } = passage;
  const taken = follow(passage, from);
  const reached = taken.at(-1)?.to ?? from;
  const present = stateIn(after, chart, seat);
  // A restart reads the disk; it takes no transition.
  if (reached === present || event.type === 'restart') return taken;
  const silent = chart.transitions.find(
    ({ from, to, actions }) => from === reached && to === present && actions.length === 0,
  );
  return silent ? [...taken, silent] : taken;
}

/** What a leader role does without a word comes first: a message shows it its ballot before anything else. */
function takenByLeader(passage: Passage, from: string): readonly ChartTransition[] {
  const action = passage.chart.role === 'leader' ? silentAction(passage) : null;
  const silent = passage.chart.transitions.filter(
    (transition) => transition.from === from && action && transition.actions.includes(action),
  );
  return [...silent, ...follow(passage, from)];
}

function silentAction({ seat, event, before, after, said }: Passage): string | null {
  if (event.type === 'restart') return said.length === 0 ? 'begin to listen' : null;
  const [was, is] = [before, after].map((moment) => leaderAt(moment, seat));
  const checksQuorum = was?.value === 'leading' && was.context.answered !== undefined;
  if (event.type === 'fire') {
    if (event.timer !== 'heartbeatCheck' || said.length > 0) return null;
    return checksQuorum ? 'check for a majority' : 'listen on';
  }
  if (checksQuorum && was.context.answered !== is?.context.answered) return 'note who answers';
  const heard = !was?.context.heard && is?.context.heard;
  const otherwise = said.some(({ rule }) => HEARING.includes(rule));
  return heard && !otherwise ? 'note a sign of life' : null;
}

/** These note a sign of life themselves. */
const HEARING: readonly string[] = ['leader.follow', 'leader.stepDown'];

function leaderAt({ world }: Moment, { server }: Seat): LeaderServer['leader'] | undefined {
  const state = serverAt(world, server)?.state as LeaderServer | null | undefined;
  return state?.leader;
}

const TAKEN: Readonly<Record<ProtocolName, typeof takenInLibrary>> = {
  basic: takenInLibrary,
  multi: takenByLeader,
  pmmc: follow,
};
