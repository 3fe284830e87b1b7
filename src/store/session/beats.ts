import { PROTOCOLS } from '../../cluster/protocols';
import type { Pointed, Scenario, ShownRegion } from '../../scenarios/format';
import type { Question } from './questions';

/** How the arrow keys and a clicker move: from one `say` of the script to the next, or from event to event. */
export type Stepping = 'beats' | 'events';

/** One `say` of the unrolled script: a lecturer tells a story from beat to beat. */
export interface Beat {
  /** Its place in the script. */
  readonly step: number;
  readonly text: string;
  /** The regions that it is told with; absent: all. */
  readonly show?: readonly ShownRegion[];
  /** What the words speak of. */
  readonly point?: readonly Pointed[];
}

/** Where a story stops: at a beat or, before it goes on from there, at a question. */
export interface Stop {
  readonly beat: number;
  readonly question: Question | null;
}

/** A stop that is asked for, or that the cursor is on its way from: it is told until the next one has come. */
export interface Wanted extends Partial<Stop> {
  readonly isOnTheWay?: boolean;
}

/** Where a cursor stands in what the script tells. */
export interface StoryPlace {
  /** What the arrow keys and a clicker go by. */
  readonly stepping: Stepping;
  /** How many beats the script has, the present one (-1 before the first), and what the script says there. */
  readonly beats: number;
  readonly beat: number;
  readonly text: string | null;
  /** The regions that it is told with; null for all. */
  readonly show: readonly ShownRegion[] | null;
  /** What it speaks of; null for nothing in particular. */
  readonly point: readonly Pointed[] | null;
  /** The cursor stands at the very beginning of its beat. */
  readonly begins: boolean;
  /** What is asked before the story goes on. */
  readonly question: Question | null;
  /** The beat from which the run was led away by hand; null while it goes as its script has it. */
  readonly leftAt: number | null;
}

export function beatsOf({ script }: Scenario): readonly Beat[] {
  return script.flatMap((step, index) =>
    step.verb === 'say' ? [{ step: index, ...step.arg }] : [],
  );
}

/** Whether a story is told with the log: its servers never change places, so it has its room from the first beat or never. */
export function tellsOfLog(beats: readonly Pick<Beat, 'show'>[], { cluster }: Scenario): boolean {
  const shown = beats.flatMap(({ show }) => show ?? []);
  return shown.length > 0
    ? shown.includes('log') || shown.includes('key/value')
    : !PROTOCOLS[cluster.protocol].isPerInstance;
}

/** The instances or slots that a story points at. */
export function positionsTold(beats: readonly Pick<Beat, 'point'>[]): readonly number[] {
  const seqOf = (thing: Pointed) =>
    'server' in thing ? thing.seq : 'message' in thing ? thing.message.seq : undefined;
  return beats.flatMap(({ point }) => (point ?? []).flatMap((thing) => seqOf(thing) ?? []));
}

/** How a scenario is stepped when it is opened. */
export function steppingOf(scenario: Scenario): Stepping {
  const wanted = scenario.playback?.step === 'beats';
  return wanted && scenario.script.some(({ verb }) => verb === 'say') ? 'beats' : 'events';
}

/**
 * Notes at which depth of a branch each beat begins, or each question stands. A script never leaves them out, whatever
 * else a lenient one passes over, so what is reached are always the first so many. One event can reach several: they
 * share its depth.
 */
export function createBeatLog(beats: readonly Pick<Beat, 'step'>[]) {
  const depths: number[] = [];
  return {
    /** Of every beat that the branch has reached, the depth of its first moment. */
    depths: depths as readonly number[],
    /** At `depth`, the script has passed its step `passed`. */
    append(depth: number, passed: number | null): void {
      while ((beats[depths.length]?.step ?? Number.POSITIVE_INFINITY) <= (passed ?? -1))
        depths.push(depth);
    },
    cutBack(depth: number): void {
      while (depths.length > 0 && (depths[depths.length - 1] as number) > depth) depths.pop();
    },
  };
}

/** The beat that a depth belongs to: the last that has begun; -1 before the first. */
export function beatAt(depths: readonly number[], depth: number): number {
  return depths.findLastIndex((begin) => begin <= depth);
}

/** The first of the beats that begin together with this one: a story that comes along leaves none of them unsaid. */
export function firstTogether(depths: readonly number[], beat: number): number {
  let first = beat;
  while (first > 0 && depths[first - 1] === depths[beat]) first--;
  return first;
}

/** Where a story goes back to: the beginning of its beat or, from there, the beat before; -1 is the start. */
export function beatBefore(depths: readonly number[], depth: number, beat: number): number {
  const first = depths[0] === 0 ? 0 : -1;
  return depth > (depths[beat] ?? 0) ? beat : Math.max(first, beat - 1);
}

/** What of a branch says where its cursor stands in the story. */
interface Told {
  readonly beats: readonly Beat[];
  readonly beatDepths: readonly number[];
  readonly depth: number;
  readonly departures: readonly number[];
}

/** The depth of the first event up to the cursor that was done by hand; null for none. */
export function departureOf({ depth, departures }: Pick<Told, 'depth' | 'departures'>) {
  const [first] = departures;
  return first !== undefined && first <= depth ? first : null;
}

/** Of beats that begin together, the cursor stands at the one that was `wanted`. */
export function placeInStory(
  told: Told,
  stepping: Stepping,
  { beat: asked = -1, question = null, isOnTheWay = false }: Wanted = {},
): StoryPlace {
  const { beats, beatDepths, depth } = told;
  const last = beatAt(beatDepths, depth);
  const begins = beatDepths[last] === depth && !isOnTheWay;
  const arrived = stepping === 'beats' && begins ? firstTogether(beatDepths, last) : last;
  // A question belongs to the beat before it, whatever begins at the same moment.
  const isThere = question !== null || isOnTheWay || beatDepths[asked] === depth;
  const beat = isThere ? asked : arrived;
  const { text = null, show = null, point = null } = beats[beat] ?? {};
  const departure = departureOf(told);
  const leftAt = departure === null ? null : beatAt(beatDepths, departure - 1);
  return { stepping, beats: beats.length, beat, text, show, point, begins, question, leftAt };
}
