import type { LogProgress } from '../../paxos/viewModels';
import { getColumnInsetStyle } from './gridLayout';

interface LogBoundsProps extends LogProgress {
  readonly first: number;
  /** The slots in which the server may propose; null if unbounded. */
  readonly window: readonly [number, number] | null;
}

/**
 * Lines on a server's row that mark the start and end of its log, its applied prefix (below) and
 * its window (above).
 */
export function LogBounds({ firstKept, lastHeard, applied, first, window }: LogBoundsProps) {
  return (
    <>
      <i className="log-edge log-edge-min" style={getColumnInsetStyle(firstKept - first)} />
      {lastHeard !== null && (
        <i className="log-edge log-edge-max" style={getColumnInsetStyle(lastHeard - first + 1)} />
      )}
      {applied !== null && (
        <i
          className="log-applied"
          style={{ inlineSize: `calc(var(--log-column) * ${applied - first + 1})` }}
        />
      )}
      {window && (
        <i
          className="log-window"
          style={{
            ...getColumnInsetStyle(window[0] - first),
            inlineSize: `calc(var(--log-column) * ${window[1] - window[0] + 1})`,
          }}
        />
      )}
    </>
  );
}
