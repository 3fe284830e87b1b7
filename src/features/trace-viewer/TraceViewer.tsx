import { useState } from 'react';
import type { ImportedContent } from '../../page/pageSession';
import type { ImportedTrace } from '../../trace-import/trace';
import { ImportSummary } from './ImportSummary';
import { TraceLineInspector } from './TraceLineInspector';
import { TraceLineList } from './TraceLineList';
import { TraceLog } from './TraceLog';
import { TraceTimeline } from './TraceTimeline';
import { TraceVerdict } from './TraceVerdict';
import { TraceViewerHeader } from './TraceViewerHeader';
import { applyTraceCorrection, type CheckedRun, type OpenedTrace } from './traceState';
import { useTraceNavigationKeys } from './useTraceNavigationKeys';
import { VerdictCaveats } from './VerdictCaveats';
import './traceViewer.css';

interface Props {
  readonly imported: OpenedTrace;
  onChange(imported: ImportedContent): void;
  onClose(): void;
}

/**
 * A read-only view of an imported trace. It opens at the first safety violation, if there is one.
 */
export function TraceViewer({ imported, onChange, onClose }: Props) {
  const run = imported.runs[imported.shown] as CheckedRun;
  const { trace, checkResult } = run;
  const first = checkResult.violations[0] ?? checkResult.possibleViolations[0];
  const [picked, setPicked] = useState<number | null>(null);
  // Until the user picks a line, show the first violation, or else follow the end of a growing
  // trace.
  const selectedStep = picked ?? first?.step ?? trace.steps.length - 1;
  const goToLine = (line: number) => {
    const step = trace.steps.findIndex((one) => one.line === line);
    if (step >= 0) setPicked(step);
  };
  useTraceNavigationKeys(selectedStep, trace.steps.length, setPicked);
  return (
    <>
      <TraceViewerHeader onClose={onClose}>
        <Title imported={imported} trace={trace} />
        {imported.growing && picked !== null && (
          <button type="button" className="button button-plain" onClick={() => setPicked(null)}>
            Follow on
          </button>
        )}
      </TraceViewerHeader>
      <main className="app-main foreign-main">
        <ImportSummary imported={imported} onChange={onChange} />
        <TraceVerdict
          run={run}
          onGoToLine={goToLine}
          onDeclareComplete={
            imported.lineStats.unread.length > 0
              ? null
              : () => onChange(applyTraceCorrection(imported, { shows: 'all' }))
          }
        >
          <VerdictCaveats imported={imported} onChange={onChange} />
        </TraceVerdict>
        <div className="foreign-regions">
          <TraceTimeline run={run} selectedStep={selectedStep} onSelect={setPicked} />
          <TraceLog trace={trace} selectedStep={selectedStep} />
          <TraceLineInspector
            imported={imported}
            run={run}
            selectedStep={selectedStep}
            onSelect={setPicked}
          />
          <TraceLineList run={run} selectedStep={selectedStep} onSelect={setPicked} />
        </div>
      </main>
    </>
  );
}

function Title({ imported, trace }: { imported: OpenedTrace; trace: ImportedTrace }) {
  const { growing, files } = imported;
  const length = `${trace.steps.length} ${trace.unit}s`;
  const truncationNote = files.some(({ isLong }) => isLong) ? ', its first 5 MiB' : '';
  if (!growing) return `A trace from elsewhere, read-only${truncationNote}: ${length}`;
  if (growing.isDisconnected) return `${length}. Start paxoscope watch again, and this goes on.`;
  return `Following ${files.map(({ name }) => name).join(', ')}${truncationNote}: ${length}`;
}
