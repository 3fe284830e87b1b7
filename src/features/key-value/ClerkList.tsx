import { useMemo } from 'react';
import { useActions, useSession } from '../../page/hooks/useSession';
import { type ClerkView, getClerkViews } from '../../session/selectors/keyValue';
import { formatAddress } from '../../sim/address';
import { microsToMs } from '../../sim/time';
import { useHighlightedCall } from './useHighlightedCall';

/** Each clerk's outstanding call, or else its last reply. */
export function ClerkList() {
  const snapshot = useSession((state) => state.snapshot);
  const clerks = useMemo(() => getClerkViews(snapshot), [snapshot]);
  return (
    <ul className="kv-clerks" aria-label="Clerks">
      {clerks.map((view) => (
        <ClerkRow key={view.clerk} view={view} />
      ))}
    </ul>
  );
}

function ClerkRow({ view: { clerk, outstanding, last, queued } }: { view: ClerkView }) {
  const select = useActions('select');
  const highlightedCall = useHighlightedCall();
  const shown = outstanding ?? last;
  const servers = useSession(({ snapshot }) => snapshot.world.nodes.length);
  const isHighlighted =
    shown !== null && highlightedCall?.clerk === clerk && highlightedCall.id === shown.call.id;
  const tries = outstanding?.call.tries ?? [];
  const asked = tries[tries.length - 1];
  return (
    <li>
      <b>{formatAddress(clerk)}</b>
      {shown ? (
        <button
          type="button"
          className="kv-call"
          data-lit={isHighlighted || undefined}
          onClick={() => select({ kind: 'call', clerk, id: shown.call.id })}
        >
          <span className="mono">{shown.label}</span>
          {outstanding && asked ? (
            <span className="kv-tries">
              asks {describeRecipients(asked.servers, servers)}
              {tries.length > 1 ? `, try ${tries.length}` : ''}
            </span>
          ) : (
            <span className="kv-tries">
              {last && `in ${getElapsedMs(last.call.calledAt, last.call.returnedAt)} ms`}
            </span>
          )}
        </button>
      ) : (
        <span className="kv-empty">has not called yet</span>
      )}
      {queued > 0 && <span className="kv-tries">{queued} more to come</span>}
    </li>
  );
}

/** A basic Paxos clerk asks one server at a time. With a leader, it asks all at once. */
function describeRecipients(asked: readonly number[], servers: number): string {
  return asked.length > 1 && asked.length === servers ? 'all' : asked.map(formatAddress).join(', ');
}

function getElapsedMs(from: number, to: number | null): number {
  return Math.round(microsToMs((to ?? from) - from));
}
