import { useMemo, useState } from 'react';
import { CallHistoryDiagram, type CallRef } from '../safety/history/CallHistoryDiagram';
import type { OpenedHistory } from './openHistory';
import '../safety/history/callHistoryDiagram.css';
import { TraceViewerHeader } from './TraceViewerHeader';

/** Shows an imported call history with a linearization, or with the call that fits into none. */
export function ClientHistoryPage({
  history,
  onClose,
}: {
  history: OpenedHistory;
  onClose(): void;
}) {
  const { calls, clients, title, reason, verdict } = history;
  const [highlighted, setHighlighted] = useState<CallRef | null>(null);
  const lanes = useMemo(() => {
    const called = new Set(calls.map(({ call }) => call.clerk));
    return [...clients.keys()].filter((clerk) => called.has(clerk));
  }, [calls, clients]);
  const keys = new Set(calls.map(({ call }) => call.key));
  return (
    <>
      <TraceViewerHeader onClose={onClose}>A history from elsewhere, read-only</TraceViewerHeader>
      <main className="app-main foreign-history">
        <section
          className="foreign-verdict"
          aria-label="Verdict"
          data-broken={verdict === 'not linearizable' || undefined}
        >
          <p role="status">
            <strong>{title}.</strong> {reason}
          </p>
        </section>
        <CallHistoryDiagram
          calls={calls}
          lanes={lanes}
          highlighted={highlighted}
          onSelect={setHighlighted}
          onHover={(call) => call && setHighlighted(call)}
          nameOf={(clerk) => clients.get(clerk) ?? ''}
          unit={null}
          connected={keys.size === 1}
        />
      </main>
    </>
  );
}
