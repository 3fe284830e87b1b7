import type { Address } from '../../base/address';
import type { CallFact } from '../../check/calls';
import type { Micros } from '../../sim/time';
import type { ChosenMoment } from '../../store/reading/choices';
import type { TimeWindow } from './inView';
import type { TimeScale } from './timeScale';

/** More stars or calls than this are not told apart. */
export const MOST_APART = 200;
/** In pixels. */
const STARS_APART = 14;
const SEEN_GAP = 2;

/** Of very many, those that have room beside each other, and all that end agreement. */
export function starsOf(
  choices: readonly ChosenMoment[],
  { perPx }: TimeScale,
): readonly ChosenMoment[] {
  if (choices.length <= MOST_APART) return choices;
  const placeOf = ({ at }: ChosenMoment) => Math.floor(at / perPx / STARS_APART);
  return choices.filter((one, i) => {
    const next = choices[i + 1];
    return one.broken || !next || placeOf(next) > placeOf(one);
  });
}

/** Calls of one clerk that follow each other without a gap that could be seen. */
interface Busy {
  readonly clerk: Address;
  readonly from: Micros;
  to: Micros;
  calls: number;
}

type Span = Pick<CallFact, 'clerk' | 'calledAt' | 'returnedAt'>;

export function busyTimes(
  calls: readonly Span[],
  now: Micros,
  { perPx }: TimeScale,
): readonly Busy[] {
  const times: Busy[] = [];
  const latest = new Map<Address, Busy>();
  for (const { clerk, calledAt, returnedAt } of calls) {
    let busy = latest.get(clerk);
    if (!busy || calledAt - busy.to > SEEN_GAP * perPx) {
      busy = { clerk, from: calledAt, to: calledAt, calls: 0 };
      latest.set(clerk, busy);
      times.push(busy);
    }
    busy.to = returnedAt ?? now;
    busy.calls++;
  }
  return times;
}

/** When a call was tried in a window, as far as ticks can be told apart: a clerk that is cut off tries for ever. */
export function triesIn(
  tries: CallFact['tries'],
  { from, to }: TimeWindow,
  { perPx }: Pick<TimeScale, 'perPx'>,
): readonly Micros[] {
  const times: Micros[] = [];
  let next = from;
  for (const { at } of tries) {
    if (at < next || at > to) continue;
    times.push(at);
    next = at + 2 * SEEN_GAP * perPx;
  }
  return times;
}
