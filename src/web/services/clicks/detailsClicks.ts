import { isVisibleChange, MAX_ROUTINE_EVENTS } from '#engine/history/visibleChanges';
import type { CurrentBranchReader } from '#engine/session/state/currentBranchReader';
import { findActor } from '#engine/session/views/eventServer';
import type { SelectionTarget } from '#engine/snapshot/selectionTarget';
import type { Address } from '#simulator/address';
import { formatAddress } from '#simulator/address';
import { SELECT_COMMAND } from '../commands/clusterCommands.ts';
import type { ClickAction, ClickActions } from './clickActions.ts';
import { SANDBOX_CLICKS } from './clickActions.ts';
/**
 * What clicks on the diagrams do while *Details* is open. A click on a past message or moment
 * selects it for the Inspector instead of changing the run.
 */
export const DETAILS_CLICKS: ClickActions = {
  ...SANDBOX_CLICKS,
  atPastMessage: (_, { id }) => inspect('inspect it', { kind: 'message', id }),
  atMoment(records, server, eventIndex) {
    const name = formatAddress(server);
    const depth = findLatestStep(records, server, eventIndex);
    return depth === null
      ? inspect(`inspect ${name}`, { kind: 'server', server })
      : inspect(`inspect ${name} at event ${depth}`, { kind: 'event', depth });
  },
};

const inspect = (label: string, target: SelectionTarget): ClickAction => ({
  label,
  perform: (session) => SELECT_COMMAND.perform(session, target),
});

/**
 * Returns the index of the server's latest visible event at or before `eventIndex`, or null if
 * there is none nearby. Polls and heartbeats are skipped, because the timeline does not draw them
 * and so a click cannot mean one.
 */
function findLatestStep(
  records: CurrentBranchReader,
  server: Address,
  eventIndex: number,
): number | null {
  const snapshot = records.snapshotAt(eventIndex);
  if (!snapshot) return null;
  for (let at = eventIndex; at > Math.max(0, eventIndex - MAX_ROUTINE_EVENTS); at--) {
    const event = records.eventAt(at);
    const outcome = records.recordAt(at);
    const isDrawn = event && outcome && isVisibleChange(event, outcome, snapshot.world);
    if (isDrawn && findActor(at, records) === server) return at;
  }
  return null;
}
