/* Finds the actions that one run of a comparison has and the other lacks. */

import { group } from 'd3-array';
import { hasTrait } from '#simulator/eventTraits';
import type { Action } from '../../history/externalEvents.ts';
import type { TracedMessage } from '../../history/runTrace.ts';
import { getMessageKey, toAction } from '../../history/whatIf.ts';
import { getOtherSide, mapPair, type Pair } from './pair.ts';
import type { PlayedRun } from './playRun.ts';

/** Returns a key that is the same for an action in any run, whenever it is taken. */
function getActionKey({ event, message }: Action): string {
  if (message) return `${event.type} ${getMessageKey(message)}`;
  const fields = Object.entries(event).filter(([name, value]) => name !== 'at' && value !== 'kept');
  return JSON.stringify(fields.sort(([a], [b]) => a.localeCompare(b)));
}

/**
 * Returns, for each run, its actions that the other run lacks or takes at another moment. Switching
 * a bug on or off is left out, because a run may also begin with a bug.
 * @param isReplay whether the lower run repeats the upper run's actions. It then takes each at the
 *   matching moment, even if that has another time.
 */
export function findDifferentActions(
  runs: Pair<PlayedRun>,
  isReplay: boolean,
): Pair<readonly Action[]> {
  const forks = isReplay ? null : findForkEvents(runs);
  const identities = mapPair(runs, (run, _, side) => {
    const identify = createIdentifier(run, isReplay);
    const listed = run.actions.filter(({ event, eventIndex }) =>
      hasTrait(event, 'scheduled')
        ? !isReplay && run.end.records.isDeparture(eventIndex)
        : event.type !== 'rules',
    );
    // An action before a delivery is not the same action as one after it, even at the same instant.
    const rival = forks?.[getOtherSide(side)];
    const uniqueAt = rival && hasTrait(rival.event, 'scheduled') ? rival.eventIndex : null;
    return new Map(listed.map((one) => [one, one.eventIndex === uniqueAt ? null : identify(one)]));
  });
  return mapPair(identities, (own, other, side) => {
    const unmatched = group(other.values(), (identity) => identity);
    return [...own].flatMap(([action, identity]) => {
      if (identity === null) return action;
      const isMatched = unmatched.get(identity)?.pop() !== undefined;
      return isMatched || isAlsoDelivered(action, runs[getOtherSide(side)]) ? [] : action;
    });
  });
}

/**
 * Returns a function that identifies an action together with its moment. For an action on a message,
 * the moment says which of the message's resends it is. For a fault or a call, it is the time.
 */
function createIdentifier({ end }: PlayedRun, ignoresMoment: boolean): (action: Action) => string {
  let resends: Map<string, TracedMessage[]> | undefined;
  return (action) => {
    const { event, message } = action;
    if (ignoresMoment || hasTrait(event, 'scheduled')) return getActionKey(action);
    if (!message) return `${getActionKey(action)} ${event.at}`;
    resends ??= group(end.trace.messages, getMessageKey);
    return `${getActionKey(action)} ${resends.get(getMessageKey(message))?.indexOf(message)}`;
  };
}

/** Whether an action delivers a message by hand that also arrives in the other run, whoever delivers it. */
export function isAlsoDelivered({ event, message }: Action, { end }: PlayedRun): boolean {
  if (event.type !== 'deliver' || !message || end.snapshot.world.delivery === 'auto') return false;
  const key = getMessageKey(message);
  return end.trace.messages.some(
    (one) => (one.fate === 'received' || one.fate === 'crashed') && getMessageKey(one) === key,
  );
}

/** Returns the first event in which two branches of one run differ, for each branch that has it. */
function findForkEvents(runs: Pair<PlayedRun>): Pair<Action | undefined> {
  const { run } = runs[0].end.records.getCurrentRun();
  for (let eventIndex = 1; ; eventIndex++) {
    const events = mapPair(runs, ({ end }) => end.records.eventAt(eventIndex));
    if (events[0] && events[1] && run.sameEvent(events[0], events[1])) continue;
    return mapPair(
      events,
      (event, _, side) => event && toAction(runs[side].end.trace, { eventIndex, event }),
    );
  }
}
