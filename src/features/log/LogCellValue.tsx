import { InlineValueBadge } from '../../page/components/InlineValueBadge';
import type { Value } from '../../paxos/value';
import { getLogEntryLabel } from '../../paxos/valueLabels';

/** A cell's value badge and, for a client command, the clerk that issued it. */
export function LogCellValue({ value }: { readonly value: Value }) {
  const { owner } = getLogEntryLabel(value);
  return (
    <span className="log-entry">
      <span className="log-text">
        <InlineValueBadge value={value} />
      </span>
      {owner && <span className="log-owner">{owner}</span>}
    </span>
  );
}
