import { isJsonEqual, type Json } from '#lib/json';
import type { ClusterEvent, ClusterWorld } from '#protocols/api/world';
import { getProtocol } from '#protocols/registry/protocols';
import { isLeading } from '#protocols/registry/serverQueries';
import { formatAddress } from '#simulator/address';
import { getNode } from '#simulator/world';
import { isBeforePaxos } from '../scenario/course/isBeforePaxos.ts';
import type { ScriptVerb, Step, StepOf } from '../scenario/format/index.ts';
import type { Scenario } from '../scenario/format/types.ts';
import type { Snapshot } from '../scenario/run.ts';
import { getStepAction } from '../scenario/stepEvents.ts';
import { isHeartbeat } from '../snapshot/messageTitles.ts';
import { describeProgressObstacle } from '../snapshot/obstacles.ts';
import { getServerRoles } from '../snapshot/serverRoles.ts';
import type { Branch } from './branch.ts';
import { nextManualEvent } from './externalEvents.ts';

/**
 * The script verbs that still run after the user has changed a lesson's run (a what-if): proposals
 * and client calls. The script's faults, repairs and message deliveries no longer run.
 */
const CALL_ACTIONS = ['start', 'propose', 'reconfigure', 'call', 'workload'] as const;
type CallStep = Extract<Step, { verb: (typeof CALL_ACTIONS)[number] }>;
type CallEvent = Extract<ClusterEvent, { type: 'call' }>;

const INSTANT_ACTIONS: ReadonlySet<ScriptVerb> = new Set(['say', 'ask', 'note', 'expect', 'never']);

/**
 * The maximum number of events for which a lesson's next call waits for the cluster to settle. The
 * limit is needed because a cluster with dueling leaders never settles.
 */
const MAX_EVENTS_BETWEEN_CALLS = 60;

interface PendingCall {
  readonly step: CallStep;
  /** The index of the call's step in the lesson's script. */
  readonly index: number;
}

/**
 * Which of a lesson's proposals and client calls have been made, and which are still pending, on a
 * branch where the user has left the script.
 */
interface LessonCalls {
  readonly pending: readonly PendingCall[];
  /**
   * The event indexes at which the calls that are no longer pending were made, in ascending order.
   */
  readonly madeAt: readonly number[];
  /**
   * The script index of the latest call that was made. If there is none, it is the index of the
   * last step that ran before the user left the script.
   */
  readonly lastIndex: number;
  readonly lastEventIndex: number;
}

/**
 * Returns which of a lesson's proposals and client calls are still to be made after the user has
 * left the script. The result is derived from the events since the user's first action, so it needs
 * no stored state and is the same after a reload. The calls are recorded as ordinary actions, so
 * replaying a link does not use this module.
 */
export function getPendingLessonCalls(branch: Branch, lastEvent = branch.eventIndex): LessonCalls {
  const firstUserAction = Math.min(branch.departures[0] ?? Infinity, lastEvent + 1);
  const { cue } = branch.snapshotAt(firstUserAction - 1) as Snapshot;
  // A script that waits for an answer has already made the call under its cue.
  const first = cue.awaited === null ? cue.step : cue.step + 1;
  const pending = selectCalls(branch.run.scenario, first);
  const madeAt: number[] = [];
  let lastIndex = first - 1;
  for (
    let eventIndex = firstUserAction;
    eventIndex <= lastEvent && pending.length > 0;
    eventIndex++
  ) {
    const event = branch.eventAt(eventIndex);
    if (event?.type !== 'call') continue;
    const before = branch.snapshotAt(eventIndex - 1) as Snapshot;
    const made = pending.find(({ step }) => isSameCall(callEventOf(step, before), event));
    if (!made) continue;
    pending.splice(pending.indexOf(made), 1);
    madeAt.push(eventIndex);
    lastIndex = made.index;
  }
  return { pending, madeAt, lastIndex, lastEventIndex: madeAt.at(-1) ?? firstUserAction };
}

/**
 * Returns the script's calls that are still made after the user has changed a lesson's run.
 * Normally that is only the script's first call, if it has not been made yet, because the user's
 * change is about the requests already in progress. A lesson in which servers decide alone, without
 * Paxos, keeps all its remaining calls, because its requests finish instantly.
 * @param first the index of the first script step that has not been played
 */
function selectCalls(scenario: Scenario, first: number): PendingCall[] {
  const calls = scenario.script.flatMap((step, index) => (isCallStep(step) ? { step, index } : []));
  const wanted = isBeforePaxos(scenario) ? calls : calls.slice(0, 1);
  return wanted.filter(({ index }) => index >= first);
}

/** Given each snapshot of a run in turn, returns the event that follows it. */
export type EventSequence = (snapshot: Snapshot) => ClusterEvent | null;

/**
 * Returns a function that produces the events after the event `from`, on a branch where the user
 * has left a lesson's script. The simulation runs by itself, and only the script's calls that
 * `selectCalls` picks are still made.
 */
export function continueWithoutScript(branch: Branch, from: number): EventSequence {
  let calls = getPendingLessonCalls(branch, from);
  let eventIndex = from;
  return (snapshot) => {
    const natural = branch.run.nextUnscripted(snapshot) ?? nextManualEvent(snapshot);
    const due = calls.pending.flatMap((call) => {
      const event = callEventOf(call.step, snapshot);
      return event ? { call, event } : [];
    })[0];
    // Calls that the lesson makes back to back stay together. The others wait for the cluster to settle.
    const isDue =
      due &&
      (natural === null ||
        followsAtOnce(branch.run.scenario.script, calls.lastIndex, due.call.index) ||
        eventIndex - calls.lastEventIndex >= MAX_EVENTS_BETWEEN_CALLS ||
        isSettled(snapshot));
    eventIndex++;
    if (!isDue) return natural;
    const pending = calls.pending.filter((one) => one !== due.call);
    calls = { ...calls, pending, lastIndex: due.call.index, lastEventIndex: eventIndex };
    return due.event;
  };
}

const isCallStep = (step: Step): step is CallStep =>
  CALL_ACTIONS.some((verb) => verb === step.verb);

const isSameCall = (a: CallEvent | null, b: CallEvent): boolean =>
  a?.node === b.node && isJsonEqual(a.request as unknown as Json, b.request as unknown as Json);

function callEventOf(step: CallStep, snapshot: Snapshot): CallEvent | null {
  if (step.verb === 'propose') return commandEventOf(step, snapshot);
  const action = getStepAction(step, snapshot.world);
  return action && 'event' in action && action.event.type === 'call' ? action.event : null;
}

/**
 * Returns the event for a script's `propose` step, or null if no server can take the command. If
 * the server that the script names cannot take it, another server is used, as a client would do.
 */
function commandEventOf({ arg }: StepOf<'propose'>, snapshot: Snapshot): CallEvent | null {
  const { world, protocol } = snapshot;
  const takers = world.nodes.filter(({ address, status, state }) => {
    if (status !== 'up' || !state) return false;
    return getProtocol(protocol).commandRole === 'replica'
      ? getServerRoles(snapshot, address).includes('replica')
      : isLeading(state);
  });
  const taker = takers.find(({ address }) => formatAddress(address) === arg.peer) ?? takers[0];
  if (!taker) return null;
  const request = { type: 'propose', value: arg.value } as const;
  return { at: world.now, type: 'call', node: taker.address, request };
}

const isWaiting = (clerk: ClusterWorld['clerks'][number] | undefined): boolean =>
  Boolean(clerk?.state?.context.operation);

function followsAtOnce(script: readonly Step[], lastIndex: number, index: number): boolean {
  const last = script[lastIndex];
  if (last?.verb === 'call' && last.arg.wait !== undefined) return false;
  return script
    .slice(lastIndex + 1, index)
    .every((step) => INSTANT_ACTIONS.has(step.verb) || isCallStep(step));
}

/**
 * Whether the cluster is idle: only heartbeats are in flight to running servers, and no client is
 * waiting for an answer that can still come.
 */
function isSettled(snapshot: Snapshot): boolean {
  const { world } = snapshot;
  const isQuiet = world.wires.every(
    ({ to, message }) => isHeartbeat(message) || getNode(world, to).status !== 'up',
  );
  return isQuiet && (!world.clerks.some(isWaiting) || describeProgressObstacle(snapshot) !== null);
}
