import type { BasicServerReport } from '../../session/selectors/inspector';
import { formatAddress } from '../../sim/address';

/**
 * Garbage collection state. Min follows the lowest Done value that this server has heard from all
 * servers.
 */
export function DoneMinFacts({
  library: { min, max, done },
}: {
  library: BasicServerReport['library'];
}) {
  const minDone = Math.min(...done);
  const holdsBackMin = (seq: number) => seq === minDone && minDone < Math.max(...done);
  return (
    <>
      <dl className="facts">
        <div>
          <dt>Min</dt>
          <dd>{min}</dd>
        </div>
        <div>
          <dt>Max</dt>
          <dd>{max < 0 ? '–' : max}</dd>
        </div>
      </dl>
      <table className="answers">
        <thead>
          <tr>
            <th scope="col">server</th>
            <th scope="col">Done, as heard here</th>
          </tr>
        </thead>
        <tbody>
          {done.map((seq, i) => (
            <tr key={formatAddress(i + 1)}>
              <th scope="row">{formatAddress(i + 1)}</th>
              <td data-answer={holdsBackMin(seq) ? 'least' : undefined}>
                {seq < 0 ? 'never' : seq}
                {holdsBackMin(seq) && ' · the least: holds Min'}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </>
  );
}
