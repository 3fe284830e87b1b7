import { formatAddress } from '../../sim/address';
import type { ReplicaComparison } from './compareBranches';
import { DifferenceMark } from './DifferenceMark';

/**
 * Each replica's key/value store on one branch, with differing keys marked. Renders nothing without
 * a key/value service.
 */
export function BranchStoreTable({
  which,
  maps,
}: {
  which: 'a' | 'b';
  maps: readonly ReplicaComparison[];
}) {
  if (maps.length === 0) return null;
  return (
    <dl className="apart-maps">
      {maps.map(({ server, entries }) => (
        <div key={server}>
          <dt>map of {formatAddress(server)}</dt>
          <dd>
            {entries.length === 0 && 'empty'}
            {entries.map(({ key, differs, ...values }) => (
              <span key={key} className="apart-entry" data-differs={differs || undefined}>
                {differs && <DifferenceMark />}
                {key} = {values[which] === null ? 'nothing' : `"${values[which]}"`}
              </span>
            ))}
          </dd>
        </div>
      ))}
    </dl>
  );
}
