import { least } from 'd3-array';
import type { Stay } from '../types.ts';

/**
 * Returns the id of the message in each of an inbox's places after the event `now`, or null for an
 * empty place. It replays the inbox's history, so the result is the same after *Undo* or a reload.
 *
 * A message keeps its place, and leaves it empty for one event, so nothing moves under the pointer.
 * If no place is free, a new message takes that of a minor message or else of the oldest one, which
 * then waits for the next free place. A minor message takes nobody's place, except in its series.
 */
export function assignPlaces(
  stays: readonly Stay[],
  count: number,
  now: number,
): readonly (number | null)[] {
  const places: (Stay | null)[] = Array.from({ length: count }, () => null);
  let folded: Stay[] = [];
  const findSeries = ({ series }: Stay): number =>
    series === null ? -1 : places.findIndex((other) => other?.series === series);

  function put(stay: Stay, place: number): void {
    const displaced = place < 0 ? stay : places[place];
    if (displaced) folded.push(displaced);
    if (place >= 0) places[place] = stay;
  }

  function add(stay: Stay): void {
    const others = stay.isMinor ? [] : places.filter((other) => other !== null);
    const weakest = least(others, (a, b) => Number(b.isMinor) - Number(a.isMinor) || a.id - b.id);
    const choices = [
      findSeries(stay),
      places.indexOf(null),
      weakest ? places.indexOf(weakest) : -1,
    ];
    put(stay, choices.find((place) => place >= 0) ?? -1);
  }

  /** Frees the places of the messages that ended before this event, and gives them to folded ones. */
  function clear(event: number): void {
    for (const [place, stay] of places.entries())
      if (stay && stay.until < event) places[place] = null;
    folded = folded.filter(({ until }) => until >= event);
    while (places.includes(null)) {
      const entitled = folded.filter((stay) => findSeries(stay) < 0);
      const next = least(entitled, (a, b) => Number(a.isMinor) - Number(b.isMinor) || b.id - a.id);
      if (!next) return;
      folded = folded.filter((stay) => stay !== next);
      put(next, places.indexOf(null));
    }
  }

  const changes = new Set(stays.flatMap(({ from, until }) => [from, until + 1]));
  let next = 0;
  for (const event of [...changes].filter((one) => one <= now).sort((a, b) => a - b)) {
    clear(event);
    for (; stays[next]?.from === event; next++) add(stays[next] as Stay);
  }
  return places.map((stay) => stay?.id ?? null);
}
