import { nameOf } from '../../base/address';
import { type Json, sameJson } from '../../base/json';
import { PROTOCOLS } from '../../cluster/protocols';
import { isLeading, statusIn } from '../../cluster/reading';
import { type ClusterEvent, type ClusterWorld, stateIn } from '../../cluster/world';
import { actOf } from '../../scenarios/acts';
import type { Step, StepOf, Verb } from '../../scenarios/format';
import type { Moment } from '../../scenarios/run';
import { nodeAt } from '../../sim/world';
import { rolesOf } from '../reading/livingRoles';
import { isHeartbeat } from '../reading/messageWords';
import { obstacleToProgress } from '../reading/progress';
import type { Branch } from './branch';

/** The steps of a lesson that still happen in a what-if. Its faults, repairs and message deliveries do not. */
const CALL_VERBS = ['start', 'done', 'propose', 'reconfigure', 'call', 'workload'] as const;
type CallStep = Extract<Step, { verb: (typeof CALL_VERBS)[number] }>;
type CallEvent = Extract<ClusterEvent, { type: 'call' }>;

const INSTANT_VERBS: ReadonlySet<Verb> = new Set(['say', 'ask', 'note', 'expect', 'never']);

/** A call waits at most this many events for the cluster to settle, which dueling leaders never do. */
const MAX_EVENTS_BETWEEN_CALLS = 60;

interface PendingCall {
  readonly step: CallStep;
  /** Its index in the script. */
  readonly index: number;
}

/** Which of a lesson's proposals and client calls a what-if has made so far. */
export interface LessonCalls {
  readonly pending: readonly PendingCall[];
  /** The depths at which the others were made, in ascending order. */
  readonly madeAt: readonly number[];
  /** The script index of the latest call made, or of the step before the what-if began. */
  readonly lastIndex: number;
  readonly lastDepth: number;
}

/**
 * Derived from the events between `departure` and the cursor, so it needs no state of its own and is the same after a
 * reload. The calls are ordinary recorded actions: replaying a link does not involve this module.
 */
export function lessonCallsOf(branch: Branch, departure: number): LessonCalls {
  const { cue } = branch.momentAt(departure - 1) as Moment;
  // A script that waits for an answer has already made the call under its cue.
  const first = cue.awaited === null ? cue.step : cue.step + 1;
  const pending = branch.run.scenario.script.flatMap((step, index) =>
    index >= first && isCallStep(step) ? [{ step, index }] : [],
  );
  const madeAt: number[] = [];
  let lastIndex = first - 1;
  for (let depth = departure; depth <= branch.depth; depth++) {
    const event = branch.eventAt(depth);
    if (event?.type !== 'call') continue;
    const before = branch.momentAt(depth - 1) as Moment;
    const made = pending.find(({ step }) => isSameCall(callEventOf(step, before), event));
    if (!made) continue;
    pending.splice(pending.indexOf(made), 1);
    madeAt.push(depth);
    lastIndex = made.index;
  }
  return { pending, madeAt, lastIndex, lastDepth: madeAt.at(-1) ?? departure };
}

/**
 * The call to make at the cursor, if any. Calls that the lesson makes back to back stay together; the others wait for
 * the cluster to settle. A call that nobody can take stays pending.
 * @param isIdle nothing else will happen
 */
export function dueCall(branch: Branch, calls: LessonCalls, isIdle: boolean): ClusterEvent | null {
  const { moment, depth, run } = branch;
  for (const { step, index } of calls.pending) {
    const event = callEventOf(step, moment);
    if (!event || !isReadyFor(event, moment.world)) continue;
    const isDue =
      isIdle ||
      followsAtOnce(run.scenario.script, calls.lastIndex, index) ||
      depth - calls.lastDepth >= MAX_EVENTS_BETWEEN_CALLS ||
      isSettled(moment);
    return isDue ? event : null;
  }
  return null;
}

const isCallStep = (step: Step): step is CallStep => CALL_VERBS.some((verb) => verb === step.verb);

const isSameCall = (a: CallEvent | null, b: CallEvent): boolean =>
  a?.node === b.node && sameJson(a.request as unknown as Json, b.request as unknown as Json);

function callEventOf(step: CallStep, moment: Moment): CallEvent | null {
  if (step.verb === 'propose') return commandEventOf(step, moment);
  const act = actOf(step, moment.world);
  return act && 'event' in act && act.event.type === 'call' ? act.event : null;
}

/** Like a client, tries another server if the one that the lesson names cannot take the command. */
function commandEventOf({ arg }: StepOf<'propose'>, moment: Moment): CallEvent | null {
  const { world, protocol } = moment;
  const takers = world.nodes.filter(({ address, status, state }) => {
    if (status !== 'up' || !state) return false;
    return PROTOCOLS[protocol].rolesApart
      ? rolesOf(moment, address).includes('replica')
      : isLeading(state);
  });
  const taker = takers.find(({ address }) => nameOf(address) === arg.peer) ?? takers[0];
  if (!taker) return null;
  const request = { type: 'propose', value: arg.value } as const;
  return { at: world.now, type: 'call', node: taker.address, request };
}

/** A client makes one call at a time, and an application calls Done only for an instance that it has seen decided. */
function isReadyFor({ node, request }: CallEvent, world: ClusterWorld): boolean {
  if (request.type !== 'done') return !isWaiting(world.clerks.find((one) => one.address === node));
  const state = stateIn(world, node);
  return state !== null && statusIn(state, request.seq).fate !== 'pending';
}

const isWaiting = (clerk: ClusterWorld['clerks'][number] | undefined): boolean =>
  Boolean(clerk?.state?.context.operation);

function followsAtOnce(script: readonly Step[], lastIndex: number, index: number): boolean {
  const last = script[lastIndex];
  if (last?.verb === 'call' && last.arg.wait !== undefined) return false;
  return script
    .slice(lastIndex + 1, index)
    .every((step) => INSTANT_VERBS.has(step.verb) || isCallStep(step));
}

/** Only heartbeats are in flight, and no client is waiting for an answer that can still come. */
function isSettled(moment: Moment): boolean {
  const { world } = moment;
  const isQuiet = world.wires.every(
    ({ to, message }) => isHeartbeat(message) || nodeAt(world, to).status !== 'up',
  );
  return isQuiet && (!world.clerks.some(isWaiting) || obstacleToProgress(moment) !== null);
}
