import { greatest } from 'd3-array';
import { type ReactElement, useMemo } from 'react';
import { getRequestedAt } from '#engine/narration/facts/openRound';
import { getValueBadge } from '#engine/narration/facts/valueBadges';
import type { Snapshot } from '#engine/scenario/run';
import { formatClerkCall } from '#engine/snapshot/keyValue';
import { countQueuedCalls } from '#engine/snapshot/queuedCalls';
import type { ClerkCall } from '#protocols/api/clerkCalls';
import { encodeOperation } from '#protocols/shared/kv/operation';
import { formatAddress } from '#simulator/address';
import { microsToMs } from '#simulator/time';
import { ValueChip } from '../../design-system/ValueChip.tsx';
import { useHasDetails, usePageSession, useSession } from '../../hooks/useSession.ts';
import { useHighlightedCall } from './useHighlightedCall.ts';

const MAX_RECENT = 8;

interface RequestListProps {
  /** Whether to show only one request, for a place that has a single line. */
  readonly isBrief?: boolean;
}

/** The outstanding and the latest requests with their results, newest first. */
export function RequestList({ isBrief = false }: RequestListProps): ReactElement {
  const { select, playback, store } = usePageSession();
  const hasDetails = useHasDetails();
  const scenario = useSession((state) => state.scenario);
  const snapshot = useSession((state) => state.snapshot);
  const listed = useMemo(() => getListedCalls(snapshot), [snapshot]);
  // With *Keep sending* on, the newest request is always waiting, so showing it would hide every
  // answer.
  const isKeptBusy = useSession(({ keepsSending, playing }) => keepsSending && playing);
  const { clerks, nodes } = snapshot.world;
  const queued = countQueuedCalls(snapshot.world);
  // An earlier answer would be mistaken for the answer to a request that is stuck, or that the user
  // has just queued.
  const isRetrying = listed.some(
    ({ returnedAt, tries }) => returnedAt === null && tries.length > 1,
  );
  const isDisturbed = useSession(({ trace, eventIndex }) => {
    const actedAt = trace.actions.findLast((at) => at <= eventIndex) ?? 0;
    return actedAt > getRequestedAt(trace, eventIndex);
  });
  const showsAnswer = isKeptBusy && queued === 0 && !isRetrying && !isDisturbed;
  const waiting = showsAnswer ? undefined : listed.find(({ returnedAt }) => returnedAt === null);
  const calls = isBrief ? [waiting ?? findLatestAnswer(snapshot) ?? []].flat() : listed;
  const countsQueue = isBrief && queued > 0;
  const highlighted = useHighlightedCall();

  /**
   * Handles a click on a request. With the Details panel open, it selects the request for the
   * Inspector. Otherwise it goes to the request's outcome in the run.
   */
  function show({ clerk, id }: ClerkCall): void {
    const request = store
      .getState()
      .trace.requests.findLast(({ call }) => call?.clerk === clerk && call.id === id);
    if (hasDetails || !request) select({ kind: 'call', clerk, id });
    else playback.goToOutcome(request);
  }

  function describeStatus(call: ClerkCall): string {
    if (call.returnedAt !== null) return describeResult(call);
    return isBrief ? 'waiting' : describeWait(call, nodes.length);
  }

  return (
    <ul className="key-value-requests" aria-label={isBrief ? 'Latest request' : 'Requests'}>
      {queued > 0 && !isBrief && <li className="key-value-note">{queued} more queued</li>}
      {calls.length === 0 && !isBrief && <li className="key-value-note">No requests yet.</li>}
      {calls.map((call) => (
        <li key={`${call.clerk}.${call.id}`}>
          <button
            type="button"
            className="key-value-request"
            title={describeDuration(call)}
            aria-description={countsQueue ? `${queued} more queued` : undefined}
            data-waiting={call.returnedAt === null || undefined}
            data-lit={
              (highlighted?.clerk === call.clerk && highlighted.id === call.id) || undefined
            }
            onClick={() => show(call)}
          >
            <span translate="no">
              {clerks.length > 1 && isBrief && (
                <span data-client={formatAddress(call.clerk)} aria-hidden="true" />
              )}
              {clerks.length > 1 && !isBrief && `${formatAddress(call.clerk)}: `}
              <ValueChip
                {...getValueBadge(scenario, encodeOperation(call))}
                text={formatClerkCall(call)}
              />
            </span>{' '}
            <b>
              <span data-client={formatAddress(call.clerk)} aria-hidden="true" />
              <span className="key-value-answer">{describeStatus(call)}</span>
              {countsQueue && <span data-queued={queued} aria-hidden="true" />}
            </b>
          </button>
        </li>
      ))}
    </ul>
  );
}

function getListedCalls({ world, facts: { calls } }: Snapshot): readonly ClerkCall[] {
  const recent = calls.slice(-MAX_RECENT).reverse();
  const outstanding = world.clerks.flatMap(({ address, state }) =>
    state?.context.operation ? (calls.findLast(({ clerk }) => clerk === address) ?? []) : [],
  );
  return [...new Set([...outstanding, ...recent])];
}

/** Returns the request that was answered last. After a fault, it may have been sent long ago. */
function findLatestAnswer({ world, facts: { calls } }: Snapshot): ClerkCall | undefined {
  const answered = world.clerks.flatMap(
    ({ address }) =>
      calls.findLast(({ clerk, returnedAt }) => clerk === address && returnedAt !== null) ?? [],
  );
  return greatest(answered, ({ returnedAt }) => returnedAt ?? 0);
}

/**
 * Returns the status of an unanswered request, such as "waiting at S1, try 2". It names no servers
 * if the client asked all of them, as it does in protocols with a leader.
 */
function describeWait({ tries }: ClerkCall, serverCount: number): string {
  const asked = tries.at(-1)?.servers ?? [];
  const isAll = asked.length > 1 && asked.length === serverCount;
  const attempt = tries.length > 1 ? `, try ${tries.length}` : '';
  return `waiting${isAll ? '' : ` at ${asked.map(formatAddress).join(', ')}`}${attempt}`;
}

function describeResult({ op, result }: ClerkCall): string {
  if (op !== 'get') return result ? `→ ${result}` : 'ok';
  return result === null ? 'no such key' : `→ ${result || '""'}`;
}

const describeDuration = ({ calledAt, returnedAt }: ClerkCall): string | undefined =>
  returnedAt === null
    ? undefined
    : `Answered in ${Math.round(microsToMs(returnedAt - calledAt))} ms`;
