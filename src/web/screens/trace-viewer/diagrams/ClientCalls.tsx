import { useMemo } from 'react';
import type { ImportedViolation } from '#coursework/lab-checker/properties/property';
import { formatLineReference, type ImportedTrace } from '#coursework/lab-checker/trace';
import { buildCallDiagram } from '../../../services/trace/callDiagramModel.ts';
import { getSourceLine, type OpenedTrace } from '../../../services/trace/traceState.ts';
import { ImportedCalls } from './ImportedCalls.tsx';

interface Props {
  readonly imported: OpenedTrace;
  readonly trace: ImportedTrace;
  readonly violation: ImportedViolation;
}

/**
 * Explains a linearizability violation in an imported log with a diagram of the clients' calls and
 * the cited lines. Those lines belong to clients, so the timeline cannot show them.
 */
export function ClientCalls({ imported, trace, violation: { line, because } }: Props) {
  const model = useMemo(() => {
    // The calls' times are line numbers.
    const calls = trace.clients && 'calls' in trace.clients ? trace.clients.calls : [];
    const stuck = calls.findIndex((call) => (call.return ?? call.call) === line);
    return buildCallDiagram(calls, stuck, []);
  }, [trace, line]);
  return (
    <div className="trace-calls">
      <ImportedCalls model={model} />
      {[...because, line].map((cited) => (
        <p key={cited}>
          <strong>{formatLineReference(trace, cited)}:</strong>{' '}
          <code className="mono">{getSourceLine(imported, cited)}</code>
        </p>
      ))}
    </div>
  );
}
