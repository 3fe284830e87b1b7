import type { ClusterEvent } from '../../cluster/world';
import type { Bounds, ExploreRequest } from '../../scenarios/explore/contract';
import { beforeViolation, otherStarts } from '../../scenarios/explore/starts';
import type { Moment, Run } from '../../scenarios/run';
import { BEGINNING } from '../../sim/history';
import type { Place } from '../session/branching';
import type { Session } from '../session/session';

/** Where a search starts, and how a run from there is shown. */
export interface Start {
  readonly place: Place;
  /** What leads from the place to the moment from which on all is tried. */
  readonly leadUp: readonly ClusterEvent[];
  readonly moment: Moment;
  /** "event 12" */
  readonly words: string;
}

/** The moment at this depth of the shown branch. */
function startAt(session: Session, depth: number): Start {
  const moment = session.record.momentAt(depth) ?? session.store.getState().moment;
  const words = depth === 0 ? 'the beginning' : `event ${depth}`;
  return { place: session.acts.placeAt(depth), moment, leadUp: [], words };
}

export function startHere(session: Session): Start {
  return startAt(session, session.store.getState().depth);
}

/**
 * The beginning of the scenario is where its script has made its first calls: a search makes none. The rules that are
 * wrong now are wrong there.
 */
export function startAtBeginning(session: Session): Start {
  const { run } = session.record.shown();
  const { events, moments } = played(run, run.initial, isOfHand);
  const moment = moments.at(-1) ?? run.initial;
  const place = { run, path: [BEGINNING] };
  const { broken = [] } = session.store.getState().moment.world;
  return withRules({ place, leadUp: events, moment, words: 'the scenario’s beginning' }, broken);
}

/** The same place, with exactly these rules wrong. */
function withRules(start: Start, broken: readonly string[]): Start {
  const { place, leadUp, moment } = start;
  if (String(broken) === String(moment.world.broken ?? [])) return start;
  const rules: ClusterEvent = { type: 'rules', broken, at: moment.world.now };
  return { ...start, leadUp: [...leadUp, rules], moment: place.run.step(moment, rules).state };
}

/**
 * Where else a search could start: on the shown branch, and on what would follow it by itself.
 * @param broken the rules that are to be wrong there
 */
export function startsElsewhere(session: Session, broken: readonly string[]): readonly Start[] {
  const { depth, length } = session.store.getState();
  const known = Array.from({ length }, (_, i) => session.record.eventAt(i + 1) as ClusterEvent);
  const tip = startAt(session, length);
  const { events, moments } = played(tip.place.run, tip.moment, () => true, MOST_EVENTS_AHEAD);
  const starts = otherStarts([...known, ...events], depth).map((at) => {
    if (at <= length) return withRules(startAt(session, at), broken);
    const beyond = at - length;
    const moment = moments[beyond - 1] as Moment;
    const start = { ...tip, leadUp: events.slice(0, beyond), moment, words: `event ${at}` };
    return withRules(start, broken);
  });
  return starts.filter(({ moment }) => moment.violations.length === 0);
}

/**
 * Where a search for a shorter way to the break of a property starts, which must have been broken on the shown branch: after
 * the last call, or change of the network or the rules, before it. With the bounds that the known way keeps to.
 */
export function startBeforeBreak(
  session: Session,
  property: string,
): { readonly start: Start; readonly bounds: Bounds } | null {
  const { moment } = session.store.getState();
  const end = moment.violations.find((violation) => violation.property === property)?.step;
  if (end === undefined) return null;
  const { from, bounds } = beforeViolation((index) => session.record.eventAt(index), end);
  return { start: startAt(session, from), bounds: { ...bounds, losses: 0, states: 4_000_000 } };
}

const MOST_EVENTS = 2000;
const MOST_EVENTS_AHEAD = 400;

/** What the script does from this moment on, as long as it is `wanted`, and the moment after each event. */
function played(
  run: Run,
  from: Moment,
  wanted: (event: ClusterEvent) => boolean,
  most = MOST_EVENTS,
) {
  const events: ClusterEvent[] = [];
  const moments: Moment[] = [];
  let moment = from;
  while (events.length < most && !run.isThrough(moment)) {
    const event = run.next(moment);
    if (!event || !wanted(event)) break;
    moment = run.step(moment, event).state;
    events.push(event);
    moments.push(moment);
  }
  return { events, moments };
}

const isOfHand = ({ type, at }: ClusterEvent): boolean =>
  at === 0 && type !== 'deliver' && type !== 'fire' && type !== 'wait';

/** The cluster of a proof, opened in the place of what was shown. */
export function openProof(session: Session, { scenario, moment }: ExploreRequest): Start {
  session.open(scenario, null);
  const { run } = session.record.shown();
  const { events } = played(run, run.initial, () => true);
  return { place: { run, path: [BEGINNING] }, leadUp: events, moment, words: 'its beginning' };
}
