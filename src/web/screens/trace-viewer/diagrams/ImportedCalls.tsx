import { useMemo, useState } from 'react';
import {
  CallHistoryDiagram,
  type CallRef,
} from '../../../panels/safety/history/CallHistoryDiagram.tsx';
import type { CallDiagramModel } from '../../../services/trace/callDiagramModel.ts';
import '../../../panels/safety/history/callHistoryDiagram.css';

export function ImportedCalls({ model: { calls, clients } }: { model: CallDiagramModel }) {
  const [highlighted, setHighlighted] = useState<CallRef | null>(null);
  const lanes = useMemo(() => {
    const called = new Set(calls.map(({ call }) => call.clerk));
    return [...clients.keys()].filter((clerk) => called.has(clerk));
  }, [calls, clients]);
  return (
    <CallHistoryDiagram
      calls={calls}
      lanes={lanes}
      highlighted={highlighted}
      onSelect={setHighlighted}
      onHover={(call) => call && setHighlighted(call)}
      nameOf={(clerk) => clients.get(clerk) ?? ''}
      unit={null}
      connected={new Set(calls.map(({ call }) => call.key)).size === 1}
    />
  );
}
