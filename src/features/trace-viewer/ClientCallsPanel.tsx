import { useMemo } from 'react';
import type { HistoryOperation } from '../../check/linearizability/history';
import { Panel } from '../../page/components/Panel';
import type { ImportedViolation } from '../../trace-import/checkTrace';
import { formatLineReference, type ImportedTrace } from '../../trace-import/trace';
import { buildCallDiagram } from './callDiagramModel';
import { ImportedCalls } from './ImportedCalls';
import { getSourceLine, type OpenedTrace } from './traceState';

interface Props {
  readonly imported: OpenedTrace;
  readonly trace: ImportedTrace;
  /** Their times are line numbers. */
  readonly calls: readonly HistoryOperation[];
  readonly violation: ImportedViolation;
}

/** Explains a violation of linearizability, whose lines belong to clients and are not on the timeline. */
export function ClientCallsPanel({ imported, trace, calls, violation: { line, because } }: Props) {
  const model = useMemo(() => {
    const stuck = calls.findIndex((call) => (call.return ?? call.call) === line);
    return buildCallDiagram(calls, stuck, []);
  }, [calls, line]);
  return (
    <Panel name="Client calls" fixed>
      <div className="trace-calls">
        <ImportedCalls model={model} />
        {[...because, line].map((cited) => (
          <p key={cited}>
            <strong>{formatLineReference(trace, cited)}:</strong>{' '}
            <code className="mono">{getSourceLine(imported, cited)}</code>
          </p>
        ))}
      </div>
    </Panel>
  );
}
