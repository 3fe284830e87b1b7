import { TraceViewerHeader } from './TraceViewerHeader';
import type { AwaitedFiles } from './traceState';

/** Shown while watched files contain no readable trace yet. */
export function WaitingForFilesPage({
  files,
  onClose,
}: {
  readonly files: AwaitedFiles;
  onClose(): void;
}) {
  const { awaited, reason, isDisconnected } = files;
  const names = awaited.join(', ');
  return (
    <>
      <TraceViewerHeader onClose={onClose}>Following your files</TraceViewerHeader>
      <main className="app-main foreign-awaited">
        {isDisconnected ? (
          <p role="status">
            <strong>Nobody tells of your files.</strong> Start{' '}
            <code className="mono">paxoscope watch</code>, and this page goes on by itself.
          </p>
        ) : (
          <p role="status">
            <strong>Waiting for {names || 'your files'}.</strong> Run your test: what your servers
            write appears here.
          </p>
        )}
        {reason && <p>{`What stands there now is no trace: ${reason}`}</p>}
      </main>
    </>
  );
}
