import { getRoleStatecharts } from '#protocols/registry/statecharts';
import type { RoleSummary } from '#protocols/shared/roleStatecharts';
import type { CurrentBranchReader } from '../state/currentBranchReader.ts';
import { getRoleViews, type RoleView } from './roleViews.ts';
import type { StatechartTransition } from './statecharts.ts';
import type { StripSubject } from './subject.ts';
import { findTransitionReason, type TransitionReason } from './transitionReason.ts';

/**
 * One role as shown in the row of state machine diagrams. Its highlighted `main` transition may be
 * from a few events ago.
 */
export interface StripRole extends RoleView {
  readonly summary: RoleSummary;
  /** Why the main transition was taken. */
  readonly reason: TransitionReason | null;
}

/**
 * The maximum number of events that are simulated again to find their state machine transitions.
 * Older events are ignored, to keep this fast.
 */
const MAX_REPEATED_EVENTS = 40;
const MAX_SEARCHED_EVENTS = 1000;

/**
 * Returns each role's state machine for one server, with the transition to highlight. A phase or a
 * slide covers several events, and the last is seldom the important one. Each role therefore shows
 * its transition in the event that the caption describes, or else its latest non-routine
 * transition.
 */
export function getStripRoles(
  subject: StripSubject,
  records: CurrentBranchReader,
): readonly StripRole[] {
  const events = findServerEvents(subject, records);
  const rolesByEvent = events.map((event) => getRolesAt(event, subject, records));
  const described = rolesByEvent.find((_, i) => events[i] === subject.describedEvent);
  const roles = getRolesAt(subject.lastEvent, subject, records).map((current, index) => {
    const history = rolesByEvent.flatMap((all) => all[index] ?? []);
    const moves = dropOutdated(history, current);
    return { current, moves, describedMove: moves.find((move) => move === described?.[index]) };
  });
  const hasNotableMove = roles.some(({ moves }) => moves.some(isNotable));
  return roles.map(({ current, moves, describedMove }) => {
    const shown = hasNotableMove ? [describedMove, ...moves].find(isNotable) : describedMove;
    return shown ?? { ...current, taken: [], main: null, reason: null };
  });
}

const isNotable = (role: StripRole | undefined): boolean => role?.reason?.isRoutine === false;

const changesState = ({ from, to }: StatechartTransition): boolean => from !== to;

/**
 * Returns the indexes of the events in the given range that the server has handled since it last
 * crashed, newest first. Routine events are left out unless the caption describes them.
 */
function findServerEvents(
  { server, firstEvent, lastEvent, describedEvent }: StripSubject,
  records: CurrentBranchReader,
): readonly number[] {
  const events: number[] = [];
  const earliest = Math.max(1, firstEvent, lastEvent - MAX_SEARCHED_EVENTS);
  for (let index = lastEvent; index >= earliest; index--) {
    const event = records.eventAt(index);
    const isOwnCrash = event?.type === 'crash' && event.node === server;
    if (isOwnCrash) break;
    // The record of an older event has to be simulated again, so it is read last.
    const isWorthRepeating = events.length < MAX_REPEATED_EVENTS && !records.isRoutineAt(index);
    const isWanted = isWorthRepeating || index === describedEvent;
    if (isWanted && records.recordAt(index)?.node === server) events.push(index);
  }
  return events;
}

function getRolesAt(
  eventIndex: number,
  subject: StripSubject,
  records: CurrentBranchReader,
): readonly StripRole[] {
  const { run } = records.getCurrentRun();
  const { summaries } = getRoleStatecharts(run.initial.protocol);
  return getRoleViews(subject, { run, records, eventIndex }).flatMap((view) => {
    const summary = summaries[view.machine.chart.role];
    if (!summary) return [];
    const notable = view.taken.filter((one) => !findTransitionReason(summary, one)?.isRoutine);
    const main = notable.findLast(changesState) ?? notable.at(-1) ?? view.main;
    return { ...view, summary, main, reason: main && findTransitionReason(summary, main) };
  });
}

/**
 * Filters a role's history to the transitions whose state machine is still in the state that they
 * led to. A PMMC scout or commander that has finished no longer exists on the server, so its
 * current state is taken from its last transition.
 * @param history the role after each of its server's events, newest first
 */
function dropOutdated(history: readonly StripRole[], current: StripRole): readonly StripRole[] {
  return history.filter(({ main, state, note }) => {
    const isOneOfSeveral = note !== null;
    const latest = isOneOfSeveral ? history.find((other) => other.note === note) : current;
    return main !== null && state === latest?.state;
  });
}
