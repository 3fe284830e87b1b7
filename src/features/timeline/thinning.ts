import type { ClerkCall } from '../../check/clerkCalls';
import type { ChosenEvent } from '../../session/selectors/chosenEvents';
import type { Address } from '../../sim/address';
import type { Micros } from '../../sim/time';
import type { TimeScale } from './timeScale';
import type { TimeWindow } from './traceQueries';

/** Above this number, stars and calls are not drawn individually. */
export const THINNING_THRESHOLD = 200;
/** In pixels. */
const MIN_STAR_GAP = 14;
const MIN_VISIBLE_GAP = 2;

/**
 * Above the threshold, keeps only the stars that fit side by side, plus all that violate agreement.
 */
export function thinChosenStars(
  choices: readonly ChosenEvent[],
  { perPx }: TimeScale,
): readonly ChosenEvent[] {
  if (choices.length <= THINNING_THRESHOLD) return choices;
  const getBucket = ({ at }: ChosenEvent) => Math.floor(at / perPx / MIN_STAR_GAP);
  return choices.filter((one, i) => {
    const next = choices[i + 1];
    return one.broken || !next || getBucket(next) > getBucket(one);
  });
}

/** Consecutive calls of one clerk with no visible gap between them. */
interface BusyPeriod {
  readonly clerk: Address;
  readonly from: Micros;
  to: Micros;
  calls: number;
}

type Span = Pick<ClerkCall, 'clerk' | 'calledAt' | 'returnedAt'>;

export function mergeCallsIntoPeriods(
  calls: readonly Span[],
  now: Micros,
  { perPx }: TimeScale,
): readonly BusyPeriod[] {
  const times: BusyPeriod[] = [];
  const latest = new Map<Address, BusyPeriod>();
  for (const { clerk, calledAt, returnedAt } of calls) {
    let busy = latest.get(clerk);
    if (!busy || calledAt - busy.to > MIN_VISIBLE_GAP * perPx) {
      busy = { clerk, from: calledAt, to: calledAt, calls: 0 };
      latest.set(clerk, busy);
      times.push(busy);
    }
    busy.to = returnedAt ?? now;
    busy.calls++;
  }
  return times;
}

/**
 * The times of a call's attempts in a window, thinned so that the ticks stay distinct. A
 * partitioned clerk retries forever.
 */
export function getVisibleAttemptTimes(
  tries: ClerkCall['tries'],
  { from, to }: TimeWindow,
  { perPx }: Pick<TimeScale, 'perPx'>,
): readonly Micros[] {
  const times: Micros[] = [];
  let next = from;
  for (const { at } of tries) {
    if (at < next || at > to) continue;
    times.push(at);
    next = at + 2 * MIN_VISIBLE_GAP * perPx;
  }
  return times;
}
