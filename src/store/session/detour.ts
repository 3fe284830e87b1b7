import type { ClusterCall, ClusterEvent, ClusterOutcome } from '../../cluster/world';
import type { Moment, Run } from '../../scenarios/run';
import { timeByHand } from '../../sim/byHand';
import type { Happening } from '../../sim/events';
import { nodeAt } from '../../sim/world';
import { isRoutine } from '../reading/heartbeats';
import { otherwise } from '../reading/otherwise';
import { describeOutcome } from '../reading/progress';
import { isHeartbeat } from '../reading/words';
import { departureOf, type Stop } from './beats';
import type { Cursor } from './cursor';
import { dueCall, type LessonCalls, lessonCallsOf } from './lessonCalls';

/** Leaves a story for what could happen otherwise, and comes back to it. */
export interface Detour {
  /** Does it now, on a branch of its own: the story keeps its future. False when it cannot be done. */
  act(happening: Happening<ClusterCall>, said: string): boolean;
  /**
   * Advances to the next visible event. Of the script, only proposals and client calls still happen. When nothing new
   * happens, reports the outcome and returns false.
   */
  goOn(): boolean;
  /** To what was seen or done before on this detour; false at its beginning. */
  stepBack(): boolean;
  /** To the beat or the question from which the story was left. */
  goBack(): void;
  /** What was done by hand since the story was left: "S1 crashes". */
  whatIfs(): readonly string[];
}

/** So many things that nobody sees, like heartbeats, may happen before the next one that is seen. */
const MOST_UNSEEN = 1000;

export function createDetour(cursor: Cursor): Detour {
  const { store, branch, brancher, travel } = cursor;
  let home: { readonly run: Run; readonly departure: number; readonly stop: Stop } | null = null;

  /** That its script cannot go on as written is no news of a story that was left on purpose. */
  function arrive(): void {
    cursor.arrive();
    cursor.store.setState({ toast: null });
  }

  function act(happening: Happening<ClusterCall>, said: string): boolean {
    const { moment, depth, length, run } = branch();
    // Its own moment: the script may be about to do the very same, and this is not the script.
    const at = Math.max(timeByHand(moment.world, happening), moment.world.now + 1);
    const event = { ...happening, at } as ClusterEvent;
    cursor.pause();
    let impossible: string | null;
    if (departureOf(branch()) !== null) impossible = brancher.act(event, said);
    else {
      const { beat, question } = store.getState().story;
      home = { run, departure: depth + 1, stop: { beat, question } };
      if (depth === length) branch().forward();
      branch().seek(depth);
      const trial = { events: [event], leadUp: 1, name: `what if: ${said}` };
      impossible = brancher.tryOut(brancher.placeAt(depth), trial, said);
    }
    arrive();
    if (impossible !== null) cursor.tell(`That cannot be done now: ${impossible}.`);
    return impossible === null;
  }

  function lessonCalls(): LessonCalls {
    return lessonCallsOf(branch(), departureOf(branch()) ?? branch().depth + 1);
  }

  function step(calls: LessonCalls): boolean {
    const { depth, length, moment, run } = branch();
    if (depth < length) return branch().forward();
    const natural = run.nextUnscripted(moment) ?? nextByHand(moment);
    const event = dueCall(branch(), calls, natural === null) ?? natural;
    if (event) branch().act(event);
    return event !== null;
  }

  function goOn(): boolean {
    const from = branch().depth;
    // A call is always visible and ends the loop, so this stays current.
    const calls = lessonCalls();
    for (let i = 0; i < MOST_UNSEEN && step(calls); i++) {
      if (!isSeenAt(branch().depth)) continue;
      arrive();
      return true;
    }
    branch().seek(from);
    const pending = calls.pending.map((call) => call.step);
    cursor.tell(describeOutcome(branch().moment, pending));
    return false;
  }

  /** Retries that reach nobody go on forever, so only the first of a series is shown. */
  function isSeenAt(depth: number): boolean {
    if (!hasEffectAt(depth)) return false;
    if (!isFutileAt(depth)) return true;
    let previous = depth - 1;
    while (previous > 0 && !hasEffectAt(previous) && !doneAt(previous)) previous--;
    return !isFutileAt(previous);
  }

  function isFutileAt(depth: number): boolean {
    const { eventAt, recordAt, momentAt } = branch();
    if (eventAt(depth)?.type !== 'fire') return false;
    const { world } = momentAt(depth) as Moment;
    return (recordAt(depth) as ClusterOutcome).posted.every(
      ({ wire, fate }) =>
        fate === 'cut' ||
        fate === 'deaf' ||
        isHeartbeat(wire.message) ||
        nodeAt(world, wire.to).status === 'crashed',
    );
  }

  function hasEffectAt(depth: number): boolean {
    const { eventAt, recordAt } = branch();
    return isSeen(eventAt(depth) as ClusterEvent, recordAt(depth) as ClusterOutcome);
  }

  function stepBack(): boolean {
    const first = departureOf(branch()) ?? branch().depth;
    let depth = branch().depth - 1;
    while (depth > first && !doneAt(depth) && !isSeenAt(depth)) depth--;
    if (depth < first) return false;
    cursor.pause();
    branch().seek(depth);
    arrive();
    return true;
  }

  function goBack(): void {
    const { run, momentAt } = branch();
    const departure = departureOf(branch());
    if (departure === null) return;
    const isHome = home?.run === run && home.departure === departure;
    const stop = isHome && home ? home.stop : { beat: store.getState().story.leftAt ?? -1 };
    const next = run.next(momentAt(departure - 1) as Moment);
    // The story is whatever branch goes on from there as the script does.
    const trial = { events: next ? [next] : [], leadUp: 0, name: 'the story' };
    travel(() => {
      brancher.tryOut(brancher.placeAt(departure - 1), trial, 'Back to the story.');
      branch().seek(depthOf(stop));
    }, stop);
    store.setState({ toast: null });
  }

  function depthOf({ beat = -1, question }: Partial<Stop>): number {
    const { beatDepths, questions, questionDepths } = branch();
    return (question ? questionDepths[questions.indexOf(question)] : beatDepths[beat]) ?? 0;
  }

  function whatIfs(): readonly string[] {
    const { departures, depth } = branch();
    const { madeAt } = lessonCalls();
    return departures
      .filter((at) => at <= depth && !madeAt.includes(at))
      .flatMap((at) => doneAt(at) ?? []);
  }

  /** What was done there by hand; null for what happened by itself. */
  function doneAt(depth: number): string | null {
    const { eventAt, momentAt } = branch();
    return otherwise(eventAt(depth) as ClusterEvent, momentAt(depth - 1) as Moment);
  }

  return { act, goOn, stepBack, goBack, whatIfs };
}

/** Where nothing happens without a hand: the oldest message arrives or, when there is none, the next timer fires. */
function nextByHand({ world }: Moment): ClusterEvent | null {
  const statusOf = (address: number) => nodeAt(world, address).status;
  const [oldest] = world.wires
    .filter(({ to }) => statusOf(to) !== 'paused')
    .toSorted((a, b) => a.id - b.id);
  const timer = world.timers.find(({ node }) => statusOf(node) === 'up');
  if (oldest) return byHand(world, { type: 'deliver', wire: oldest.id });
  if (!timer) return null;
  // If the clock stood still, a short periodic timer would always come before an election timeout.
  return { type: 'fire', node: timer.node, timer: timer.name, at: Math.max(world.now, timer.at) };
}

function byHand(world: Moment['world'], happening: Happening<ClusterCall>): ClusterEvent {
  return { ...happening, at: timeByHand(world, happening) } as ClusterEvent;
}

/** A timer or a ping is visible only if it makes its server send something other than a heartbeat. */
function isSeen(event: ClusterEvent, outcome: ClusterOutcome): boolean {
  if (event.type === 'call') return true;
  if (outcome.explanations.length === 0 || isRoutine(event, outcome)) return false;
  const kind = outcome.ended?.wire.message.kind;
  const isPeriodic = event.type === 'fire' || kind === 'ping' || kind === 'pong';
  return !isPeriodic || outcome.posted.some(({ wire }) => !isHeartbeat(wire.message));
}
