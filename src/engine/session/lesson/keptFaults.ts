/*
 * Separates the viewer's own actions from the script's faults in a what-if (a change that the
 * viewer tries on a slide). A what-if repeats the slide's faults as ordinary actions. They are
 * recognized by comparing them with the script, so a link does not have to store which actions are
 * whose.
 */

import type { Action } from '../../history/externalEvents.ts';
import { getMessageKey, listFaults } from '../../history/whatIf.ts';
import type { Scenario } from '../../scenario/format/index.ts';
import { getScriptedRun } from './scriptedRun.ts';

const getFaultKey = ({ event, message }: Action): string =>
  message ? `${event.type} ${getMessageKey(message)}` : JSON.stringify({ ...event, at: 0 });

/**
 * Returns only the viewer's own actions in a what-if (a change that the viewer tries on a slide). A
 * what-if also performs the faults that the slide's script would have made, and those are removed
 * here.
 * @param departure the event index of the viewer's first action
 * @param slideEnd the index of the script's last event that the viewer has seen
 */
export function omitKeptFaults(
  actions: readonly Action[],
  scenario: Scenario,
  departure: number,
  slideEnd = Infinity,
): readonly Action[] {
  const script = actions.some((one) => one.eventIndex !== departure) && getScriptedRun(scenario);
  const unmatched = script ? listFaults(script, departure - 1, slideEnd).map(getFaultKey) : [];
  return actions.filter((action) => {
    const index = unmatched.indexOf(getFaultKey(action));
    if (index >= 0) unmatched.splice(index, 1);
    return index < 0 || action.eventIndex === departure;
  });
}
