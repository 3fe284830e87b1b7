import { getShownPicture } from '#engine/session/state/lookBack';
import { resolveCaption } from '#engine/session/views/caption';
import { getMessageSlot } from '#engine/snapshot/messageTitles';
import { isClerk } from '#protocols/api/clerkCalls';
import { formatAddress } from '#simulator/address';
import { listMessageIds } from '../../../web/diagrams/timeline/model/columns/columnParts.ts';
import { getText } from '../../../web/diagrams/timeline/types/marks.ts';
import { SCREENS } from './citations.testkit.ts';
import { layOutSandboxTimeline } from './sandboxPicture.testkit.ts';

/**
 * Lays out the timeline view that the sandbox is showing with the current caption, and returns its
 * columns. Returns null for the *Messages* view, which has none.
 */
export const layOutShownColumns = ({ session }) =>
  layOutSandboxTimeline(session, SCREENS.laptop).columns ?? null;

/**
 * Returns an error message for each message that the caption cites but the timeline's columns do
 * not show. A message counts as shown if it has a marker, if its whole round has a column, or if
 * its client is named in a footer or in the clients' line.
 */
export function findColumnProblems(run) {
  const layout = layOutShownColumns(run);
  const { citations, state } = resolveCaption(run.state()).evidence;
  // The log shows how Min moves.
  if (!layout || state === 'min') return [];
  const columns = layout.columns.map(({ column }) => column);
  const drawn = columns.flatMap(({ marks }) => marks.flatMap(listMessageIds));
  const clients = getText(
    [layout, ...layout.columns]
      .flatMap(({ texts }) => texts)
      .filter(({ kind }) => kind === 'client' || kind === 'footer')
      .map(({ label }) => label),
  );
  return citations.flatMap(({ ids }) => {
    const { message, from, to } = run.state().trace.messages[ids[0] - 1];
    const client = [from, to].find(isClerk);
    if (client) return clients.includes(formatAddress(client)) ? [] : 'the client is not drawn';
    const hasRound = columns.some(({ slot }) => slot === getMessageSlot(message));
    const isDrawn = hasRound || ids.some((id) => drawn.includes(id));
    if (!isDrawn)
      return `${message.kind} ${ids} has no column in ${getShownPicture(run.state(), false)}`;
    return columns.filter(({ isOutlined }) => isOutlined).length === 1
      ? []
      : 'no column is outlined';
  });
}
