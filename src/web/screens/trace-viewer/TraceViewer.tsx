import { useSessionPart } from '../../hooks/useSession.ts';
import {
  getShownRunIndex,
  type ImportedContent,
  type OpenedTrace,
} from '../../services/trace/traceState.ts';
import { RunSelect } from './RunSelect.tsx';
import { RunViewer } from './RunViewer.tsx';
import { TraceViewerHeader } from './TraceViewerHeader.tsx';

/**
 * Shows an imported log after it has been checked: a picker with each run's verdict, and the
 * selected run in detail.
 */
export function TraceViewer({ imported }: { imported: ImportedContent & OpenedTrace }) {
  const store = useSessionPart('imported');
  const { files, log, watch } = imported;
  const runIndex = getShownRunIndex(imported, watch !== undefined);
  const names = files.map(({ name }) => name).join(', ') || 'Pasted text';
  return (
    <>
      <TraceViewerHeader
        tools={
          log.runs.length > 1 && (
            <RunSelect
              runs={log.verdict.runs}
              shownIndex={runIndex}
              onSelect={(chosenRun) => store.setState({ ...imported, chosenRun }, true)}
            />
          )
        }
      >
        {watch && (watch.version === null ? 'Disconnected from paxoscope watch: ' : 'Watching ')}
        {names}
      </TraceViewerHeader>
      <main className="app-main trace-main">
        <RunViewer key={runIndex} imported={imported} runIndex={runIndex} />
      </main>
    </>
  );
}
